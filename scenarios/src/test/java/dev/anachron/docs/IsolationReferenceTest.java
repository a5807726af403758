package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.txn.Isolation;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/isolation.md}: each anomaly is tried at each isolation level, as Hermitage
 * does with databases.
 */
class IsolationReferenceTest {
    private static final String YAML = """
            name: tried
            duration: 1s
            cluster: { protocol: transactions, nodes: NODES, settings: { SETTINGS, initially: 10 }, clocks: CLOCKS }
            network: { latency: 1ms }
            clients:
              - { name: T1, retry: 50ms TIMEOUT }
              - { name: T2, retry: 50ms }
              - { name: T3, retry: 50ms }
              - { name: T4, retry: 50ms }
            script:
            """;

    /**
     * A way in which transactions can get into each other's way.
     *
     * @param forbidden by this level, and by all that imply it
     */
    private record Anomaly(String name, String forbidden, List<String> steps) {
        Anomaly(String name, String forbidden, String... steps) {
            this(name, forbidden, List.of(steps));
        }
    }

    private static final Anomaly LONG_FORK = new Anomaly(
            "long fork (G-nonadjacent)",
            "prefix",
            "at: 10ms, client: T4, transaction: [read x, wait 60ms, read y]",
            "at: 20ms, client: T1, transaction: [write x=1]",
            "at: 35ms, client: T3, transaction: [read x, read y]",
            "at: 50ms, client: T2, transaction: [write y=1]");

    private static final Anomaly STALE_SNAPSHOT = new Anomaly(
            "stale snapshot (real time)",
            "strict-serializable",
            "at: 10ms, client: T1, transaction: [write x=1]",
            "at: 25ms, client: T2, transaction: [read y, read x]");

    private static final List<Anomaly> ANOMALIES = List.of(
            new Anomaly(
                    "dirty write (G0)",
                    "read-uncommitted",
                    "at: 10ms, client: T1, transaction: [write x=1, wait 5ms, write y=1]",
                    "at: 12ms, client: T2, transaction: [write x=2, write y=2]",
                    "at: 500ms, client: T3, transaction: [read x, read y]"),
            new Anomaly(
                    "aborted read (G1a)",
                    "read-committed",
                    "at: 10ms, client: T1, transaction: [write x=1, wait 100ms, write y=1]",
                    "at: 15ms, client: T2, transaction: [read x]",
                    "at: 40ms, client: T1, transaction: [read z]"),
            new Anomaly(
                    "intermediate read (G1b)",
                    "read-committed",
                    "at: 10ms, client: T1, transaction: [write x=1, wait 5ms, write x=2]",
                    "at: 12ms, client: T2, transaction: [read x]"),
            new Anomaly(
                    "circular information flow (G1c)",
                    "read-committed",
                    "at: 10ms, client: T1, transaction: [write x=1, wait 5ms, read y]",
                    "at: 10ms, client: T2, transaction: [write y=1, wait 5ms, read x]"),
            new Anomaly(
                    "non-repeatable read",
                    "read-atomic",
                    "at: 10ms, client: T1, transaction: [read x, wait 10ms, read x]",
                    "at: 12ms, client: T2, transaction: [write x=1]"),
            new Anomaly(
                    "read skew (G-single)",
                    "read-atomic",
                    "at: 10ms, client: T1, transaction: [read x, wait 10ms, read y]",
                    "at: 12ms, client: T2, transaction: [write x=1, write y=1]"),
            new Anomaly(
                    "lost update",
                    "cursor-stability",
                    "at: 10ms, client: T1, transaction: [read x, wait 5ms, write x=x+1]",
                    "at: 10ms, client: T2, transaction: [read x, wait 5ms, write x=x+1]"),
            LONG_FORK,
            new Anomaly(
                    "write skew (G2-item)",
                    "repeatable-read",
                    "at: 10ms, client: T1, transaction: [read x, read y, write x=0]",
                    "at: 10ms, client: T2, transaction: [read x, read y, write y=0]"),
            new Anomaly(
                    "read-only anomaly",
                    "repeatable-read",
                    "at: 10ms, client: T1, transaction: [read y, wait 40ms, write x=1]",
                    "at: 15ms, client: T2, transaction: [write y=1]",
                    "at: 30ms, client: T3, transaction: [read x, read y]"),
            new Anomaly(
                    "phantom (G2)",
                    "serializable",
                    "at: 10ms, client: T1, transaction: [read p*, write p1=1]",
                    "at: 10ms, client: T2, transaction: [read p*, write p2=1]"));

    /** What a scenario sets, and the level that it promises by that. */
    private static final Map<String, String> LEVELS = levels();

    private static Map<String, String> levels() {
        Map<String, String> levels = new LinkedHashMap<>();
        levels.put("isolation: read-uncommitted", "read-uncommitted");
        levels.put("isolation: read-committed", "read-committed");
        levels.put("isolation: repeatable-read", "repeatable-read");
        levels.put("isolation: snapshot-isolation", "snapshot-isolation");
        levels.put("isolation: serializable", "serializable");
        levels.put("isolation: serializable, serializable-by: snapshots", "serializable");
        return levels;
    }

    private static final String HEAD =
            "| anomaly | read uncommitted | read committed | repeatable read | snapshot isolation"
                    + " | serializable by locks | serializable by snapshots |";

    private static final String TWO = "[left, right]";

    private final StringBuilder page = new StringBuilder();

    @Test
    void eachAnomalyIsTriedAtEachLevel() throws Exception {
        line("# Anomalies and isolation levels");
        line("");
        line("What can happen at each isolation level of the protocol");
        line(
                "[`transactions`](cluster.md#transactions), measured: two to four transactions that overlap are tried at each");
        line(
                "level, in the manner of [Hermitage](https://github.com/ept/hermitage). What a level has to forbid is on the");
        line("[map of isolation levels](models.md#isolation-levels).");
        line("");
        line(HEAD);
        line("|---|---|---|---|---|---|---|");
        Map<Anomaly, List<String>> together = new LinkedHashMap<>();
        for (Anomaly anomaly : ANOMALIES) {
            together.put(anomaly, cells(anomaly, "1"));
            row(anomaly.name, together.get(anomaly));
        }
        line("");
        line(
                "\"Aborted\" is a transaction that had to be tried again; \"no\" without that means that one waited, or that both");
        line("could do what they wanted.");
        severalNodes(together);
        line("");
        line("## What is tried");
        line("");
        line(
                "Every object holds 10 at first. In the second one, the client of T1 gives up after 20 ms. With two nodes, the clock of");
        line("x's node is 15 ms fast and the other one 15 ms slow.");
        List<Anomaly> tried = new ArrayList<>(ANOMALIES);
        tried.add(STALE_SNAPSHOT);
        for (Anomaly anomaly : tried) {
            line("");
            line("**" + anomaly.name + "**");
            line("");
            line("```yaml");
            for (String step : anomaly.steps) {
                line("- { " + step + " }");
            }
            line("```");
        }
        Generated.check("isolation.md", page.toString());
    }

    /** The result at each level, which has to keep what it promises. */
    private static List<String> cells(Anomaly anomaly, String nodes) throws Exception {
        List<String> cells = new ArrayList<>();
        for (Map.Entry<String, String> level : LEVELS.entrySet()) {
            Judged judged = judged(anomaly, nodes, level.getKey());
            boolean happens = judged.verdict(anomaly.forbidden).status() == Status.INVALID;
            boolean forbidden = level.getValue().equals(anomaly.forbidden)
                    || Subject.keys(Isolation.MAP.implied(SubjectNames.parse(level.getValue())))
                            .contains(anomaly.forbidden);
            assertThat(happens && forbidden)
                    .as("%s happens at %s with nodes: %s", anomaly.name, level.getKey(), nodes)
                    .isFalse();
            assertThat(judged.verdict(level.getValue()).status()).isEqualTo(Status.VALID);
            cells.add(cell(happens, judged));
        }
        return cells;
    }

    private static String cell(boolean happens, Judged judged) {
        return happens ? "**happens**" : judged.measure("aborts") > 0 ? "aborted" : "no";
    }

    private void severalNodes(Map<Anomaly, List<String>> together) throws Exception {
        line("");
        line("## Several nodes");
        line("");
        for (Anomaly anomaly : ANOMALIES) {
            assertThat(cells(anomaly, TWO)).as(anomaly.name).isEqualTo(together.get(anomaly));
        }
        line("With x on one node and y on another one, all results are the same.");
        line("");
        line(
                "With locks, two transactions may wait for each other on different nodes. No node sees this deadlock, so both give");
        line(
                "up after `lock-timeout`. If their clients try again after equal pauses, they meet again: give them a");
        line("[`backoff`](keys.md#clients).");
        line("");
        line("Two rules are needed only there. Without them these anomalies happen:");
        line("");
        line("| anomaly | with all rules | without the rule | rule | scenario |");
        line("|---|---|---|---|---|");
        rule(LONG_FORK, "isolation: snapshot-isolation", "own-snapshots", "long-fork");
        rule(
                STALE_SNAPSHOT,
                "isolation: serializable, serializable-by: snapshots, timestamps: clocks",
                "no-commit-wait",
                "commit-wait");
        line("");
        line(
                "A crash between the votes and the decision also needs several nodes: see `blocked-coordinator` and");
        line("`replicated-branches`.");
    }

    private void rule(Anomaly anomaly, String settings, String bug, String scenario)
            throws Exception {
        List<String> cells = new ArrayList<>();
        for (String given : List.of(settings, settings + ", bugs: [" + bug + "]")) {
            Judged judged = judged(anomaly, TWO, given);
            cells.add(cell(judged.verdict(anomaly.forbidden).status() == Status.INVALID, judged));
        }
        assertThat(cells).containsExactly("no", "**happens**");
        cells.add("[`" + bug + "`](bugs.md)");
        cells.add("`" + scenario + "`");
        row(anomaly.name, cells);
    }

    private static Judged judged(Anomaly anomaly, String nodes, String settings) throws Exception {
        boolean apart = nodes.equals(TWO);
        StringBuilder yaml = new StringBuilder(YAML.replace("SETTINGS", settings)
                .replace("NODES", nodes)
                .replace(
                        "CLOCKS",
                        apart
                                ? "{ all: { uncertainty: 20ms }, left: { offset: 15ms }, right: { offset: -15ms } }"
                                : "{}")
                .replace("TIMEOUT", anomaly.name.startsWith("aborted") ? ", timeout: 20ms" : ""));
        for (String step : anomaly.steps) {
            String placed =
                    step.replaceAll("\\b[xz]\\b", "left-$0").replaceAll("\\by\\b", "right-$0");
            yaml.append("  - { ").append(apart ? placed : step).append(" }\n");
        }
        Scenario.Variant variant = ScenarioLoader.load(
                        new Source("tried.yaml", yaml.toString()), Overrides.NONE)
                .scenario()
                .variants()
                .get(0);
        return Judgement.check(List.of(new Simulated(variant, Simulation.run(variant.setup(), 1))))
                .get(0);
    }

    private void row(String name, List<String> cells) {
        line("| " + name + " | " + String.join(" | ", cells) + " |");
    }

    private void line(String text) {
        page.append(text).append('\n');
    }
}
