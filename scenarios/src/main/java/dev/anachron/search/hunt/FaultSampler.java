package dev.anachron.search.hunt;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Cue;
import dev.anachron.fault.Targets;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.Parties;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Draws the faults of experiments. An experiment has few {@link FaultPattern}s and repeats them,
 * since a mistake that needs the same coincidence twice hardly shows among faults of all kinds
 * (Groce and others, "Swarm Testing", ISSTA 2012).
 */
record FaultSampler(Configuration configuration, Vocabulary vocabulary, RandomStream random) {

    static final Trees TREES = new Trees(SourcePosition.option("the hunt"));

    private static final int COPYING_AT_MOST = 5;

    /** An experiment that has nothing in common with earlier ones. */
    Experiment fresh() {
        TimeScales scales = configuration.scales();
        long fromNanos = random.chance(0.5) ? 0 : random.between(0, 2 * scales.timeoutNanos());
        if (FaultsByRound.arePossible(this) && random.chance(0.4)) {
            return new FaultsByRound(this)
                    .experiment(
                            Experiment.drawSeed(random),
                            List.of(),
                            random.between(scales.timeoutNanos() / 2, 2 * scales.timeoutNanos()));
        }
        return drawn(
                Experiment.drawSeed(random),
                List.of(),
                fromNanos,
                Math.max(2 * scales.timeoutNanos(), scales.gapNanos() * random.between(5, 20)));
    }

    /**
     * An experiment that is the same as another one up to a moment, and has other faults from then
     * on.
     */
    Experiment continued(Experiment parent, long fromNanos) {
        List<RandomFault> before = parent.faults().stream()
                .filter(strike -> strike.atNanos() <= fromNanos && !strike.forGood())
                .toList();
        TimeScales scales = configuration.scales();
        long laterNanos = fromNanos + scales.latencyNanos();
        if (FaultsByRound.arePossible(this) && random.chance(0.2)) {
            return new FaultsByRound(this).experiment(parent.seed(), before, laterNanos);
        }
        return drawn(parent.seed(), before, laterNanos, scales.gapNanos() * random.between(2, 10));
    }

    /**
     * An experiment with the faults of another one up to a moment, and other chances. Triggers find
     * similar moments in it.
     */
    Experiment reseeded(Experiment parent, long untilNanos) {
        Experiment continued = continued(parent, untilNanos);
        return new Experiment(
                configuration,
                Experiment.drawSeed(random),
                continued.faults(),
                continued.endNanos());
    }

    private Experiment drawn(long seed, List<RandomFault> before, long fromNanos, long spanNanos) {
        List<RandomFault> faults = new ArrayList<>(before);
        long gaps = Math.max(1, spanNanos / configuration.scales().gapNanos());
        int patterns =
                configuration.kinds().isEmpty() ? 0 : random.pick(List.of(1, 2, 2, 3, 3, 4, 5));
        for (int i = 0; i < patterns; i++) {
            int times = (int) random.between(1, Math.max(2, Math.min(20, 3 * gaps / patterns)));
            faults.addAll(new FaultPattern(this).strikes(fromNanos, spanNanos, times));
        }
        limit(faults.subList(before.size(), faults.size()), RandomFaultKind.REPLAY);
        if (before.isEmpty()) {
            faults.addAll(0, background(fromNanos, spanNanos));
            faults.addAll(replays(fromNanos + spanNanos));
        }
        limit(faults, RandomFaultKind.DUPLICATE);
        limit(faults, RandomFaultKind.BYZANTINE);
        long endNanos = configuration.scales().moment(fromNanos + spanNanos);
        if (!configuration.finalReads() && random.chance(0.3)) {
            faults.addAll(permanentFaults(fromNanos + spanNanos / 2, endNanos));
        }
        return new Experiment(configuration, seed, faults, endNanos);
    }

    /**
     * Mild faults of all links that last as long as the others strike, so that they coincide with
     * each of them.
     */
    private List<RandomFault> background(long fromNanos, long spanNanos) {
        TimeScales scales = configuration.scales();
        long atNanos = scales.moment(fromNanos);
        List<RandomFault> strikes = new ArrayList<>();
        for (RandomFaultKind kind :
                List.of(RandomFaultKind.LOSS, RandomFaultKind.DUPLICATE, RandomFaultKind.REORDER)) {
            if (configuration.kinds().contains(kind) && random.chance(0.2)) {
                String share = random.pick(
                        kind == RandomFaultKind.DUPLICATE
                                ? List.of("30%", "80%")
                                : List.of("10%", "30%"));
                String by = switch (kind) {
                    case DUPLICATE -> Times.text(scales.latencyNanos());
                    case REORDER -> "0ms.." + Times.text(scales.scaleNanos(random));
                    default -> null;
                };
                strikes.add(new RandomFault(
                        kind,
                        atNanos,
                        Times.rounded(spanNanos),
                        TREES.map("share", share, "by", by)));
            }
        }
        return strikes;
    }

    /**
     * Replays old messages to a node at its election, candidacy or restart, when they resemble new
     * answers.
     */
    private List<RandomFault> replays(long endNanos) {
        List<Cue> beginnings = Stream.of(Cue.CANDIDACY, Cue.ELECTION, Cue.RESTART)
                .filter(vocabulary.cues()::contains)
                .toList();
        if (beginnings.isEmpty()
                || !configuration.kinds().contains(RandomFaultKind.REPLAY)
                || !random.chance(0.15)) {
            return List.of();
        }
        Cue cue = random.pick(beginnings);
        List<RandomFault> strikes = new ArrayList<>();
        for (String node : configuration.nodes()) {
            long nth = cue == Cue.RESTART ? 1 : random.between(2, 3);
            Tree until = TREES.map("event", cue.text(), "on", node, "nth", nth);
            strikes.add(new RandomFault(
                    RandomFaultKind.REPLAY,
                    0,
                    null,
                    until,
                    Times.rounded(endNanos),
                    TREES.map("to", node, "share", random.pick(List.of("50%", "100%")))));
        }
        return List.copyOf(strikes);
    }

    /**
     * Keeps the first few of a kind. Each fault that duplicates or replays messages also copies the
     * copies of the others.
     */
    static void limit(List<RandomFault> faults, RandomFaultKind kind) {
        List<RandomFault> surplus = faults.stream()
                .filter(strike -> strike.kind() == kind)
                .skip(COPYING_AT_MOST)
                .toList();
        surplus.forEach(strike -> faults.remove(faults.lastIndexOf(strike)));
    }

    /**
     * Faults that never end, on as many nodes as the cluster can spare (TigerBeetle, "Simulation
     * Testing For Liveness", 2023).
     */
    private List<RandomFault> permanentFaults(long fromNanos, long untilNanos) {
        List<RandomFaultKind> kinds = Stream.of(
                        RandomFaultKind.CRASH, RandomFaultKind.PAUSE, RandomFaultKind.PARTITION)
                .filter(configuration.kinds()::contains)
                .toList();
        int spare = kinds.isEmpty()
                ? 0
                : Math.max(0, ExpectedLiveness.spareNodes(configuration.calm()));
        List<String> victims = random.shuffled(Parties.names(
                        random.pick(configuration.calm().cluster().shards().all())
                                .nodes()))
                .subList(0, spare);
        boolean partial = ExpectedLiveness.of(configuration.calm()).despitePartialLinks();
        List<RandomFault> strikes = new ArrayList<>();
        for (String victim : victims) {
            long atNanos = configuration
                    .scales()
                    .moment(random.between(Math.min(fromNanos, untilNanos), untilNanos));
            RandomFaultKind faultKind =
                    partial && random.chance(0.6) && kinds.contains(RandomFaultKind.PARTITION)
                            ? RandomFaultKind.PARTITION
                            : random.pick(kinds);
            Object argument =
                    faultKind == RandomFaultKind.PARTITION ? isolation(victim, partial) : victim;
            strikes.add(new RandomFault(faultKind, atNanos, SimTime.NEVER, argument));
        }
        return strikes;
    }

    /**
     * The partition that isolates a node. It is cut off from the clients, too, or it could keep
     * them from reaching the other nodes.
     */
    private Object isolation(String victim, boolean partial) {
        List<String> rest = configuration.calm().clients().isEmpty()
                ? List.of(Targets.OTHERS)
                : List.of(Targets.OTHERS, Targets.CLIENTS);
        return switch (partial ? random.nextInt(3) : 0) {
            case 0 -> List.of(List.of(victim), rest);
            case 1 -> TREES.map("from", victim, "to", rest);
            default -> TREES.map("from", rest, "to", victim);
        };
    }
}
