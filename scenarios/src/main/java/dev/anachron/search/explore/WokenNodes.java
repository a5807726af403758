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
 * The nodes whose pauses end as the search begins. The run handles what has waited for them in one order, and the search must try
 * them all. So those steps of the run are left out.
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

    /** Takes the next event of the run; returns whether it is such a step, or follows from one. */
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

    /** The faults that keep their overdue timers from firing in a scenario, unless a step says so. */
    List<String> faults() {
        return woken.entrySet().stream()
                .map(node -> "{ at: " + Quantities.durationText(node.getValue()) + ", clock: { on: "
                        + node.getKey() + ", frozen: true } }")
                .toList();
    }
}
