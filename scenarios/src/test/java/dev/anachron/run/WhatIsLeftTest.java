package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.Losses;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The verdict on durability against what replicas and disks have. Clients write each object once,
 * under random crashes, cuts and power cuts. Then the same run goes on: the faults end, every node
 * starts again, and after a quiet time the copies are read. What is in none of them was lost. The
 * verdict is compared for the long run and for the short one, which ends while nodes are down and
 * only their disks can tell. {@code -Danachron.seeds=40} tries so many seeds.
 */
class WhatIsLeftTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 6);
    private static final int WRITES = 24;

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        raft           | 3 | {}
        raft           | 3 | { snapshot-every: 5 }
        raft           | 3 | { bugs: [acknowledge-before-saving] }
        raft           | 1 | {}
        zab            | 3 | {}
        zab            | 3 | { bugs: [acknowledge-before-saving] }
        paxos          | 3 | {}
        paxos          | 3 | { proposers: all }
        pbft           | 4 | {}
        primary-backup | 3 | {}
        primary-backup | 1 | {}
        primary-backup | 3 | { replication: semi-sync, acks: 1, failover: alone }
        primary-backup | 3 | { replication: sync, failover: none }
        quorum         | 3 | {}
        quorum         | 3 | { write-quorum: 1, hints: true }
        quorum         | 5 | { replicas: 3, write-quorum: 1, read-repair: async, anti-entropy: 500ms }
        multi-primary  | 3 | {}
        """)
    void aWriteIsLostThatNoReplicaHas(String protocol, int nodes, String settings)
            throws Exception {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Plan plan = new Plan(protocol, nodes, settings, seed);
            Run later = run(plan, true);
            for (boolean cut : List.of(false, true)) {
                Run run = cut ? run(plan, false) : later;
                SortedSet<String> gone = keys(run.history(), Operation::ok, false);
                gone.removeAll(
                        keys(later.history(), read -> !read.value().equals(Value.NIL), true));
                gone.retainAll(
                        keys(later.history(), Operation::ok, true)); // the others could not be read
                SortedSet<String> lost = keys(
                        new History(Losses.writes(new Dossier(run.history(), run.trace()))),
                        write -> true,
                        false);
                if (cut && gone.containsAll(lost) && wasDecidedLater(later)) {
                    continue;
                }
                assertThat(lost)
                        .as("seed " + seed + (cut ? ", cut short" : ", in the end"))
                        .isEqualTo(gone);
            }
        }
    }

    /**
     * Whether nodes that lacked something could decide without those that had it: only the rest of
     * the run tells.
     */
    private static boolean wasDecidedLater(Run run) {
        return Stream.of(Promise.LEADER_COMPLETENESS, Promise.STATE_MACHINE_SAFETY)
                .anyMatch(rule -> Judgement.verdict(rule, run).status() == Status.INVALID);
    }

    private static SortedSet<String> keys(
            History history, Predicate<Operation> which, boolean reads) {
        return history.operations().stream()
                .filter(operation -> operation.isRead() == reads && which.test(operation))
                .map(operation -> operation.command().key())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Run run(Plan plan, boolean later) throws Exception {
        return Simulation.run(
                ScenarioLoader.load(new Source("s.yaml", plan.yaml(later)), Overrides.NONE)
                        .scenario()
                        .variants()
                        .get(0)
                        .setup(),
                plan.seed());
    }

    private record Plan(String protocol, int nodes, String settings, long seed) {
        /**
         * Of each copy that has a reader; where only all replicas together answer, one reads for
         * all.
         */
        List<String> readers() {
            String level = switch (protocol) {
                case "quorum" -> "all";
                case "zab" -> "session";
                case "raft" ->
                    "strong"; // a copy may show what was removed from its log after a broken rule
                case "primary-backup" -> "eventual";
                default -> "";
            };
            boolean together = List.of("quorum", "raft", "paxos", "pbft").contains(protocol);
            return IntStream.rangeClosed(1, together ? 1 : nodes)
                    .mapToObj(i -> "{ name: r" + i
                            + (together ? "" : ", routing: sticky, sees: n" + i)
                            + (level.isEmpty() ? "" : ", consistency: " + level) + " }")
                    .toList();
        }

        /** The same up to the end of the short run, where all faults of the long one end. */
        String yaml(boolean later) {
            RandomStream random = RandomStream.root(seed).child("plan");
            long endMillis = 3000L + random.nextInt(3000);
            List<String> steps = new ArrayList<>();
            for (int i = 1; i <= WRITES; i++) {
                long atMillis = 600L + random.nextInt(5000);
                String step = "  - { at: " + atMillis + "ms, client: c" + random.between(1, 2)
                        + ", write: { k" + i + ": 7 } }";
                if (atMillis < endMillis) {
                    steps.add(step);
                }
            }
            List<String> faults = new ArrayList<>();
            for (int i = 1 + random.nextInt(5); i > 0; i--) {
                long atMillis = 800L + random.nextInt(4500);
                long lastsMillis = 50L + random.nextInt(2500);
                String what = fault(random);
                if (atMillis < endMillis) {
                    long left = endMillis - atMillis;
                    faults.add("  - { at: " + atMillis + "ms, " + what
                            + (later || lastsMillis < left
                                    ? ", for: " + Math.min(lastsMillis, left) + "ms }"
                                    : " }"));
                }
            }
            String sync = random.pick(List.of("always", "300ms", "2s", "5s"));
            for (int i = 1; later && i <= WRITES; i++) {
                for (int reader = 1; reader <= readers().size(); reader++) {
                    steps.add("  - { at: " + (endMillis + 15_000 + 100L * i) + "ms, client: r"
                            + reader + ", read: k" + i + " }");
                }
            }
            return """
                name: s
                duration: %dms
                cluster: { protocol: %s, nodes: %d, settings: %s, disk: { sync: %s } }
                network: { latency: { lognormal: { median: 2ms, p99: 9ms } } }
                clients: [ { name: c1, timeout: 500ms }, { name: c2, timeout: 500ms }, %s ]
                script:
                %s
                faults:
                %s
                """.formatted(
                            endMillis + (later ? 25_000 : 0),
                            protocol,
                            nodes,
                            settings,
                            sync,
                            String.join(", ", readers()),
                            String.join("\n", steps),
                            faults.isEmpty() ? "  []" : String.join("\n", faults));
        }

        private String fault(RandomStream random) {
            String one = random.chance(0.5) ? "leader" : "n" + random.between(1, nodes);
            String some = random.chance(0.3) ? "all" : one;
            return switch (random.nextInt(4)) {
                case 0 -> "crash: " + some;
                case 1 -> nodes == 1 ? "crash: n1" : "partition: [[" + one + "], [others]]";
                default -> "power-cut: " + some;
            };
        }
    }
}
