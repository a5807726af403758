package dev.anachron.engine.recording;

import dev.anachron.base.NodeId;
import dev.anachron.trace.Storm;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts samples of a burst of messages or timers by node and type, so that it can name the
 * commonest ones if the burst becomes a {@link Storm}.
 */
final class Burst {
    private final Storm.Kind kind;
    private final LeakyBucket bucket;
    private final long fromNanos;
    /** The events that catching up with earlier requests may take. */
    private final long backlog;

    private final SortedMap<NodeId, Integer> nodes = new TreeMap<>();
    private final SortedMap<String, Integer> types = new TreeMap<>();

    Burst(Storm.Kind kind, LeakyBucket bucket, long backlog) {
        this.kind = kind;
        this.bucket = bucket;
        this.fromNanos = bucket.burstFromNanos();
        this.backlog = backlog;
    }

    void sample(NodeId node, String type) {
        nodes.merge(node, 1, Integer::sum);
        types.merge(type, 1, Integer::sum);
    }

    /** Whether the burst is still rising, with more than this many events. */
    boolean exceeds(long events, long nowNanos) {
        return bucket.burst() - backlog > events && bucket.isRising(nowNanos);
    }

    Storm storm(long nowNanos, boolean stoppedRun) {
        return new Storm(
                kind,
                fromNanos,
                nowNanos,
                commonest(nodes),
                commonest(types),
                bucket.burst(),
                stoppedRun);
    }

    private static <T> T commonest(SortedMap<T, Integer> counts) {
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
}
