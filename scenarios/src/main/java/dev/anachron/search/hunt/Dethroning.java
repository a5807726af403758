package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws an experiment in which a leader is replaced without hearing of it, keeps one client, and
 * later gets its held answers. Random faults rarely coincide like this.
 */
final class Dethroning {

    private Dethroning() {}

    static boolean isPossible(FaultSampler sampler) {
        return FaultsByRound.arePossible(sampler)
                && sampler.configuration().kinds().contains(RandomFaultKind.HOLD)
                && sampler.configuration().calm().clients().size() > 1;
    }

    static Experiment draw(Configuration configuration, RandomStream random) {
        TimeScales scales = configuration.scales();
        long timeout = scales.timeoutNanos();
        long atNanos = scales.moment(random.between(timeout, 2 * timeout));
        long forNanos = Times.rounded(random.between(timeout / 2, 5 * timeout / 4));
        long laterNanos = scales.moment(
                atNanos + random.between(0, Math.min(forNanos / 3, 2 * scales.gapNanos())));
        List<NodeId> clients = random.shuffled(configuration.calm().clients().stream()
                .map(client -> client.settings().id())
                .toList());
        List<RandomFault> faults = new ArrayList<>(List.of(
                // A leader hands over only to a follower that has confirmed all its writes.
                new RandomFault(
                        RandomFaultKind.PARTITION,
                        Math.max(0, atNanos - 5 * scales.latencyNanos()),
                        forNanos,
                        TREES.map("from", clients.subList(1, clients.size()), "to", "leader")),
                new RandomFault(
                        RandomFaultKind.HOLD,
                        atNanos,
                        forNanos,
                        TREES.map("from", "followers", "to", "leader")),
                new RandomFault(
                        RandomFaultKind.PARTITION,
                        atNanos,
                        forNanos,
                        TREES.map("from", clients.getFirst(), "to", "followers")),
                new RandomFault(
                        RandomFaultKind.PARTITION,
                        laterNanos + scales.latencyNanos(),
                        forNanos,
                        TREES.map("from", "leader", "to", "followers"))));
        RandomFaultKind succession = random.pick(List.of(
                RandomFaultKind.TRANSFER, RandomFaultKind.TRANSFER, RandomFaultKind.TIMEOUT));
        if (configuration.kinds().contains(succession)) {
            faults.add(new RandomFault(
                    succession, laterNanos, SimTime.NEVER, random.pick(configuration.nodes())));
        }
        return new Experiment(
                configuration,
                Experiment.drawSeed(random),
                faults,
                laterNanos + forNanos + timeout);
    }
}
