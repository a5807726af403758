package dev.anachron.load.systems;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.clock.ClockFault;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.PlannedFault;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * Computes how far a node's clock can be from half of the other clocks, so that a system's profile
 * can refuse scenarios with too wrong clocks.
 */
final class ClockSpread {
    private ClockSpread() {}

    /**
     * The spread at this instant, caused by {@code clocks} and these faults, as a multiple of the
     * smallest uncertainty that a clock claims.
     */
    static double at(long nanos, List<PlannedFault> faults, Setup setup) {
        List<NodeId> nodes = setup.cluster().nodes();
        double[] errors = new double[nodes.size()];
        long claimedNanos = Long.MAX_VALUE;
        for (int i = 0; i < errors.length; i++) {
            ClockError clock = setup.cluster().clocks().getOrDefault(nodes.get(i), ClockError.NONE);
            errors[i] = clock.offsetNanos() + (double) clock.driftPpb() * nanos / SimTime.SECOND;
            claimedNanos = Math.min(claimedNanos, Math.max(1, clock.uncertaintyNanos()));
        }
        var clients = new TreeSet<>(List.of("clients"));
        setup.clients().forEach(client -> clients.add(client.settings().id().name()));
        double unplacedNanos = 0; // The node of a target such as 'leader' is not known yet.
        for (PlannedFault planned : faults) {
            if (planned.fault() instanceof ClockFault fault
                    && !clients.containsAll(fault.targets())) {
                double error = error(planned, nanos);
                List<NodeId> named = Uses.named(fault.targets(), setup);
                named.forEach(node -> errors[nodes.indexOf(node)] += error);
                unplacedNanos += named.isEmpty() ? Math.abs(error) : 0;
            }
        }
        // The first and the last clock are the furthest from half of the others.
        Arrays.sort(errors);
        int last = errors.length - 1;
        int half = Math.min(last, (errors.length + 1) / 2);
        double apartNanos = Math.max(errors[half] - errors[0], errors[last] - errors[last - half]);
        return last == 0 ? 0 : (apartNanos + unplacedNanos) / claimedNanos;
    }

    /**
     * The error that a fault adds at this instant. One with a trigger may begin at any later time.
     */
    static double error(PlannedFault planned, long nanos) {
        long sinceNanos = nanos - planned.atNanos();
        if (!(planned.fault() instanceof ClockFault fault) || sinceNanos < 0) {
            return 0;
        }
        boolean resets = fault.back().equals(ClockFault.Back.STEP);
        if (resets && planned.when() == null && sinceNanos > planned.forNanos()) {
            return 0;
        }
        long lastedNanos = Math.min(sinceNanos, planned.forNanos());
        lastedNanos = resets ? Math.min(lastedNanos, planned.everyNanos()) : lastedNanos;
        long strikes = 1 + (lastedNanos - 1) / planned.everyNanos();
        return switch (fault.trouble()) {
            case ClockFault.Jump jump -> (double) jump.nanos() * strikes;
            case ClockFault.Strobe strobe -> strobe.nanos();
            case ClockFault.Drift drift -> drift.share() * lastedNanos;
            case ClockFault.Frozen _ -> -lastedNanos;
            case ClockFault.Correction _ -> 0;
        };
    }
}
