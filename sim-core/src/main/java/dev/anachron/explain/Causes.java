package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The faults and wrong clocks without which a violation does not happen, as far as other runs have shown it.
 *
 * @param ways each is enough by itself; empty if they are not known
 * @param complete whether there is no other way
 * @param effective whether a strike had any effect
 * @param planned the number in the scenario of the fault that struck
 */
public record Causes(
        List<Way> ways,
        boolean complete,
        Predicate<FaultChanged> effective,
        ToIntFunction<FaultChanged> planned) {
    /** No other run was made. */
    public static final Causes UNKNOWN =
            new Causes(List.of(), false, strike -> true, FaultChanged::fault);

    /**
     * A smallest set of disturbances that is enough.
     *
     * @param faults by their numbers in the scenario, from 0
     * @param clocks the nodes whose clocks were wrong from the start
     */
    public record Way(List<Integer> faults, List<NodeId> clocks) {}

    public boolean known() {
        return !ways.isEmpty();
    }

    /** Whether a strike belongs to a way; if those are not known, whether it may. */
    public boolean needs(FaultChanged strike) {
        return known() ? ways.stream().anyMatch(way -> has(way, strike)) : effective.test(strike);
    }

    public boolean has(Way way, FaultChanged strike) {
        return way.faults().contains(planned.applyAsInt(strike));
    }
}
