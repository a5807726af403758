package dev.anachron.network;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One direction between two parties. It draws the latency of each message from its own random
 * stream, and keeps messages in order if it is FIFO.
 */
public final class Link {
    private final Latency latency;
    private final RandomStream random;
    private final boolean fifo;
    /** Latencies of message types. */
    private final Map<String, Latency> types;

    private final long percentile90Nanos;

    /** Null if no type has a latency of its own. */
    private final @Nullable Map<String, Long> percentile90ByType;

    private long lastInOrderNanos;

    /** The latest arrival of any message, including those that a fault has taken out of order. */
    private long latestArrivalNanos = Long.MIN_VALUE;

    /** When the previous message would have arrived without the delays of faults. */
    private long lastNormalArrivalNanos;

    Link(Latency latency, Map<String, Latency> types, RandomStream random, boolean fifo) {
        this.latency = latency;
        this.types = types;
        this.random = random;
        this.fifo = fifo;
        this.percentile90Nanos = latency.percentile90Nanos();
        Map<String, Long> byType = new LinkedHashMap<>();
        types.forEach((type, ofItsType) -> byType.put(type, ofItsType.percentile90Nanos()));
        this.percentile90ByType = byType.isEmpty() ? null : byType;
    }

    /**
     * Draws the latency of the next message. This is done for every message, even if it is lost, so
     * that the link's later draws stay the same.
     */
    public long drawLatencyNanos(Message message) {
        Latency ofItsType = types.isEmpty() ? null : types.get(message.type());
        return ofItsType == null
                ? latency.sampleNanos(random)
                : ofItsType.sampleNanos(random.child(message.type()));
    }

    /**
     * The time of arrival after this latency. On a FIFO link, that is never before the previous
     * message.
     */
    public long arrivalNanos(long sentNanos, long latencyNanos) {
        long arrivalNanos = SimTime.plus(sentNanos, latencyNanos);
        if (fifo) {
            arrivalNanos = Math.max(arrivalNanos, lastInOrderNanos);
            lastInOrderNanos = arrivalNanos;
        }
        return arrivalNanos;
    }

    /**
     * The time that a message normally needs: its drawn latency, or the link's 90th percentile if
     * that is more. On a FIFO link it includes the wait for earlier messages, as far as no fault
     * delays them.
     */
    public long normalNanos(Message message, long sentNanos, long latencyNanos) {
        long nanos = latencyNanos;
        if (fifo) {
            nanos = Math.max(nanos, lastNormalArrivalNanos - sentNanos);
            lastNormalArrivalNanos = SimTime.plus(sentNanos, nanos);
        }
        Long ofType = percentile90ByType == null ? null : percentile90ByType.get(message.type());
        return Math.max(nanos, ofType == null ? percentile90Nanos : ofType);
    }

    public void carriesUntil(long arrivalNanos) {
        latestArrivalNanos = Math.max(latestArrivalNanos, arrivalNanos);
    }

    /** When all messages so far will have arrived. */
    public long latestArrivalNanos() {
        return latestArrivalNanos;
    }

    /** Whether some types of messages have a latency of their own. */
    public boolean hasLatenciesByType() {
        return !types.isEmpty();
    }
}
