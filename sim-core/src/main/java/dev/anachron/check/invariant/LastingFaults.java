package dev.anachron.check.invariant;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tells {@link Termination} whether faults that lasted to the end of the run excuse a missing
 * decision. No protocol can decide across a cut link.
 */
final class LastingFaults {

    private final List<NodeId> nodes;
    private final boolean partitioned;
    private final Set<NodeId> paused = new TreeSet<>();
    private final Set<NodeId> disturbed = new TreeSet<>();

    /**
     * The links on which nothing arrived any more, each with the first message that a fault
     * dropped.
     */
    private final Map<List<NodeId>, Long> cutLinks = new LinkedHashMap<>();

    LastingFaults(Dossier part, long lastFaultNanos) {
        Trace trace = part.trace();
        nodes = part.shard().nodes();
        boolean drops = false;
        boolean partition = false;
        for (Span<FaultChanged> span : part.timeline().faults()) {
            FaultDescription fault = span.began().description();
            if (span.toNanos() >= trace.endNanos()
                    && trace.aftermath().hadEffect(span.began().fault())) {
                partition |= fault.type() == FaultType.PARTITION;
                switch (fault.type().effect()) {
                    case DROPS -> drops = true;
                    case DELAYS, HOLDS -> disturbed.addAll(fault.parties());
                    case PAUSES -> {
                        // The processes of a garbage collection run between its pauses.
                        if (fault.type().course() != FaultType.Course.CONTINUOUS) {
                            paused.addAll(fault.parties());
                        }
                    }
                    case THROTTLES, CRASHES, CUTS_POWER, IMPAIRS_DISKS, STEERS, OTHER -> {}
                }
            }
        }
        partitioned = partition;
        if (drops) {
            findCuts(trace, lastFaultNanos);
        }
    }

    private void findCuts(Trace trace, long lastFaultNanos) {
        Set<List<NodeId>> working = new LinkedHashSet<>();
        for (TraceEvent event : trace.events()) {
            if (event instanceof Dropped lost
                    && lost.atNanos() >= lastFaultNanos
                    && lost.disturbance().effect() == Disturbance.Effect.LOST
                    && lost.disturbance().fault() != TraceEvent.NO_FAULT) {
                List<NodeId> link = List.of(lost.from(), lost.to());
                cutLinks.putIfAbsent(link, lost.id());
                if (nodes.containsAll(link)) {
                    disturbed.addAll(link);
                }
            } else if (event instanceof Delivered arrived) {
                // An earlier message may have been under way when the fault struck.
                List<NodeId> link = List.of(arrived.from(), arrived.to());
                if (arrived.id() > cutLinks.getOrDefault(link, Long.MAX_VALUE)) {
                    working.add(link);
                }
            }
        }
        cutLinks.keySet().removeAll(working);
    }

    /** Whether the lasting faults may have kept a decision from this node. */
    boolean mayKeepFrom(NodeId node) {
        return disturbed.contains(node) || paused.stream().anyMatch(nodes::contains);
    }

    /**
     * Whether the lasting faults paused this client or a node, or cut a link between nodes. A
     * client's link counts only in a partition.
     */
    boolean mayBlock(NodeId client) {
        Predicate<NodeId> needed =
                party -> nodes.contains(party) || party.owner().equals(client.owner());
        return paused.stream().anyMatch(needed)
                || cutLinks.keySet().stream()
                        .anyMatch(link ->
                                link.stream().allMatch(partitioned ? needed : nodes::contains));
    }
}
