package dev.anachron.picture.layout;

import dev.anachron.base.SimTime;
import dev.anachron.trace.Span;

/**
 * A stretch of virtual time.
 *
 * @param fromNanos the beginning
 * @param toNanos the end, which is not before the beginning
 */
public record TimeSpan(long fromNanos, long toNanos) {
    public TimeSpan {
        if (toNanos < fromNanos) {
            throw new IllegalArgumentException("a span ends before it begins");
        }
    }

    /** A span of the timeline, in a run with this end. */
    public static TimeSpan of(Span<?> span, long endNanos) {
        return new TimeSpan(
                span.fromNanos(),
                span.ended() == null ? Math.max(endNanos, span.fromNanos()) : span.toNanos());
    }

    public long lengthNanos() {
        return toNanos - fromNanos;
    }

    /** Whether a time from one instant to another overlaps with this span. */
    public boolean meets(long beginNanos, long endNanos) {
        return beginNanos <= toNanos && endNanos >= fromNanos;
    }

    public boolean meets(TimeSpan other) {
        return meets(other.fromNanos, other.toNanos);
    }

    /** This span with a margin on both sides, within the run. */
    public TimeSpan widened(long marginNanos, long runNanos) {
        long from = Math.max(0, fromNanos - marginNanos);
        long to = Math.min(runNanos, toNanos + marginNanos);
        return new TimeSpan(from, Math.max(from, to));
    }

    /** {@code 2.1 s to 2.7 s}, with three decimals. */
    public String text() {
        return SimTime.moment(fromNanos) + " to " + SimTime.moment(toNanos);
    }
}
