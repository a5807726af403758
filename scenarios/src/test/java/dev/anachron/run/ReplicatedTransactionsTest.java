package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Outcome;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario.Variant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shards with a replicated log keep each isolation level while leaders crash and are cut off. */
class ReplicatedTransactionsTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 5);

    private static final String YAML = """
            name: replicated
            duration: 3s
            cluster:
              protocol: transactions
              nodes: 9
              shards: 3
              settings: { SETTINGS, lock-timeout: 100ms }
            network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 1% }
            clients:
              - { name: c1, workload: { list-append: { keys: 4 } }, think: 3ms, retry: 20ms }
              - { name: c2, workload: { list-append: { keys: 4 } }, think: 3ms, retry: 21ms }
              - { name: c3, workload: { list-append: { keys: 4 } }, think: 3ms, retry: 22ms }
            faults:
              - { at: 700ms, for: 400ms, crash: leader:s1 }
              - { at: 1200ms, for: 400ms, partition: [[leader:s2], [others, c1, c2]] }
              - { at: 1700ms, for: 400ms, pause: leader:s3 }
              - { at: 2200ms, for: 100ms, crash: all:s1 }
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        isolation: read-committed                          | read-committed
        isolation: snapshot-isolation                      | strong-snapshot-isolation
        isolation: snapshot-isolation, timestamps: clocks  | strong-snapshot-isolation
        isolation: serializable                            | strict-serializable
        isolation: serializable, serializable-by: snapshots | strict-serializable
        isolation: serializable, decisions: replicated     | strict-serializable
        """)
    void aLevelIsKeptWhileLeadersChange(String settings, String kept) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            String yaml = YAML.replace("SETTINGS", settings);
            Judged judged = judged(yaml + "seed: " + seed + "\n");
            Verdict verdict = judged.verdict(kept);
            if (verdict.status() != Verdict.Status.VALID) {
                wrong.add("seed " + seed + ": " + verdict.reason());
            }
            assertThat(judged.run().history().operations().stream()
                            .filter(operation -> operation.outcome() == Outcome.OK)
                            .count())
                    .as("committed with seed %s", seed)
                    .isGreaterThan(30);
        }
        assertThat(wrong).isEmpty();
    }

    private static Judged judged(String yaml) throws Exception {
        Loaded loaded = ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE);
        Variant first = loaded.scenario().variants().get(0);
        Run run = Simulation.run(first.setup(), loaded.scenario().seed());
        return Judgement.check(List.of(new Simulated(first, run))).get(0);
    }
}
