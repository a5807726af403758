package dev.anachron.search.hunt;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Cue;
import dev.anachron.fault.Targets;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.spi.Request;

import java.util.ArrayList;
import java.util.List;

/**
 * Faults for each of several leaders in a row: a partition, or a handover to the next. So every
 * leader leaves work half done for the next, as in figure 8 of the Raft paper (Bano and others, "Twins", 2020).
 */
record LeaderChanges(Configuration configuration, RandomStream random) {

    private static final Trees TREES = FaultSampler.TREES;
    private static final Tree.Mapping ELECTION = TREES.map("event", Cue.ELECTION.text());

    private static final Tree.Mapping REQUEST =
            TREES.map(Cue.RECEIVED.text(), Request.class.getSimpleName());

    private static final int HANDOVERS = 8;

    static boolean arePossible(Configuration configuration, Vocabulary vocabulary) {
        return vocabulary.cues().contains(Cue.ELECTION)
                && configuration.kinds().contains(RandomFaultKind.PARTITION)
                && configuration.nodes().size() > 2
                && !configuration.calm().cluster().shards().divided();
    }

    Experiment experiment() {
        long timeoutNanos = configuration.scales().timeoutNanos();
        long atNanos =
                configuration.scales().moment(random.between(timeoutNanos / 2, 3 * timeoutNanos));
        boolean handsOver = configuration
                        .kinds()
                        .containsAll(List.of(RandomFaultKind.HOLD, RandomFaultKind.TRANSFER))
                && !configuration.calm().clients().isEmpty()
                && random.chance(0.4);
        return new Experiment(
                configuration,
                random.between(1, 999_999),
                handsOver ? handovers(atNanos) : partitions(atNanos),
                configuration.scales().moment(atNanos + 8 * timeoutNanos));
    }

    /** Each leader is cut off until the next is elected, and may keep a change of members to itself. */
    private List<RandomFault> partitions(long atNanos) {
        List<RandomFault> strikes = new ArrayList<>();
        long elections = random.between(2, 5);
        for (int nth = 0; nth <= elections; nth++) {
            Tree.Mapping when =
                    nth == 0 ? null : nth == 1 ? ELECTION : ELECTION.with(TREES.entry("nth", nth));
            if (when != null && random.chance(0.5)) {
                when = when.with(TREES.entry(
                        "after",
                        Times.length(
                                random.between(0, 10 * configuration.scales().latencyNanos()))));
            }
            String leader = when == null ? "leader" : Targets.IT;
            List<String> side = configuration.nodes().size() > 3 && random.chance(0.5)
                    ? List.of(leader, random.pick(configuration.nodes()))
                    : List.of(leader);
            long forNanos = Times.rounded(3 * configuration.scales().timeoutNanos());
            List<List<String>> sides = List.of(side, List.of(Targets.OTHERS));
            strikes.add(new RandomFault(
                    RandomFaultKind.PARTITION, atNanos, when, ELECTION, forNanos, sides));
            if (configuration.kinds().contains(RandomFaultKind.MEMBERSHIP) && random.chance(0.5)) {
                Tree change = TREES.map(
                        random.chance(0.8) ? "remove" : "add", random.pick(configuration.nodes()));
                strikes.add(new RandomFault(
                        RandomFaultKind.MEMBERSHIP, atNanos, when, null, SimTime.NEVER, change));
            }
        }
        return strikes;
    }

    /** Each leader hands over while it works on a request, and gets the other nodes' messages only later. */
    private List<RandomFault> handovers(long fromNanos) {
        List<RandomFault> strikes = new ArrayList<>();
        long timeoutNanos = configuration.scales().timeoutNanos();
        long atNanos = fromNanos;
        for (int i = 0; i < HANDOVERS; i++) {
            long forNanos = random.between(timeoutNanos / 4, timeoutNanos);
            Tree toLeader = TREES.map("from", "all", "to", "leader");
            String next = random.pick(configuration.nodes());
            strikes.add(new RandomFault(
                    RandomFaultKind.HOLD,
                    atNanos,
                    REQUEST,
                    null,
                    Times.rounded(forNanos),
                    toLeader));
            strikes.add(new RandomFault(
                    RandomFaultKind.TRANSFER, atNanos, REQUEST, null, SimTime.NEVER, next));
            atNanos = configuration.scales().moment(atNanos + forNanos + timeoutNanos / 2);
        }
        return strikes;
    }
}
