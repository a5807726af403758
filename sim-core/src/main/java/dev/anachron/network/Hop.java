package dev.anachron.network;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Message;
import dev.anachron.spi.internal.ForwardedRequest;

import org.jspecify.annotations.Nullable;

/**
 * One run of a handler, with the time that it and its message need without faults (the
 * <i>normal</i> time). Each hop points to the hop that sent its message or set its timer. The
 * engine adds up this path to find how long an answer should have taken.
 */
public final class Hop {
    public static final int NO_OPERATION = -1;

    /**
     * A round trip from a node back to it: when its first message left, and its normal duration.
     */
    public record RoundTrip(long leftNanos, long nanos) {}

    /**
     * A path keeps at least this many hops and at most twice as many, since nodes may answer each
     * other for ever.
     */
    private static final int HOPS_KEPT = 256;

    /** Null for a timer, and for the start of a path. */
    public final @Nullable Message message;

    /** The indexes of the sender and of the party that runs the handler. */
    public final int from;

    public final int to;

    /** When the message was sent, or the timer was due. */
    public final long sentNanos;

    /** The normal time from then until the handler began. */
    public final long wayNanos;

    public final long handledNanos;

    /** The number of the operation whose call began the path. */
    public final int operation;

    /**
     * The number of this hop on its path. The byte overflows to 0 every {@link #HOPS_KEPT} hops,
     * and old hops are then forgotten.
     */
    private byte depth;

    private @Nullable Hop cause;
    private @Nullable RoundTrip followed;
    private @Nullable Hop earlier;
    private byte arrivals;
    private boolean forwarded;
    private long workNanos;
    private boolean flushes;

    public Hop(
            @Nullable Hop cause,
            @Nullable Message message,
            int from,
            int to,
            long sentNanos,
            long wayNanos,
            long handledNanos) {
        this(
                cause == null ? NO_OPERATION : cause.operation,
                message,
                from,
                to,
                sentNanos,
                wayNanos,
                handledNanos);
        // A timer that sets the next one adds nothing to the path, unless it writes.
        boolean skipsCause = message == null && cause != null && cause.isTick();
        Hop kept = cause != null && skipsCause ? cause.cause : cause;
        this.cause = kept;
        this.depth = (byte) (kept == null ? 1 : kept.depth + 1);
        if (depth == 0) {
            forgetOldHops();
        }
    }

    /** The start of a path: the call of an operation, or an event without a cause. */
    public Hop(int operation, long atNanos) {
        this(operation, null, -1, -1, atNanos, 0, atNanos);
    }

    private Hop(
            int operation,
            @Nullable Message message,
            int from,
            int to,
            long sentNanos,
            long wayNanos,
            long handledNanos) {
        this.operation = operation;
        this.message = message;
        this.from = from;
        this.to = to;
        this.sentNanos = sentNanos;
        this.wayNanos = wayNanos;
        this.handledNanos = handledNanos;
        this.forwarded = message instanceof ForwardedRequest;
    }

    /**
     * One hop that replaces the whole path from a call to this hop, and has the normal time of that
     * path.
     */
    public Hop since(Hop call, Hop latestArrival, long nanos) {
        Hop firstStep = latestArrival;
        while (firstStep.arrivals > 0 && firstStep.earlier != null) {
            firstStep = firstStep.earlier;
        }
        // Many steps that are quicker than their percentiles must not make up for a pause.
        long longestNanos = firstStep.wayNanos + (handledNanos - firstStep.handledNanos);
        Hop summary = new Hop(
                call.operation,
                message,
                from,
                to,
                call.handledNanos,
                Math.min(nanos, longestNanos),
                handledNanos);
        summary.follow(latestArrival);
        return summary;
    }

    /**
     * Appends this hop to the list of its operation's arrivals at nodes, after {@code latest};
     * returns false if that list is full.
     */
    public boolean arrivesAfter(Hop latest) {
        if (latest.arrivals == Byte.MAX_VALUE) {
            return false;
        }
        follow(latest);
        arrivals = (byte) (latest.arrivals + 1);
        return true;
    }

    private void follow(Hop arrival) {
        earlier = arrival;
        forwarded |= arrival.forwarded;
    }

    /** Whether this or an {@link #earlier} message is a forwarded request. */
    public boolean isForwarded() {
        return forwarded;
    }

    /** The previous message of its operation that arrived at a node, or the call; null for none. */
    public @Nullable Hop earlier() {
        return earlier;
    }

    private void forgetOldHops() {
        Hop oldest = this;
        for (int i = 0; i < HOPS_KEPT && oldest.cause != null; i++) {
            oldest = oldest.cause;
        }
        oldest.cause = null;
    }

    public @Nullable Hop cause() {
        return cause;
    }

    /** For a timer, the latest round trip that had ended at its node; null for none. */
    public @Nullable RoundTrip followed() {
        return followed;
    }

    public void follows(@Nullable RoundTrip trip) {
        followed = trip;
    }

    /** Whether this is a timer that flushed nothing. A chain of such timers counts as one hop. */
    private boolean isTick() {
        return isTimer() && !flushes && cause != null;
    }

    public boolean isTimer() {
        return message == null && to >= 0;
    }

    /** The normal time of the handler and of the flush for which its effects wait. */
    public long workNanos() {
        return workNanos;
    }

    public void works(long nanos) {
        workNanos = nanos;
    }

    public void awaitsFlush(long nanos) {
        workNanos = SimTime.plus(workNanos, nanos);
        flushes = true;
    }

    /** Whether both are messages of one type on one link, or timers that write on one node. */
    public boolean repeats(Hop other) {
        if (to != other.to || from != other.from) {
            return false;
        }
        return isTimer() ? other.isTimer() && flushes && other.flushes : hasTypeOf(other);
    }

    public boolean hasTypeOf(Hop other) {
        return message != null
                && other.message != null
                && message.type().equals(other.message.type());
    }
}
