package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.linearizability.Budget;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Outcome;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.trace.InsightEvents;
import dev.anachron.trace.TraceStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Open clients leave hundreds of operations with unknown outcome in an outage. */
@Tag("long")
class LinearizableAfterOutageTest {
    private static final String OUTAGE = "{ at: 1s, for: 3s, pause: [n1, n2] }";

    private static Variant variant(String cluster, String workload, String faults)
            throws Exception {
        String yaml = """
                duration: 8s
                cluster: { protocol: %s }
                network: { latency: 1ms..5ms }
                clients: [{ name: c, count: 3, workload: %s, rate: 50/s, arrivals: open }]
                faults: [%s]
                """.formatted(cluster, workload, faults);
        return ScenarioLoader.load(new Source("outage.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants()
                .get(0);
    }

    private static Status withoutSearch(Run run) {
        return new Linearizable(Budget.of(1))
                .judge(new Dossier(run.history(), run.trace()))
                .status();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft, nodes: 3                                         | { register: { cas: 50% } }
            raft, nodes: 3, settings: { snapshot-every: 20 }       | { register: { cas: 30%, deletes: 40% } }
            raft, nodes: 3                                         | { counter: { deltas: -5..4, sums: false } }
            raft, nodes: 6, shards: 2                              | { register: { keys: 6, cas: 50% } }
            paxos, nodes: 3                                        | { counter: { deltas: -5..4, sums: false } }
            zab, nodes: 3                                          | { counter: { deltas: -5..4, reads: 0% } }
            pbft, nodes: 4                                         | { register: { cas: 30%, deletes: 40% } }
            primary-backup, nodes: 3, settings: { failover: none } | { counter: { deltas: -5..4, sums: false } }
            """)
    void theLogProvesACorrectStoreInRunsAndSweeps(
            String cluster, String workload, @TempDir Path folder) throws Exception {
        // The nodes execute the waiting requests after their clients have given up.
        Variant variant = variant(cluster, workload, "{ at: 1s, for: 3s, pause: [n1, n2, n3] }");
        try (TraceStores onDisk = new TraceStores(folder, 100)) {
            Run run = Simulation.of(variant.setup(), 1).into(onDisk.store()).run();
            assertThat(run.history().count(Outcome.INFO)).isGreaterThan(100);
            assertThat(withoutSearch(run)).isEqualTo(Status.VALID);
            Judged judged =
                    Judgement.check(List.of(new Simulated(variant, run))).get(0);
            assertThat(judged.findings())
                    .allMatch(finding -> finding.verdict().status() == Status.VALID);
        }
        Run ofSweep = SecondLook.onDemand(TraceStore::inMemory, variant.setup(), 1, events -> {});
        assertThat(withoutSearch(ofSweep)).isEqualTo(Status.VALID);
        assertThat(((InsightEvents) ofSweep.trace().events()).wasTooLittle()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft   | { register: { cas: 30%, deletes: 40% } }
            raft   | { counter: { deltas: -5..4, sums: false } }
            quorum | { register: { deletes: 40% } }
            """)
    void versionsProveItWithoutATrace(String protocol, String workload) throws Exception {
        Run run = Simulation.run(
                variant(protocol + ", nodes: 3", workload, OUTAGE).setup(), 1);
        Verdict verdict = new Linearizable().judge(Dossier.of(run.history()));
        assertThat(verdict.reason()).startsWith("Every operation fits").endsWith("on 1 object).");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ register: { cas: 50% } }", "counter"})
    void aStaleReadAfterTheOutageIsStillFound(String workload) throws Exception {
        Variant variant = variant(
                "raft, nodes: 3, settings: { reads: local }",
                workload,
                OUTAGE + ", { at: 5s, for: 2s, partition: [[leader, c1], [others, c2, c3]] }");
        assertThat(Judgement.verdict(Promise.LINEARIZABLE, Simulation.run(variant.setup(), 1))
                        .status())
                .isEqualTo(Status.INVALID);
    }
}
