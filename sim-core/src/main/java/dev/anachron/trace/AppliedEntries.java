package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows how far the running nodes of one log have applied it. */
public final class AppliedEntries {
    /** By the number of an entry, when the first node applied it. */
    private final NavigableMap<Long, Long> firstNanos = new TreeMap<>();

    private final SortedMap<NodeId, Long> applied = new TreeMap<>();

    /** A node that lacks an entry which another one has applied. */
    public record Behind(NodeId node, long entry, long sinceNanos) {}

    public void noted(long atNanos, NodeId node, Fact fact) {
        switch (fact) {
            case Fact.Apply apply -> {
                applied.put(node, apply.entry().position());
                firstNanos.putIfAbsent(apply.entry().position(), atNanos);
            }
            case Fact.Snapshot snapshot ->
                applied.merge(node, snapshot.last().position(), Math::max);
            case Fact.Role _ -> applied.putIfAbsent(node, 0L);
            default -> {}
        }
    }

    public void processChanged(NodeId node, Change change) {
        if (change == Change.CRASHED) {
            applied.remove(node);
        }
    }

    /** When the first node applied this entry; 0 if none has. */
    public long firstNanos(long entry) {
        return firstNanos.getOrDefault(entry, 0L);
    }

    public boolean isEmpty() {
        return firstNanos.isEmpty();
    }

    /** The node that has been behind for the longest time; null if none is. */
    public @Nullable Behind behind() {
        Behind longest = null;
        for (Map.Entry<NodeId, Long> node : applied.entrySet()) {
            Map.Entry<Long, Long> next = firstNanos.higherEntry(node.getValue());
            if (next != null && (longest == null || next.getValue() < longest.sinceNanos())) {
                longest = new Behind(node.getKey(), next.getKey(), next.getValue());
            }
        }
        return longest;
    }
}
