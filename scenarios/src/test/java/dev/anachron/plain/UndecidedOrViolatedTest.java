package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.txn.Isolation;
import dev.anachron.check.txn.IsolationJudge;
import dev.anachron.check.txn.Recorded;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.Judgement;
import dev.anachron.run.ModelJudgement;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neither patience nor a search's budget makes a violation, and ordinary runs are decided. */
@Tag("long")
class UndecidedOrViolatedTest {
    private static final String CAS = "{ register: { cas: 30%, deletes: 10% } }";

    private static Run run(String yaml, long seed) throws Exception {
        return Case.all(yaml).get(0).run(seed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        paxos | timeout: 2s..3s                       | 1ms   | 20/s |
        paxos | timeout: 1500ms..3s, heartbeat: 500ms | 200ms | 10/s |
        paxos | timeout: 2s..3s, heartbeat: 1s        | 450ms | 10/s |
        paxos | timeout: 4s..6s, heartbeat: 3s        | 1ms   | 1/s  |
        paxos | timeout: 2s..3s                       | 1ms   | 10/s | { at: 5s, crash: leader }
        pbft  | timeout: 2s                           | 1ms   | 5/s  | { at: 2s, crash: leader }
        """)
    void aPatientClusterTerminates(
            String protocol, String settings, String latency, String rate, @Nullable String fault)
            throws Exception {
        for (long seed = 1; seed <= 3; seed++) {
            Verdict verdict = Judgement.verdict(
                    Promise.TERMINATION,
                    run(
                            """
                    duration: 20s
                    cluster: { protocol: %s, nodes: 4, settings: { %s } }
                    network: { latency: %s }
                    clients: [{ name: c, workload: register, rate: %s, timeout: 1s }]
                    faults: [%s]
                    """.formatted(
                                    protocol, settings, latency, rate, fault == null ? "" : fault),
                            seed));
            assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Status.VALID);
            assertThat(verdict.tested()).as(verdict.reason()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"150ms..300ms, 3s, INVALID", "2s..3s, 10s, INVALID", "2s..3s, 5s, VALID"})
    void aDuelViolatesTerminationOnceTheDeadlineHasPassed(
            String timeout, String duration, Status status) throws Exception {
        Verdict verdict =
                Judgement.verdict(Promise.TERMINATION, run("""
                duration: %s
                cluster: { protocol: paxos, nodes: 5, settings: { proposers: all, bugs: [no-back-off], timeout: %s } }
                network: { latency: 10ms }
                clients: [{ name: a, sees: [n1] }, { name: b, sees: [n5] }]
                script: [{ at: 100ms, client: a, write: { x: 1 } }, { at: 115ms, client: b, write: { x: 2 } }]
                """.formatted(duration, timeout), 1));
        assertThat(verdict.status()).isEqualTo(status);
        assertThat(verdict.tested()).isEqualTo(status == Status.INVALID);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "20, 6"})
    void aSmallBudgetLeavesAnIsolationLevelUndecided(int keys, int clients) throws Exception {
        History history = run("""
                duration: 200ms
                cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-committed } }
                clients: [{ name: c, count: %d, workload: { rw-register: { keys: %d, reads: 10%% } } }]
                """.formatted(clients, keys), 1).history();
        Map<Promise, Verdict> right =
                IsolationJudge.judge(Recorded.of(history), List.of(), IsolationJudge.BUDGET);
        for (long budget : List.of(20L, 2_000L, 20_000L)) {
            Map<Promise, Verdict> hurried =
                    IsolationJudge.judge(Recorded.of(history), List.of(), budget);
            hurried.forEach((level, verdict) -> {
                assertThat(verdict.status())
                        .as(level.key())
                        .isIn(
                                Status.UNKNOWN,
                                Objects.requireNonNull(right.get(level)).status());
                if (verdict.status() == Status.VALID) {
                    assertThat(Isolation.USUAL.implied(level))
                            .allMatch(weaker ->
                                    Objects.requireNonNull(hurried.get(weaker)).status()
                                            == Status.VALID);
                }
            });
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        raft, settings: { reads: local }                     | strong   | leader  | partition: [[leader, a], [others, b]]
        zab                                                  | session  | sticky  | partition: [[n3, a], [others, b]]
        raft                                                 | eventual | roaming | pause: leader
        primary-backup, settings: { replication: semi-sync } | eventual | sticky  | pause: leader
        quorum                                               | one      | roaming | pause: n1
        """)
    void openClientsGetEveryVerdict(String store, String reads, String routing, String fault)
            throws Exception {
        for (String workload : List.of("text", CAS)) {
            String client = "workload: %s, rate: 60/s, consistency: { reads: %s }, routing: %s"
                    .formatted(workload, reads, routing);
            Case open = Case.all("""
                    duration: 3s
                    cluster: { nodes: 3, protocol: %s }
                    network: { latency: 1ms..5ms }
                    clients: [{ name: a, %s }, { name: b, %s }]
                    faults: [{ at: 1s, for: 1200ms, %s }]
                    """.formatted(store, client, client, fault)).get(0);
            assertThat(open.judged(1).verdicts())
                    .allSatisfy((model, verdict) -> assertThat(verdict.status())
                            .as("%s of %s: %s", model.key(), workload, verdict.reason())
                            .isNotEqualTo(Status.UNKNOWN));
        }
    }

    /** With a budget of 1, the search gives up at once, and a weaker model must decide. */
    @Test
    void aReadThatLacksAnAcknowledgedAppendViolatesLinearizability() throws Exception {
        Run run = run("""
                duration: 2500ms
                cluster: { protocol: primary-backup, nodes: 3, settings: { replication: semi-sync } }
                network: { latency: 1ms..5ms }
                clients: [{ name: c, count: 2, workload: text, rate: 50/s, consistency: { reads: eventual }, routing: sticky }]
                faults: [{ at: 1200ms, for: 700ms, pause: leader }]
                """, 1);
        assertThat(Judgement.verdict(Promise.LINEARIZABLE, run).status()).isEqualTo(Status.INVALID);
        assertThat(new ModelJudgement(run.history(), 1L)
                        .findings(AskedPromises.only(Promise.LINEARIZABLE)))
                .extracting(Finding::verdict)
                .extracting(Verdict::status)
                .containsExactly(Status.INVALID);
    }
}
