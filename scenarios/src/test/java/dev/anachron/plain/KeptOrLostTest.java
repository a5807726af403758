package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.subject.Promise;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes that look lost and are not, beside similar ones that are. */
class KeptOrLostTest {
    private static final String FAILOVER = """
            duration: 6s
            cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
            clients: [{ name: c1, retry: 100ms }]
            script:
              - { at: 1s, client: c1, write: { x: 1 } }
              - { at: 1900ms, client: c1, write: { x: 2 } }
              - { at: 5s, client: c1, read: x }
            faults:
              - { at: 1800ms, for: 200ms, loss: { share: 100%, from: primary, to: backups } }
              - { at: 2s, crash: primary }
            """;

    @Test
    void aWriteThatTwoReplicasHeldUntilItWasOverwrittenIsKept() throws Exception {
        assertLoses(0, """
                duration: 9s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }
                clients: [{ name: ann }, { name: ben }]
                faults: [{ at: 1s, for: 1s, crash: n3 }]
                script:
                  - { at: 500ms, client: ann, asks: n1, write: { x: 1 } }
                  - { at: 1500ms, client: ann, asks: n1, write: { x: 2 } }
                  - { at: 2500ms, client: ben, asks: n1, read: x }
                  - { at: 6s, client: ben, asks: n3, read: x }
                  - { at: 7s, client: ann, asks: n1, write: { x: 3 } }
                  - { at: 8s, client: ben, asks: n1, read: x }
                  - { at: 8500ms, client: ben, asks: n2, read: x }
                """);
    }

    @ParameterizedTest
    @CsvSource({"all", "drawn"})
    void staleReadsAfterANodeReturnsProveNoLoss(String readsFrom) throws Exception {
        Judged judged = assertLoses(0, """
                duration: 12s
                cluster:
                  protocol: quorum
                  nodes: 3
                  settings: { read-quorum: 1, write-quorum: 2, reads-from: %s }
                clients:
                  - { name: w, sees: [n1, n2], workload: { register: { reads: 0%%, keys: 100 } }, rate: 30/s }
                  - { name: r, from: 6s, routing: roaming, workload: { register: { reads: 100%%, keys: 100 } }, rate: 150/s }
                faults: [{ at: 1s, for: 5s, crash: n3 }]
                """.formatted(readsFrom));
        assertThat(judged.measure("stale-reads")).isPositive();
    }

    @ParameterizedTest(name = "failover: {0}")
    @CsvSource({"majority, 1", "none, 0"})
    void aWriteOnACrashedPrimaryIsLostOnlyIfAnotherTakesOver(String failover, int lost)
            throws Exception {
        assertLoses(lost, FAILOVER, "cluster.settings.failover=" + failover);
    }

    /** The set of n1 has the later timestamp, and replaces that of n2 after the partition. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            remove: { cart: 1 } | 0
            insert: { cart: 2 } | 1
            """)
    void anOverwrittenInsertionIsLostUnlessItsItemWasRemoved(String step, int lost)
            throws Exception {
        assertLoses(lost, """
                duration: 6s
                cluster:
                  protocol: quorum
                  nodes: 2
                  settings: { read-quorum: 1, write-quorum: 1, anti-entropy: 200ms }
                clients: [{ name: ann }]
                faults: [{ at: 500ms, for: 2s, partition: [[n1], [n2]] }]
                script:
                  - { at: 1s, client: ann, asks: n2, insert: { cart: 1 } }
                  - { at: 2s, client: ann, asks: n1, %s }
                """.formatted(step));
    }

    /** The object x gets another replica, and y does not. */
    @ParameterizedTest(name = "ring-change: {0}")
    @CsvSource({"at-once, 1", "in-steps, 0"})
    void aWriteOnlyOnAFormerReplicaIsLost(String change, int lost) throws Exception {
        assertLoses(lost, """
                duration: 6s
                cluster:
                  protocol: quorum
                  nodes: 4
                  settings: { replicas: 1, joining: 2, joining-at: 1s, ring-change: %s }
                clients: [{ name: c }]
                script:
                  - { at: 200ms, client: c, write: { x: 1 } }
                  - { at: 400ms, client: c, write: { y: 1 } }
                """.formatted(change));
    }

    /** The first write has the greatest timestamp, and is the only one on the disk. */
    @Test
    void aPowerCutLosesEveryUnsyncedWriteWhateverItsTimestamp() throws Exception {
        assertLoses(2, """
                duration: 4s
                cluster:
                  protocol: quorum
                  nodes: 2
                  disk: { sync: 1s }
                  clocks: { n2: { offset: 10s } }
                  settings: { versions: dotted }
                clients: [{ name: ann }, { name: ben }]
                faults: [{ at: 1800ms, for: 200ms, power-cut: all }]
                script:
                  - { at: 500ms, client: ann, asks: n2, write: { x: 1 } }
                  - { at: 1200ms, client: ben, asks: n1, write: { x: 2 } }
                  - { at: 1400ms, client: ben, asks: n1, write: { x: 3 } }
                """);
    }

    @ParameterizedTest
    @CsvSource({"STATE_MACHINE_SAFETY", "LEADER_COMPLETENESS"})
    void rulesOfConsensusJudgeAPrimaryOnlyOnRequest(Promise rule) throws Exception {
        Judged unasked = judged(FAILOVER);
        assertThat(unasked.verdicts()).doesNotContainKey(rule);
        assertThat(Judgement.asking(rule, unasked).verdict(rule).status())
                .isEqualTo(Status.INVALID);
        assertThat(judged(FAILOVER, "about=" + rule.key()).verdict(rule).status())
                .isEqualTo(Status.INVALID);
        assertThat(judged(FAILOVER, "cluster={ protocol: raft, nodes: 3 }").verdicts())
                .containsKey(rule);
    }

    private static Judged assertLoses(int writes, String yaml, String... sets) throws Exception {
        Judged judged = judged(yaml, sets);
        assertThat(judged.measure("lost-writes")).isEqualTo(writes);
        assertThat(judged.verdict("durability").status())
                .isEqualTo(writes == 0 ? Status.VALID : Status.INVALID);
        return judged;
    }

    private static Judged judged(String yaml, String... sets) throws Exception {
        return Case.all(yaml, sets).getFirst().judged(3);
    }
}
