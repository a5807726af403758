package dev.anachron.run.hunt;

import dev.anachron.base.RandomStream;
import dev.anachron.fault.Cue;
import dev.anachron.fault.Targets;
import dev.anachron.load.Draft;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Faults for each of several leaders in a row: each gets a partition of its own, and perhaps an operator's instruction. So every
 * leader leaves work half done for the next, as in figure 8 of the Raft paper (Bano and others, "Twins", 2020).
 */
record LeaderChanges(Stage stage, RandomStream random) {

    private static final Trees TREES = FaultSampler.TREES;
    private static final Tree.Mapping ELECTION = TREES.map("event", Cue.ELECTION.text());

    static boolean arePossible(Stage stage, Vocabulary vocabulary) {
        return vocabulary.cues().contains(Cue.ELECTION)
                && stage.disruptions().contains(Disruption.PARTITION)
                && stage.nodes().size() > 2
                && !stage.calm().cluster().shards().divided();
    }

    List<Experiment.Strike> strikes(long fromNanos) {
        TimeScales scales = stage.scales();
        long atNanos = Times.moment(
                fromNanos + random.between(scales.timeoutNanos() / 2, 2 * scales.timeoutNanos()),
                scales.latencyNanos());
        List<Experiment.Strike> strikes = new ArrayList<>(against("leader", atNanos, null));
        long leaders = random.between(2, 5);
        for (int nth = 1; nth <= leaders; nth++) {
            Tree.Mapping when = nth == 1 ? ELECTION : ELECTION.with(TREES.entry("nth", nth));
            if (random.chance(0.5)) {
                when = when.with(TREES.entry(
                        "after", Times.length(random.between(0, 10 * scales.latencyNanos()))));
            }
            strikes.addAll(against(Targets.IT, atNanos, when));
        }
        return strikes;
    }

    private List<Experiment.Strike> against(String leader, long atNanos, @Nullable Tree when) {
        Tree.Mapping start = TREES.map("at", Draft.duration(atNanos), "when", when);
        long timeoutNanos = stage.scales().timeoutNanos();
        List<Experiment.Strike> strikes = new ArrayList<>();
        if (stage.disruptions().contains(Disruption.HOLD) && random.chance(0.25)) {
            // The leader is heard, and learns of its successor only later.
            Tree.Mapping hold = start.with(TREES.entry(
                    "for", Times.length(random.between(timeoutNanos / 4, 2 * timeoutNanos))));
            strikes.add(
                    strike(atNanos, hold, Disruption.HOLD, TREES.map("from", "all", "to", leader)));
        } else {
            List<String> side = stage.nodes().size() > 3 && random.chance(0.5)
                    ? List.of(leader, random.pick(stage.nodes()))
                    : List.of(leader);
            Tree.Mapping cut = start.with(TREES.entry("until", ELECTION))
                    .with(TREES.entry("for", Times.length(3 * timeoutNanos)));
            strikes.add(strike(
                    atNanos, cut, Disruption.PARTITION, List.of(side, List.of(Targets.OTHERS))));
        }
        List<Disruption> instructions = Stream.of(
                        Disruption.MEMBERSHIP, Disruption.MEMBERSHIP, Disruption.TRANSFER)
                .filter(stage.disruptions()::contains)
                .toList();
        if (!instructions.isEmpty() && random.chance(0.6)) {
            Disruption kind = random.pick(instructions);
            String node = random.pick(stage.nodes());
            strikes.add(strike(
                    atNanos,
                    start,
                    kind,
                    kind == Disruption.TRANSFER
                            ? node
                            : TREES.map(random.chance(0.8) ? "remove" : "add", node)));
        }
        return strikes;
    }

    private static Experiment.Strike strike(
            long atNanos, Tree.Mapping times, Disruption kind, Object argument) {
        return new Experiment.Strike(
                atNanos, kind, false, times.with(TREES.entry(kind.text(), argument)));
    }
}
