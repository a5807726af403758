package dev.anachron.run.blame;

import dev.anachron.base.NodeId;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.PlannedFault;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The disturbances of a run: its faults, and the clocks that were wrong from the start. A set of
 * disturbances has their indexes, faults first.
 *
 * @param faults the numbers of faults in the set-up
 * @param clocks the nodes whose clocks were wrong
 */
record Disturbed(Setup setup, List<Integer> faults, List<NodeId> clocks) {

    /** All faults that struck, and all wrong clocks. */
    static Disturbed of(Judged judged) {
        Setup setup = judged.setup();
        List<Integer> struck = judged.run().faults().stream()
                .map(FaultReport::planned)
                .filter(fault -> fault < setup.faults().size())
                .distinct()
                .sorted()
                .toList();
        return new Disturbed(setup, struck, wrong(setup));
    }

    private static List<NodeId> wrong(Setup setup) {
        Cluster cluster = setup.cluster();
        return Stream.concat(
                        cluster.nodes().stream(),
                        setup.clients().stream().map(client -> client.settings().id()))
                .filter(node -> isWrong(cluster.clocks().getOrDefault(node, ClockError.NONE)))
                .toList();
    }

    private static boolean isWrong(ClockError error) {
        return error.offsetNanos() != 0 || error.driftPpb() != 0;
    }

    int size() {
        return faults.size() + clocks.size();
    }

    /** The set-up with these disturbances only. */
    Setup with(BitSet kept) {
        Setup fewer =
                setup.withOnly(fault -> faults.contains(fault) && kept.get(faults.indexOf(fault)));
        Cluster cluster = setup.cluster();
        Map<NodeId, ClockError> errors = new LinkedHashMap<>(cluster.clocks());
        for (int i = 0; i < clocks.size(); i++) {
            if (!kept.get(faults.size() + i)) {
                errors.computeIfPresent(
                        clocks.get(i),
                        (node, error) -> new ClockError(0, 0, error.uncertaintyNanos()));
            }
        }
        Setup rerun = fewer.with(
                new Cluster(
                        cluster.protocol(),
                        cluster.nodes(),
                        cluster.regions(),
                        cluster.shards(),
                        cluster.settings(),
                        errors,
                        cluster.work(),
                        cluster.versions()),
                setup.clients(),
                setup.grown());
        return lastingDelays(rerun) < lastingDelays(setup)
                ? DefaultTimeouts.refitted(rerun)
                : rerun;
    }

    private static long lastingDelays(Setup setup) {
        return setup.faults().stream().filter(PlannedFault::isLastingDelay).count();
    }
}
