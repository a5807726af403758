package dev.anachron.picture.view.messages;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The detail that each lane shows beside its values, such as "x=2 in log", "lock free" or
 * "committed". A lane has one detail at a time, which lasts until the next.
 */
final class LaneDetails {
    private final long fromNanos;
    private final Map<NodeId, NavigableMap<Long, List<Phrase>>> byLane = new LinkedHashMap<>();

    LaneDetails(Interval time) {
        this.fromNanos = time.fromNanos();
    }

    /**
     * Sets a lane's detail; an empty phrase removes it. A change before the diagram counts from its
     * beginning.
     */
    void put(NodeId lane, long nanos, Phrase detail) {
        of(lane).put(
                        Math.max(fromNanos, nanos),
                        detail.form(0).isEmpty() ? List.of() : List.of(detail));
    }

    /** The detail of a lane at a moment; empty if it has none. */
    List<Phrase> at(NodeId lane, long nanos) {
        Map.Entry<Long, List<Phrase>> latest = of(lane).floorEntry(nanos);
        return latest == null ? List.of() : latest.getValue();
    }

    /** The moments at which the detail of a lane was set. */
    Set<Long> changes(NodeId lane) {
        return of(lane).keySet();
    }

    private NavigableMap<Long, List<Phrase>> of(NodeId lane) {
        return byLane.computeIfAbsent(lane, _ -> new TreeMap<>());
    }
}
