package dev.anachron.spi;

/**
 * A node's two clocks: timers go by the monotonic one, and the wall clock is set to the time of
 * day. Both may be wrong and run at the wrong speed; only the wall clock jumps.
 */
public interface LocalClock {
    /** The monotonic clock: its zero means nothing, it never jumps, it may drift or stand still. */
    long nowNanos();

    /** The wall clock: the time of day as this node sees it. It may jump, also backwards. */
    long wallNanos();

    /**
     * The wall clock with the uncertainty that the clock itself claims, as {@code TT.now()} of
     * TrueTime (Corbett et al., Spanner, OSDI 2012, section 3). Where the clock is wrong by more
     * than it claims, true time lies outside.
     */
    Interval interval();

    /**
     * The span in which true time should be.
     *
     * @param earliestNanos not after it
     * @param latestNanos not before it
     */
    record Interval(long earliestNanos, long latestNanos) {
        public boolean contains(long nanos) {
            return earliestNanos <= nanos && nanos <= latestNanos;
        }
    }
}
