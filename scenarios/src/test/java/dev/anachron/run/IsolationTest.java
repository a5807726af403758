package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.Sample;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario.Variant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A database with transactions keeps the isolation level that it is set to, and the next stronger
 * one breaks.
 */
@Tag("long")
class IsolationTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 3);
    private static final List<String> WORKLOADS = List.of(
            "{ list-append: { keys: 3 } }",
            "{ bank: { audits: 40% } }",
            "on-call",
            "booking",
            "stock");

    private static final String YAML = """
            name: isolated
            duration: 600ms
            cluster:
              protocol: transactions
              nodes: NODES
              handler-time: 20us
              disk: { write: 100us }
              settings: { SETTINGSINITIALLY }
            network: { latency: { lognormal: { median: 500us, p99: 3ms } } }
            clients:
              - { name: c1, workload: WORK, think: 1ms, retry: 10ms, timeout: 200ms }
              - { name: c2, workload: WORK, think: 1ms, retry: 11ms, timeout: 200ms }
              - { name: c3, workload: WORK, think: 1ms, retry: 12ms, timeout: 200ms }
              - { name: c4, workload: WORK, think: 2ms, retry: 13ms, timeout: 200ms }
            """;

    private static final String FAULTS = """
            faults:
              - { at: 100ms, for: 50ms, crash: n1 }
              - { at: 250ms, for: 60ms, partition: [[n2], [others]] }
              - { at: 400ms, for: 40ms, crash: [n2, n3] }
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        isolation: read-uncommitted                          | read-uncommitted          | read-committed
        isolation: read-committed                            | read-committed            | read-atomic
        isolation: repeatable-read                           | repeatable-read           | serializable
        isolation: snapshot-isolation                        | strong-snapshot-isolation | repeatable-read
        isolation: serializable, serializable-by: snapshots  | strict-serializable       |
        isolation: serializable                              | strict-serializable       |
        isolation: snapshot-isolation, timestamps: clocks    | strong-snapshot-isolation | repeatable-read
        isolation: serializable, serializable-by: snapshots, timestamps: clocks | strict-serializable |
        isolation: snapshot-reads, deadlock-victim: smallest | read-committed            | snapshot-isolation
        isolation: snapshot-reads, first-updater-wins: true  | strong-snapshot-isolation | repeatable-read
        serializable-by: snapshots, first-updater-wins: true, snapshot-at: first-query, early-aborts: true, deadlock-timeout: 5ms | serializable |
        isolation: serializable, decisions: replicated       | strict-serializable       |
        isolation: snapshot-isolation, decisions: replicated | strong-snapshot-isolation | repeatable-read
        """)
    @Sample.OneRowIn(3)
    void aLevelIsKeptAndNoMore(String settings, String kept, String broken) throws Exception {
        List<String> wrong = new ArrayList<>();
        boolean breaks = false;
        for (int nodes : new int[] {1, 3}) {
            for (String workload : WORKLOADS) {
                for (long seed = 1; seed <= SEEDS; seed++) {
                    String yaml = (YAML + (nodes > 1 && seed % 2 == 0 ? FAULTS : ""))
                            .replace("NODES", Integer.toString(nodes))
                            .replace("SETTINGS", settings)
                            .replace("INITIALLY", initially(workload))
                            .replace("WORK", workload);
                    Judged judged = judged(yaml + "seed: " + seed + "\n");
                    Verdict verdict = judged.verdict(kept);
                    if (verdict.status() != Status.VALID) {
                        wrong.add(nodes + " nodes, " + workload + ", seed " + seed + ": "
                                + verdict.reason());
                    }
                    breaks |= broken != null && judged.verdict(broken).status() == Status.INVALID;
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(breaks).as("%s breaks under %s", broken, settings).isEqualTo(broken != null);
    }

    @Tag("brief")
    @Test
    void itTakesNothingButTransactions() {
        String yaml = """
                name: s
                duration: 1s
                cluster: { protocol: transactions, nodes: 1 }
                clients: [ { name: c1, workload: register } ]
                script: [ { at: 1ms, client: c1, read: x } ]
                expect: { linearizable: holds }
                """;
        assertThatThrownBy(() -> judged(yaml))
                .hasMessageContaining("s.yaml:4:24: the workload 'register' asks for single"
                        + " operations, and the protocol 'transactions' takes transactions only;"
                        + " expected for example workload: bank")
                .hasMessageContaining("s.yaml:5:11: the protocol 'transactions' takes transactions"
                        + " only; expected for example transaction: [read x]")
                .hasMessageContaining("s.yaml:6:11: 'linearizable' is a promise about single"
                        + " operations, and this protocol takes transactions; expected for example"
                        + " serializable");
    }

    private static String initially(String workload) {
        return switch (workload) {
            case "on-call" -> ", initially: 1";
            case "stock", "{ bank: { audits: 40% } }" -> ", initially: 100";
            default -> "";
        };
    }

    private static Judged judged(String yaml) throws Exception {
        Loaded loaded = ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE);
        Variant first = loaded.scenario().variants().get(0);
        Run run = Simulation.run(first.setup(), loaded.scenario().seed());
        return Judgement.check(List.of(new Simulated(first, run))).get(0);
    }
}
