package dev.anachron.search.hunt;

import dev.anachron.base.RandomStream;
import dev.anachron.fault.byzantine.Byzantine;
import dev.anachron.fault.disk.PowerCut;
import dev.anachron.network.Topology;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.FailureMode;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the failures to which a set-up exposes its protocol: their kinds, the lying nodes and the
 * slowest messages.
 */
final class SetupFailures {
    private static final int SAMPLES = 200;

    private SetupFailures() {}

    /** The failures that a set-up causes, by its faults or all the time. */
    static Set<FailureMode> modes(Setup setup) {
        Cluster cluster = setup.cluster();
        Set<FailureMode> modes = EnumSet.noneOf(FailureMode.class);
        for (PlannedFault planned : setup.faults()) {
            modes.addAll(planned.fault().failureModes());
            if ((planned.fault() instanceof PowerCut && cluster.work().flushEveryNanos() > 0)
                    || (modes.contains(FailureMode.CRASH) && cluster.work().crashLosesWrites())) {
                modes.add(FailureMode.STORAGE_LOSS);
            }
        }
        if (setup.network().loss() > 0
                || !setup.network().single().isEmpty()
                || cluster.work().queue() > 0) {
            modes.add(FailureMode.LOSS);
        }
        if (cluster.clocks().values().stream()
                .anyMatch(clock -> clock.driftPpb() != 0
                        || Math.abs(clock.offsetNanos()) > clock.uncertaintyNanos())) {
            modes.add(FailureMode.WRONG_CLOCKS);
        }
        return modes;
    }

    /**
     * The number of lying nodes. A hunt names each of them, so the targets of its faults can be
     * counted.
     */
    static long traitors(Setup setup) {
        return setup.faults().stream()
                .flatMap(planned -> planned.fault() instanceof Byzantine traitor
                        ? traitor.targets().stream()
                        : Stream.empty())
                .distinct()
                .count();
    }

    /** The longest of many samples of each latency of the network. */
    static long longestLatencyNanos(Setup setup) {
        Topology topology = setup.network().topology();
        RandomStream random = RandomStream.root(1);
        return Stream.of(
                        List.of(topology.standard()),
                        topology.links().values(),
                        topology.types().values())
                .flatMap(Collection::stream)
                .flatMapToLong(latency ->
                        LongStream.generate(() -> latency.sampleNanos(random)).limit(SAMPLES))
                .reduce(0, Math::max);
    }
}
