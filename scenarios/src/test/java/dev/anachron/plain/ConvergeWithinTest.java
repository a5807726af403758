package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code converge-within} demands that replicas agree, and not only that requests succeed. */
class ConvergeWithinTest {
    /** The writer stops during the havoc, so no later write brings a replica up to date. */
    private static final String QUORUM = """
            duration: 10s
            cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1 } }
            clients:
              - { name: writer, workload: { register: { reads: 0%, keys: 20 } }, rate: 50/s, until: 2s }
              - { name: reader, workload: { register: { reads: 100%, keys: 20 } }, rate: 10/s }
            nemesis: { from: 500ms, havoc: 2500ms, kinds: [crash], lasts: 1s..2s, converge-within: 2s }
            """;

    /** Node n3 is absent from 1 s to 2 s. */
    private static final String ABSENCE = """
            duration: 6s
            cluster: { protocol: PROTOCOL, nodes: 3, settings: { SETTINGS } }
            clients: [{ name: c, sees: [n1, n2], workload: WORKLOAD, rate: 40/s, until: 2s }]
            faults: [{ at: 1s, for: 1s, FAULT }]
            expect: { diverged-for: "< 1s" }
            """;

    /** Node n4 joins the ring, and n3 misses the last writes. */
    private static final String RING = """
            duration: 5s
            cluster: { protocol: quorum, nodes: 4, settings: { replicas: 3, joining: 1, joining-at: 100ms, ring-delay: 50ms } }
            clients: [{ name: c, workload: { register: { keys: 5 } }, sees: [n1], until: 1400ms }]
            faults: [{ at: 1s, for: 500ms, partition: [[n3], [others]] }]
            expect: { diverged-for: "<= 1s" }
            """;

    @ParameterizedTest
    @CsvSource({"anti-entropy=0ms, false", "anti-entropy=4s, false", "anti-entropy=200ms, true"})
    void theReplicasMustAgreeInTime(String setting, boolean met) throws Exception {
        Judged judged =
                Case.all(QUORUM, "cluster.settings." + setting).getFirst().judged(1);

        assertThat(judged.measure("converged-after")).isLessThan(2000);
        assertThat(judged.met()).isEqualTo(met);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum         |                                       | register | false
            quorum         | hints: true, handoff: 200ms           | register | true
            quorum         | versions: dotted                      | register | false
            quorum         | versions: dotted, anti-entropy: 200ms | register | true
            quorum         | updates: merge                        | counter  | false
            quorum         | updates: merge, anti-entropy: 200ms   | cart     | true
            quorum         | stores: 2                             | register | true
            gossip         | interval: 50ms                        | counter  | true
            gossip         | interval: 5s                          | counter  | false
            multi-primary  |                                       | register | true
            raft           |                                       | register | true
            zab            |                                       | register | true
            primary-backup |                                       | register | true
            primary-backup | ship-every: 4s                        | register | false
            """)
    void aReplicaThatWasAbsentCatchesUpOrNot(
            String protocol, String settings, String workload, boolean met) throws Exception {
        for (String fault : new String[] {"crash: n3", "partition: [[n3], [n1, n2]]"}) {
            Judged judged = absence(protocol, settings == null ? "" : settings, workload, fault)
                    .judged(1);

            assertThat(judged.met())
                    .as("%s: %s ms", fault, judged.measure("diverged-for"))
                    .isEqualTo(met);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash: n3
            pause: n3
            partition: [[n3], [n1, n2]]
            """)
    void aReplicaThatStaysAbsentDoesNotCount(String fault) throws Exception {
        assertThat(absence("quorum", "", "register", fault, "faults.1.for=null")
                        .judged(1)
                        .measure("diverged-for"))
                .isLessThan(20);
    }

    @ParameterizedTest
    @CsvSource({"200ms, true", "10s, false"})
    void aCacheIsBehindOnlyWhileItServesAnOldValue(String ttl, boolean met) throws Exception {
        Case cache = absence(
                "cache",
                "ttl: " + ttl,
                "register",
                "partition: [[n3], [n1, n2]]",
                "clients.+={ name: r, count: 4, routing: roaming, workload: { register: { reads: 100% } }, rate: 10/s }");

        assertThat(cache.judged(1).met()).isEqualTo(met);
    }

    @Test
    void theReplicasOnOneSideOfALastingPartitionMustAgree() throws Exception {
        Case both = absence(
                "quorum",
                "write-quorum: 1, read-quorum: 1",
                "register",
                "crash: n2",
                "faults.+={ at: 500ms, partition: [[n3], [n1, n2]] }");

        assertThat(both.judged(1).measure("diverged-for")).isEqualTo(4000);
        assertThat(Judgement.inShort(new Simulated(both.variant(), both.run(1))).met())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"6s", "1900ms"})
    void twoPrimariesOfOneEpochDisagreeAboutEntriesOfTheSameVersion(String until) throws Exception {
        Judged judged = judged("""
                duration: 6s
                cluster: { protocol: primary-backup, nodes: 3, settings: { failover: alone, fencing: none } }
                clients:
                  - { name: a, sees: n2, workload: { counter: { reads: 50% } }, until: UNTIL }
                  - { name: b, sees: n3, workload: register, until: UNTIL }
                faults: [{ at: 500ms, crash: n1 }, { at: 500ms, for: 1500ms, partition: [[n2], [n3]] }]
                expect: { diverged-for: "<= 1s" }
                """.replace("UNTIL", until));

        assertThat(judged.measure("diverged-for")).isEqualTo(4000);
    }

    @Test
    void theReplicasOfTheFinalRingMustAgree() throws Exception {
        assertThat(judged(RING).measure("diverged-for")).isEqualTo(3500);
        assertThat(judged(RING, "cluster.settings.anti-entropy=200ms").measure("diverged-for"))
                .isLessThan(1000);
    }

    @ParameterizedTest
    @CsvSource({"1400ms", "5s"})
    void aRingThatChangesAfterTheLastFaultIsNotMeasured(String until) throws Exception {
        Judged judged = judged(RING, "cluster.settings.joining-at=3s", "clients.1.until=" + until);

        assertThat(judged.measure("diverged-for")).isNaN();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft   | witnesses: 1
            raft   | arbiters: 1
            quorum | stores: 2
            """)
    void aNodeWithoutDataIsNotBehind(String protocol, String settings) throws Exception {
        assertThat(absence(protocol, settings, "register", "crash: n3")
                        .judged(1)
                        .measure("diverged-for"))
                .isLessThan(100);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            primary-backup | ship-every: 10s                 | false
            primary-backup | failover: watchers, watchers: 3 | true
            raft           | members: 3                      | true
            raft           | arbiters: 2                     | true
            """)
    void aNodeThatNeverGetsAnEntryIsBehindIfItIsAReplica(
            String protocol, String settings, boolean met) throws Exception {
        Judged judged = judged("""
                duration: 4s
                cluster: { protocol: PROTOCOL, nodes: 5, settings: { SETTINGS } }
                clients: [{ name: c, workload: register, until: 2s }]
                expect: { diverged-for: "< 1s" }
                """.replace("PROTOCOL", protocol).replace("SETTINGS", settings));

        assertThat(judged.met()).isEqualTo(met);
    }

    @Test
    void aReadThatIsOldOnPurposeIsNoDisagreement() throws Exception {
        Judged judged = judged("""
                duration: 4s
                cluster: { protocol: raft, nodes: 3, settings: { closed-lag: 2s, max-staleness: 3s } }
                clients:
                  - { name: w, workload: register }
                  - { name: r, workload: { register: { reads: 100% } }, consistency: bounded, routing: roaming }
                expect: { diverged-for: "<= 1s" }
                """);

        assertThat(judged.measure("staleness.max")).isGreaterThan(1000);
        assertThat(judged.measure("diverged-for")).isLessThan(100);
    }

    @Test
    void theAnswerNamesTheDisagreementThatMissedTheBound(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("quorum.yaml"), QUORUM);

        Ran ran = Ran.of(
                "run",
                file.toString(),
                "--no-report",
                "--out",
                folder.resolve("out").toString());

        assertThat(ran.out().replaceAll("\\s+", " "))
                .contains("at most 2s, but replicas disagreed about a write for")
                .contains("Replicas disagreed about a write for")
                .doesNotContain("to converge");
    }

    private static Judged judged(String yaml, String... sets) throws Exception {
        return Case.all(yaml, sets).getFirst().judged(1);
    }

    private static Case absence(
            String protocol, String settings, String workload, String fault, String... sets)
            throws Exception {
        return Case.all(
                        ABSENCE.replace("PROTOCOL", protocol)
                                .replace("SETTINGS", settings)
                                .replace("WORKLOAD", workload)
                                .replace("FAULT", fault),
                        sets)
                .getFirst();
    }
}
