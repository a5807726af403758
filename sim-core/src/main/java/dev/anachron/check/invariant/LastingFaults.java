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

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What the faults that never ended did after the last change of a fault. No protocol can decide across a cut link. */
final class LastingFaults {
    private static final Set<FaultType> HOLDING_BACK =
            EnumSet.of(FaultType.HOLD, FaultType.JAM, FaultType.DELAY);

    private final List<NodeId> nodes;
    private final boolean partitioned;
    private final Set<NodeId> paused = new TreeSet<>();
    private final Set<NodeId> disturbed = new TreeSet<>();

    /** The links on which nothing arrived any more, each with the first message that a fault dropped. */
    private final Map<List<NodeId>, Long> cut = new LinkedHashMap<>();

    LastingFaults(Dossier part, long calmNanos) {
        Trace trace = part.trace();
        nodes = part.shard().nodes();
        boolean drops = false;
        boolean partition = false;
        for (Span<FaultChanged> span : part.timeline().faults()) {
            FaultDescription fault = span.began().description();
            if (span.toNanos() >= trace.endNanos()
                    && trace.aftermath().hadEffect(span.began().fault())) {
                partition |= fault.type() == FaultType.PARTITION;
                drops |= partition || fault.type() == FaultType.LOSS;
                if (fault.type() == FaultType.PAUSE) {
                    paused.addAll(fault.parties());
                } else if (HOLDING_BACK.contains(fault.type())) {
                    disturbed.addAll(fault.parties());
                }
            }
        }
        partitioned = partition;
        if (drops) {
            findCuts(trace, calmNanos);
        }
    }

    private void findCuts(Trace trace, long calmNanos) {
        Set<List<NodeId>> working = new LinkedHashSet<>();
        for (TraceEvent event : trace.events()) {
            if (event instanceof Dropped lost
                    && lost.atNanos() >= calmNanos
                    && lost.disturbance().effect() == Disturbance.Effect.LOST
                    && lost.disturbance().fault() != TraceEvent.NO_FAULT) {
                List<NodeId> link = List.of(lost.from(), lost.to());
                cut.putIfAbsent(link, lost.id());
                if (nodes.containsAll(link)) {
                    disturbed.addAll(link);
                }
            } else if (event instanceof Delivered arrived) {
                // An earlier message may have been under way when the fault struck.
                List<NodeId> link = List.of(arrived.from(), arrived.to());
                if (arrived.id() > cut.getOrDefault(link, Long.MAX_VALUE)) {
                    working.add(link);
                }
            }
        }
        cut.keySet().removeAll(working);
    }

    /** Whether the lasting faults may have kept a decision from this node. */
    boolean mayKeepFrom(NodeId node) {
        return disturbed.contains(node) || paused.stream().anyMatch(nodes::contains);
    }

    /** Whether the lasting faults stopped or separated any of the nodes and this client. Others must relay a request that one node never gets. */
    boolean mayBlock(NodeId client) {
        Predicate<NodeId> needed =
                party -> nodes.contains(party) || party.owner().equals(client.owner());
        return paused.stream().anyMatch(needed)
                || cut.keySet().stream()
                        .anyMatch(link ->
                                link.stream().allMatch(partitioned ? needed : nodes::contains));
    }
}
