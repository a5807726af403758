package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.report.Judged;
import dev.anachron.report.warning.Warnings;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the time of requests goes while a slow disk flushes, and what a run says about it. */
class ReadsDuringFlushesTest {
    private static final String CLUSTER = """
            name: slow-disk
            duration: 3s
            cluster: { protocol: raft, nodes: 3, handler-time: 1ms, disk: { write: 20ms }, settings: {  heartbeat: 100ms } }
            network: { latency: 2ms }
            faults: [{ at: 25ms, timeout: n1 }]
            """;
    private static final String PARALLEL = "cluster.settings.parallel-flush=true";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | false | 1 | {NETWORK=4, DISK_QUEUE=3, WORK=1}
            1 | true  | 1 | {NETWORK=4, WORK=1}
            1 | true  | 0 | {NETWORK=4, WORK=1, DISK=20}
            3 | false | 0 | {NETWORK=8, WORK=3, DISK=40}
            3 | true  | 0 | {NETWORK=8, WORK=3, DISK=20}
            """)
    void thePartsAreThoseOfTheSetUp(int nodes, boolean parallel, int operation, String millis)
            throws Exception {
        Run run = Case.all(
                        CLUSTER + """
                clients: [{ name: w }, { name: r, sees: n1, consistency: eventual }]
                script: [{ at: 1070ms, client: w, write: { x: 1 } }, { at: 1088ms, client: r, read: x }]
                """,
                        "cluster.nodes=" + nodes,
                        "cluster.settings.parallel-flush=" + parallel)
                .get(0)
                .run(1);
        Map<Kind, Long> found = new EnumMap<>(Kind.class);
        CriticalPaths.of(
                run.trace(),
                new ClusterTimeline(run.trace()),
                Map.of(operation, run.history().operations().get(operation).invokedNanos()),
                (id, parts) -> parts.forEach(
                        part -> found.merge(part.kind(), part.nanos() / SimTime.MILLI, Long::sum)));
        assertThat(found).hasToString(millis);
    }

    @ParameterizedTest
    @CsvSource({
        "clients.w.rate=40/s, true",
        "clients.w.rate=2/s, false",
        "clients.r.consistency=strong, false",
        PARALLEL + ", false"
    })
    void aRunWhoseWeakReadsMostlyWaitNamesTheSetting(String set, boolean named) throws Exception {
        Judged judged = Case.all(CLUSTER + """
                clients:
                  - { name: w, workload: { register: { reads: 0% } }, rate: 40/s, arrivals: open }
                  - { name: r, workload: { register: { reads: 100% } }, rate: 30/s, arrivals: open, consistency: eventual }
                """, set).get(0).judged(1);
        assertThat(Warnings.of(judged).anyMatch(one -> one.text().contains("parallel-flush")))
                .isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aStalledDiskIsBusy(boolean parallel) throws Exception {
        Run run = Case.all(
                        CLUSTER
                                + "clients: [{ name: w, retry: 2s, timeout: 3s }]\nscript: [{ at: 1s, client: w, write: { x: 1 } }]",
                        "cluster.nodes=1",
                        "measure.from=900ms",
                        "faults=[{ at: 900ms, for: 1100ms, disk: { on: n1, stall: true } }]",
                        "cluster.settings.parallel-flush=" + parallel)
                .get(0)
                .run(1);
        assertThat(run.trace().aftermath().load().nodes().get(0).diskNanos() / SimTime.MILLI)
                .isBetween(1017L, 1018L);
    }
}
