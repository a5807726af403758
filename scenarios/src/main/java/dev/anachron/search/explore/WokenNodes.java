package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles nodes whose pause ends just as the state search begins. The simulated run delivers their
 * waiting inputs in one order, but the search must try all orders, so this class marks those events
 * of the run to be skipped.
 */
final class WokenNodes {
    private final List<NodeId> nodes;
    private final long searchNanos;
    private final Map<NodeId, Long> pausedNanos = new HashMap<>();

    /** When the pause of each woken node began. */
    private final SortedMap<NodeId, Long> woken = new TreeMap<>();

    private final Set<Integer> skippedInputs = new HashSet<>();
    private final Set<Long> skippedMessages = new HashSet<>();

    WokenNodes(List<NodeId> nodes, long searchNanos) {
        this.nodes = nodes;
        this.searchNanos = searchNanos;
    }

    /**
     * Takes the next event of the run; returns whether it is an input of a woken node, or follows
     * from one.
     */
    boolean skips(TraceEvent event) {
        return switch (event) {
            case ProcessChanged changed
            when nodes.contains(changed.node()) -> {
                if (changed.change() == Change.PAUSED) {
                    pausedNanos.put(changed.node(), changed.atNanos());
                } else if (changed.change() == Change.RESUMED && changed.atNanos() == searchNanos) {
                    woken.put(changed.node(), pausedNanos.getOrDefault(changed.node(), 0L));
                }
                yield false;
            }
            case TraceEvent.Input input
            when woken.containsKey(input.process())
                    || (input instanceof Delivered message
                            && skippedMessages.contains(message.id())) -> {
                if (input instanceof Delivered got && got.from().equals(got.to())) {
                    throw new UnexplorableException("an operator's instruction still waits for "
                            + got.to() + ", which is paused; expected an --after beyond the pause");
                }
                skippedInputs.add(input.number());
                yield true;
            }
            case Sent sent
            when skippedInputs.contains(sent.cause()) -> {
                skippedMessages.add(sent.id());
                yield true;
            }
            case Dropped lost -> skippedMessages.contains(lost.id());
            default -> false;
        };
    }

    /**
     * Faults that freeze the woken nodes' clocks in a counterexample's scenario, so that overdue
     * timers fire only if a step says so.
     */
    List<String> faults() {
        return woken.entrySet().stream()
                .map(node -> "{ at: " + Quantities.durationText(node.getValue()) + ", clock: { on: "
                        + node.getKey() + ", frozen: true } }")
                .toList();
    }
}
