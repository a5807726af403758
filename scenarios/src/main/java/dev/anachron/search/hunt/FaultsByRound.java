package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Cue;
import dev.anachron.fault.Targets;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.yaml.Tree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a hunt's faults round by round. A round begins when a node, its owner, stands for election
 * or wins one. The faults decide whom the owner reaches, who succeeds it, and in which later round
 * its messages arrive. So each round leaves work half done for the next (Drăgoi and others,
 * "Testing consensus implementations using communication closure", OOPSLA 2020).
 */
final class FaultsByRound {
    private static final List<Cue> BEGINNINGS =
            List.of(Cue.ELECTION, Cue.ELECTION, Cue.ELECTION, Cue.CANDIDACY);

    private final Configuration configuration;
    private final TimeScales scales;
    private final RandomStream random;
    private final List<String> types;
    private final Cue beginning;

    /**
     * Whether rounds leave clients the time to find each leader, so that requests wait at an old
     * one.
     */
    private final boolean isSlow;

    /**
     * The faults that end a round, those that begin the next one, and others. An experiment uses
     * only some of each.
     */
    private final List<RandomFaultKind> endings;

    private final List<RandomFaultKind> successions;
    private final List<RandomFaultKind> extras;
    private final List<Action> actions = new ArrayList<>();

    /**
     * The nodes in a random order. The first two take turns, so that a node meets the messages of
     * its own earlier round.
     */
    private final List<String> rivals;

    private final List<RandomFault> faults = new ArrayList<>();
    private long atNanos;
    private int lastRound;

    static boolean arePossible(FaultSampler sampler) {
        Configuration configuration = sampler.configuration();
        return !Collections.disjoint(sampler.vocabulary().cues(), BEGINNINGS)
                && configuration.kinds().contains(RandomFaultKind.PARTITION)
                && configuration.nodes().size() > 2
                && !configuration.calm().cluster().shards().divided();
    }

    FaultsByRound(FaultSampler sampler) {
        this.configuration = sampler.configuration();
        this.scales = configuration.scales();
        this.random = sampler.random();
        this.types = sampler.vocabulary().types();
        this.beginning = random.pick(BEGINNINGS.stream()
                .filter(sampler.vocabulary().cues()::contains)
                .toList());
        this.rivals = random.shuffled(configuration.nodes());
        this.isSlow = random.chance(0.35);
        this.endings = isSlow
                ? subset(0.6, RandomFaultKind.HOLD, RandomFaultKind.DELAY)
                : subset(0.3, RandomFaultKind.HOLD, RandomFaultKind.DELAY, RandomFaultKind.CRASH);
        if (endings.isEmpty() || (!isSlow && random.chance(0.5))) {
            endings.add(RandomFaultKind.PARTITION);
        }
        this.successions = subset(isSlow ? 0.3 : 0.6, RandomFaultKind.TIMEOUT);
        successions.addAll(subset(isSlow ? 0.7 : 0.15, RandomFaultKind.TRANSFER));
        this.extras =
                subset(isSlow ? 0.2 : 0.55, RandomFaultKind.REPLAY, RandomFaultKind.MEMBERSHIP);
        while (actions.size() < 2 && random.chance(0.35)) {
            actions.add(new Action(sampler, true, null));
        }
    }

    private List<RandomFaultKind> subset(double chance, RandomFaultKind... kinds) {
        return Stream.of(kinds)
                .filter(kind -> configuration.kinds().contains(kind) && random.chance(chance))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** An experiment with some rounds after these faults. Round 0 is the one that is under way. */
    Experiment experiment(long seed, List<RandomFault> before, long fromNanos) {
        atNanos = scales.moment(fromNanos);
        faults.addAll(before);
        lastRound = (int) random.between(2, successions.isEmpty() || isSlow ? 4 : 7);
        for (int round = 0; round <= lastRound; round++) {
            draw(round);
        }
        FaultSampler.limit(faults, RandomFaultKind.DUPLICATE);
        FaultSampler.limit(faults, RandomFaultKind.BYZANTINE);
        return new Experiment(
                configuration, seed, faults, scales.moment(atNanos + 8 * scales.timeoutNanos()));
    }

    private void draw(int round) {
        String owner =
                round > 0 ? Targets.IT : beginning == Cue.ELECTION ? "leader" : rivals.get(1);
        long endNanos = round == 0 ? 0 : isSlow ? slowNanos() + slowNanos() : delayNanos();
        if (round < lastRound - 1
                && extras.contains(RandomFaultKind.REPLAY)
                && random.chance(0.7)) {
            Tree messages = TREES.map(
                    "type",
                    random.chance(0.3) && !types.isEmpty() ? random.pick(types) : null,
                    random.pick(List.of("from", "to", "to")),
                    owner);
            if (round > 0 && random.chance(0.7)) {
                Tree again = event(1, random.chance(0.5) ? 0 : delayNanos())
                        .with(TREES.entry("on", owner));
                faults.add(new RandomFault(
                        RandomFaultKind.REPLAY,
                        atNanos,
                        event(round, 0),
                        again,
                        Times.rounded(
                                (successions.isEmpty() || isSlow ? 4 : 2) * scales.timeoutNanos()),
                        messages));
            } else {
                addFault(RandomFaultKind.REPLAY, round, 0, (int) random.between(1, 3), messages);
            }
        }
        endRound(round, endNanos, owner);
        if (extras.contains(RandomFaultKind.MEMBERSHIP) && random.chance(0.6)) {
            Tree change = TREES.map(random.chance(0.8) ? "remove" : "add", random.pick(rivals));
            addFault(RandomFaultKind.MEMBERSHIP, round, endNanos, 0, change);
        }
        if (!successions.isEmpty()) {
            RandomFaultKind kind = random.pick(successions);
            String next = random.chance(0.7) ? rivals.get(round % 2) : random.pick(rivals);
            long laterNanos = kind == RandomFaultKind.TRANSFER ? 0 : delayNanos();
            addFault(kind, round, endNanos + laterNanos, 0, next);
        }
        for (Action action : actions) {
            if (round > 0 && random.chance(0.5)) {
                faults.addAll(action.strikes(
                        atNanos, event(round, 0), delayNanos(), random.shuffled(rivals)));
            }
        }
    }

    /** Separates the owner of a round, and perhaps a minority with it, from the others. */
    private void endRound(int round, long afterNanos, String owner) {
        RandomFaultKind kind = random.pick(endings);
        List<String> others = random.shuffled(rivals);
        switch (kind) {
            case HOLD -> {
                Object peers =
                        isSlow || random.chance(0.5) ? "all" : others.subList(1, others.size());
                int rounds = isSlow ? 1 : random.pick(List.of(1, 1, 2, 2, 3));
                addFault(kind, round, afterNanos, rounds, TREES.map("from", peers, "to", owner));
                if (random.chance(0.6)) {
                    Tree outgoing = TREES.map("from", owner, "to", peers);
                    addFault(kind, round, afterNanos + delayNanos(), rounds, outgoing);
                }
            }
            case CRASH -> addFault(kind, round, afterNanos, 1, owner);
            case DELAY -> {
                // A cut does not stop the messages that are on their way.
                String by = Times.text(random.between(0, 2 * scales.timeoutNanos()));
                addFault(
                        kind,
                        round,
                        afterNanos,
                        1,
                        TREES.map("from", "all", "to", owner, "by", by));
                cut(round, afterNanos + delayNanos(), List.of(owner));
            }
            default -> {
                boolean accompanied = others.size() > 3 && random.chance(0.6);
                List<String> side = accompanied
                        ? List.of(owner, random.pick(rivals.subList(2, rivals.size())))
                        : List.of(owner);
                cut(round, afterNanos, side);
            }
        }
    }

    /** A node that is cut off with the owner may stay cut off in later rounds. */
    private void cut(int round, long afterNanos, List<String> side) {
        List<String> rest = List.of(Targets.OTHERS);
        addFault(RandomFaultKind.PARTITION, round, afterNanos, 1, List.of(side, rest));
        if (side.size() > 1 && random.chance(0.5)) {
            int rounds = (int) random.between(1, 2);
            addFault(
                    RandomFaultKind.PARTITION,
                    round + 1,
                    0,
                    rounds,
                    List.of(side.subList(1, 2), rest));
        }
    }

    private long slowNanos() {
        return random.between(scales.timeoutNanos() / 4, scales.timeoutNanos());
    }

    /** Nothing, a part of a round trip, a few of them, or time for some operations. */
    private long delayNanos() {
        return random.between(
                0,
                random.pick(List.of(
                        0L,
                        3 * scales.latencyNanos(),
                        10 * scales.latencyNanos(),
                        2 * scales.gapNanos())));
    }

    /** Adds a fault that lasts for this many rounds; 0 for one that does not last. */
    private void addFault(
            RandomFaultKind kind, int round, long afterNanos, int atMost, Object argument) {
        // The run would idle while a fault waits for a round that never comes.
        int rounds = Math.min(atMost, Math.max(1, lastRound + 1 - round));
        boolean overlaps = random.chance(kind == RandomFaultKind.CRASH ? 0 : 0.4);
        faults.add(new RandomFault(
                kind,
                round == 0 ? scales.moment(atNanos + afterNanos) : atNanos,
                round == 0 ? null : event(round, afterNanos),
                rounds == 0
                        ? null
                        : event(rounds, isSlow ? slowNanos() : overlaps ? delayNanos() : 0),
                rounds == 0 ? SimTime.NEVER : Times.rounded((rounds + 1) * scales.timeoutNanos()),
                argument));
    }

    private Tree.Mapping event(int nth, long afterNanos) {
        return TREES.map(
                "event",
                beginning.text(),
                "nth",
                nth > 1 ? nth : null,
                "after",
                afterNanos > 0 ? Times.text(afterNanos) : null);
    }
}
