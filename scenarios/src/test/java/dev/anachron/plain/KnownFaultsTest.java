package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.engine.Run;
import dev.anachron.fault.Targets;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.Span;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain spellings of faults, each with the range that follows from the fault. */
class KnownFaultsTest {
    private static final String RAFT = """
            duration: 5s
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c, workload: register }]
            """;

    @ParameterizedTest(name = "{0} {1}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            script-long-outage | base      | seed=1                    | unavailable-for       | 26000 | 30500
            success-rate       | base      | seed=1                    | ok-fraction           | 0.77  | 0.83
            seats-swap         | base      | seed=1                    | stale-share           | 65    | 85
            seats-swap         | rare      | seed=1                    | stale-share           | 65    | 85
            crash-at-start     | base      | seed=1                    | availability          | 0.45  | 0.5
            cut-on-the-flush   | base      | seed=1                    | lost-writes           | 25    | 45
            gc-in-lockstep     | base      | seed=1                    | latency.read.p99      | 4     | 5
            gc-in-lockstep     | r3        | seed=1                    | latency.read.p99      | 70    | 85
            gc-on-leader       | base      | faults.1.gc.retarget=true | elections             | 13    | 13
            gc-on-leader       | base      | seed=1                    | elections             | 2     | 2
            open-client-outage | open      | seed=1                    | unavailable-for       | 195   | 210
            distant-start      | zookeeper | seed=1                    | unavailable-for       | 0     | 100
            distant-start      | zk-later  | seed=1                    | availability          | 1     | 1
            distant-start      | zk-later  | seed=1                    | latency.read.sent.p99 | 2     | 3
            ring-of-seven      | seven     | seed=1                    | availability          | 1     | 1
            ring-of-seven      | seven     | cluster.nodes=6           | availability          | 1     | 1
            roaming-crash      | base      | seed=1                    | availability          | 1     | 1
            etcd-steps-down    | base      | seed=1                    | unavailable-for       | 2000  | 4100
            exponential-mean   | base      | seed=1                    | latency.read.mean     | 87    | 93
            clock-back-loses-nothing | base | seed=1                   | lost-writes           | 0     | 0
            """)
    void aNumberIsInItsRange(
            String file, String variant, String set, String measure, double low, double high)
            throws Exception {
        Run run = Case.of(file, variant, set).run(1);
        assertThat(Measures.named(measure)
                        .orElseThrow()
                        .measure(new Dossier(run.history(), run.trace())))
                .isBetween(low, high);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 0s, gc: { on: all } }",
                "{ at: 0s, gc: { on: followers, retarget: true } }",
                "{ at: 0s, gc: { on: n1 } }, { at: 0s, gc: { on: n2 } }"
            })
    void severalNodesPauseAtDifferentTimes(String faults) throws Exception {
        Run run = Case.all(RAFT + "faults: [" + faults + "]").get(0).run(1);
        assertThat(new ClusterTimeline(run.trace()).stops().stream().map(Span::fromNanos))
                .hasSizeGreaterThanOrEqualTo(8)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aFollowerIsOneLiveNodeThatDoesNotLead(long seed) throws Exception {
        Run run = Case.all(
                        RAFT + "faults: [{ at: 1s, crash: follower }, { at: 2s, crash: follower }]")
                .get(0)
                .run(seed);
        assertThat(run.faults().stream().flatMap(fault -> fault.parties().stream()))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .doesNotContain(
                        new ClusterTimeline(run.trace()).leaderships().get(0).node());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster.nodes=[a, b, follower]         | follower
            clients=[{ name: follower }]           | follower
            clients=[{ name: follower, count: 2 }] | follower1 follower2
            """)
    void aPartyNamedFollowerKeepsItsName(String set, String paused) throws Exception {
        Run run = Case.all(RAFT + "faults: [{ at: 1s, pause: follower }]", set)
                .get(0)
                .run(1);
        assertThat(Targets.text(run.faults().get(0).parties())).isEqualTo(paused);
    }
}
