package dev.anachron.network;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Message;

import java.util.Map;

/** One direction between two parties, with its own random stream. */
public final class Link {
    private final Latency latency;
    private final RandomStream random;
    private final boolean fifo;
    /** Latencies of message types. */
    private final Map<String, Latency> types;

    private long lastArrivalNanos;

    Link(Latency latency, Map<String, Latency> types, RandomStream random, boolean fifo) {
        this.latency = latency;
        this.types = types;
        this.random = random;
        this.fifo = fifo;
    }

    /**
     * Draws the latency of the next message. This is done for every message, even if it is lost, so
     * that the link's later draws stay the same.
     */
    public long drawLatencyNanos(Message message) {
        if (!types.isEmpty()) {
            Latency own = types.get(message.type());
            if (own != null) {
                return own.sampleNanos(random.child(message.type()));
            }
        }
        return latency.sampleNanos(random);
    }

    /** The time of arrival after this latency. On a FIFO link, that is never before the previous message. */
    public long arrivalNanos(long sentNanos, long latencyNanos) {
        long arrivalNanos = SimTime.plus(sentNanos, latencyNanos);
        if (fifo) {
            arrivalNanos = Math.max(arrivalNanos, lastArrivalNanos);
            lastArrivalNanos = arrivalNanos;
        }
        return arrivalNanos;
    }

    /** Whether some types of messages have a latency of their own. */
    public boolean hasLatenciesByType() {
        return !types.isEmpty();
    }
}
