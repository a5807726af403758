package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without {@code retry}, silence alone never sends a second copy to a node, and every lost request
 * is still repeated.
 */
class RetriesTest {
    private static final Predicate<Operation> OK = one -> one.outcome() == Outcome.OK;
    private static final String READS = "workload: { register: { reads: 100% } }";

    private static Run run(int seconds, String cluster, String client, String faults)
            throws Exception {
        return Case.all("""
            duration: %ds
            cluster: { %s }
            clients: [{ name: c, %s }]
            faults: [%s]
            """.formatted(seconds, cluster, client, faults)).get(0).run(1);
    }

    private static Stream<TraceEvent.Sent> requests(Run run, int fromMillis, int toMillis) {
        return run.trace()
                .of(TraceEvent.Sent.class)
                .filter(sent -> sent.message() instanceof Request
                        && sent.atNanos() >= SimTime.millis(fromMillis)
                        && sent.atNanos() < SimTime.millis(toMillis));
    }

    /** The most copies of one request that n1 was sent after the first second. */
    private static long mostCopiesToN1(Run run) {
        return Collections.max(requests(run, 1000, 100_000)
                .filter(sent -> sent.to().equals(new NodeId("n1")))
                .map(sent -> (Request) sent.message())
                .collect(Collectors.groupingBy(
                        request -> request.client() + "#" + request.serial(),
                        Collectors.counting()))
                .values());
    }

    private static Predicate<Operation> within(int millis) {
        return OK.and(one -> one.latencyNanos() < SimTime.millis(millis));
    }

    /** The dead follower of the third case loses messages all the time, but no answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        primary-backup, nodes: 1                              | c  |
        raft, nodes: 3, settings: { preferred: 1 }            | c  |
        raft, nodes: 3, settings: { preferred: 1 }            | c  | , { at: 1s, crash: n3 }
        primary-backup, nodes: 2, shards: 2, routers: [r1]    | r1 |
        """)
    void anInjectedDelayIsMeasuredInFull(String cluster, String to, String more) throws Exception {
        Run run = run(
                60,
                "protocol: " + cluster,
                "workload: { register: { reads: 100%, keys: 1 } }, rate: 10/s, arrivals: open, timeout: 2s",
                "{ at: 0s, delay: { by: 500ms..2500ms, to: %s, type: Done } }%s"
                        .formatted(to, more == null ? "" : more));
        List<Operation> all = Case.operations(run, "c", 1, 58);
        assertThat(Case.share(all, OK)).isBetween(0.7, 0.8);
        assertThat(Case.share(all, within(1500))).isBetween(0.44, 0.56);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        think: 10ms                  | pause: [n1, n2, n3]
        rate: 50/s, arrivals: open   | pause: n1
        rate: 50/s, arrivals: open   | jam: { from: n1, to: c }
        rate: 50/s, arrivals: closed | disk: { on: all, slow: 200ms }
        rate: 50/s, arrivals: open   | disk: { on: all, slow: 60ms }
        """)
    void aSilentNodeGetsOneCopyUnlessTheScenarioSetsRetry(String pace, String fault)
            throws Exception {
        String cluster = "protocol: primary-backup, nodes: 3, settings: { failover: none }";
        String client = "workload: register, " + pace;
        String faults = "{ at: 2s, for: 900ms, " + fault + " }";
        assertThat(mostCopiesToN1(run(4, cluster, client, faults))).isOne();
        assertThat(mostCopiesToN1(run(4, cluster, client + ", retry: 100ms", faults)))
                .isGreaterThan(1);
    }

    /** The processor is half busy, so it needs about as long as the pause to catch up. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        primary-backup, nodes: 1 | { at: 2s, for: 500ms, pause: n1 }
        raft, nodes: 3           | { at: 2s, for: 500ms, pause: [n1, n2, n3] }
        raft, nodes: 3           | { at: 2s, for: 500ms, pause: [n1, n2] }, { at: 1s, crash: n3 }
        pbft, nodes: 4           | { at: 2s, for: 500ms, pause: n1 }
        pbft, nodes: 4           | { at: 2s, for: 500ms, pause: n1 }, { at: 1s, crash: n4 }
        pbft, nodes: 4           | { at: 2s, for: 500ms, pause: n2 }, { at: 1s, crash: n4 }
        """)
    void aShortPauseCausesNoStorm(String cluster, String faults) throws Exception {
        Run run = run(
                7,
                "protocol: " + cluster + ", handler-times: { Request: 5ms }",
                READS + ", rate: 100/s, arrivals: open",
                faults);
        assertThat(Case.operations(run, "c", 5, 7)).isNotEmpty().allMatch(within(100));
    }

    /** In PBFT, a retry goes to all replicas. */
    @Test
    void aCopyThatIsLostAtADeadReplicaRepeatsNoOther() throws Exception {
        Run run = run(
                4,
                "protocol: pbft, nodes: 4",
                READS + ", rate: 50/s, arrivals: open",
                "{ at: 1s, crash: n3 }, { at: 2s, pause: [n1, n2, n4] }");
        assertThat(mostCopiesToN1(run)).isOne();
    }

    /** Each rejection costs the node time, and would keep it from its election. */
    @Test
    void requestsThatFoundNoLeaderWaitForTheirTurn() throws Exception {
        Run run = run(
                4,
                "protocol: raft, nodes: 3",
                "workload: register, rate: 200/s, arrivals: open, sees: [n1]",
                "{ at: 1s, crash: [n2, n3] }, { at: 1s, for: 10ms, crash: n1 }");
        assertThat(requests(run, 2500, 3500)
                        .filter(sent -> ((Request) sent.message()).attempt() > 1)
                        .count())
                .isBetween(7L, 10L);
    }

    @Test
    void oneRequestIn100MillisecondsLeavesASilentNode() throws Exception {
        Run run = run(
                4,
                "protocol: raft, nodes: 5",
                "workload: register, rate: 200/s, arrivals: open, timeout: 5s",
                "{ at: 2s, pause: [n1, n2, n3, n4, n5] }");
        assertThat(requests(run, 2500, 3500)
                        .filter(sent -> ((Request) sent.message()).attempt() > 1)
                        .count())
                .isBetween(7L, 10L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        strong   | n1       | 900
        strong   | [n1, n2] | 900
        eventual | n1       | 250
        """)
    void theOthersFollowOnceAnotherNodeHasAnswered(String level, String paused, int millis)
            throws Exception {
        Run run = run(
                4,
                "protocol: raft, nodes: 5, settings: { preferred: 1 }",
                READS
                        + ", rate: 500/s, arrivals: open, timeout: 60s, until: 3s, sees: [n1, n2, n3, n4, n5], consistency: { reads: "
                        + level + " }",
                "{ at: 2s, pause: " + paused + " }");
        assertThat(run.history().operations()).allMatch(within(millis));
    }

    /** The client sees only one node, and would wait for a minute. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        primary-backup, nodes: 1 | n1 | strong | loss: { share: 30% }
        primary-backup, nodes: 1 | n1 | strong | partition: { from: [n1], to: [c] }
        primary-backup, nodes: 1 | n1 | strong | crash: n1
        primary-backup, nodes: 1, disk: { sync: 5ms } | n1 | strong | power-cut: n1
        zab, nodes: 3            | n1 | leader | loss: { share: 30%, type: [Forward, Sync] }
        zab, nodes: 3            | n1 | leader | crash: leader
        zab, nodes: 3            | n1 | leader | pause: leader
        raft, nodes: 3, settings: { preferred: 1 } | n1 | quorum | partition: [[n1, c], [n2, n3]]
        raft, nodes: 6, shards: 2, routers: [r1]   | r1 | strong | pause: [n1, n4]
        raft, nodes: 6, shards: 2, routers: [r1]   | r1 | strong | loss: { share: 30% }
        """)
    void noRequestIsLostForGood(String cluster, String node, String level, String fault)
            throws Exception {
        for (String pace : List.of("think: 5ms", "rate: 100/s, arrivals: open")) {
            Run run = run(
                    5,
                    "protocol: " + cluster,
                    "workload: register, timeout: 60s, until: 3s, sees: [%s], consistency: { reads: %s }, %s"
                            .formatted(node, level, pace),
                    "{ at: 2s, for: 1s, " + fault + " }");
            assertThat(run.history().operations()).as(pace).isNotEmpty().allMatch(OK);
        }
    }

    @Test
    void afterTenAttemptsALostRequestWaitsUntilAnotherOneIsServed() throws Exception {
        Run run = run(
                12,
                "protocol: raft, nodes: 3",
                "workload: register, rate: 100/s, arrivals: open, timeout: 60s, until: 11s",
                "{ at: 1s, for: 9s, crash: all }");
        List<Operation> all = run.history().operations();
        assertThat(all).allMatch(OK.and(one -> one.returnedNanos() < SimTime.millis(11_100)));
        assertThat(requests(run, 0, 12_000).count()).isLessThan(12L * all.size());
    }

    /** The node serves half of the load, so thousands of requests wait for seconds. */
    @ParameterizedTest
    @ValueSource(strings = {"primary-backup, nodes: 1", "raft, nodes: 3"})
    void aWaitingRequestCostsNoEvents(String cluster) throws Exception {
        Run run = run(
                10,
                "protocol: " + cluster + ", handler-times: { Request: 2ms }",
                READS + ", rate: 1000/s, arrivals: open, timeout: 60s",
                "");
        long timers = run.trace()
                .of(TraceEvent.TimerFired.class)
                .filter(fired -> fired.timer().text().equals("RetryDue"))
                .count();
        assertThat(timers).isBetween(5000L, 2L * run.history().operations().size());
    }
}
