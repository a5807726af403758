package dev.anachron.base;

/**
 * The reading of a clock as a linear function of true time, in integer arithmetic.
 *
 * @param sinceNanos the true instant from which the line holds
 * @param shownNanos the reading at that instant
 * @param driftPpb the nanoseconds that the clock gains in each true second; negative if it loses
 *     time, {@link #STOPPED} if it is stopped
 */
public record ClockLine(long sinceNanos, long shownNanos, long driftPpb) {
    /** A clock that shows true time. */
    public static final ClockLine TRUE = new ClockLine(0, 0, 0);

    /** The drift of a stopped clock. */
    public static final long STOPPED = -SimTime.SECOND;

    private static final long CENTURY_NANOS = 100L * 365 * 24 * 3600 * SimTime.SECOND;

    /** The reading at a true instant, which must not be before {@code sinceNanos}. */
    public long at(long trueNanos) {
        long elapsed = trueNanos - sinceNanos;
        if (driftPpb == 0) {
            return sum(shownNanos, elapsed);
        }
        long seconds = elapsed / SimTime.SECOND;
        long rest = elapsed % SimTime.SECOND;
        long drift = seconds * driftPpb + Math.floorDiv(rest * driftPpb, SimTime.SECOND);
        return sum(shownNanos, sum(elapsed, drift));
    }

    /**
     * The first true instant, from {@code notBeforeNanos} on, at which the clock shows at least
     * {@code nanos}; {@link SimTime#NEVER} if the clock is stopped or would take centuries.
     */
    public long whenShows(long nanos, long notBeforeNanos) {
        if (driftPpb == 0) {
            long more = SimTime.plus(nanos, -at(notBeforeNanos));
            return SimTime.plus(notBeforeNanos, Math.max(0, more));
        }
        long shown = at(notBeforeNanos);
        if (shown >= nanos) {
            return notBeforeNanos;
        }
        double pace = (double) (SimTime.SECOND + driftPpb) / SimTime.SECOND;
        double wait = SimTime.plus(nanos, -shown) / pace;
        if (wait > CENTURY_NANOS) {
            return SimTime.NEVER;
        }
        // The guess is inexact: the clock shows whole nanoseconds, and a double has 53 bits.
        long guess = notBeforeNanos + (long) wait;
        long margin = 2 + (long) (1 / pace + wait * 0x1p-50);
        long low = Math.max(notBeforeNanos, guess - margin);
        long high = SimTime.plus(guess, margin);
        while (high - low > 1) { // the clock shows enough at high, but not at low
            long middle = low + (high - low) / 2;
            if (at(middle) < nanos) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    /** The error of the clock: positive if it is ahead of true time, negative if it is behind. */
    public long errorAt(long trueNanos) {
        return sum(at(trueNanos), -trueNanos);
    }

    /** Whether the clock shows true time from {@code sinceNanos} on. */
    public boolean isTrue() {
        return driftPpb == 0 && shownNanos == sinceNanos;
    }

    /** This clock with another drift from an instant on, without a jump. */
    public ClockLine drifting(long fromNanos, long newDriftPpb) {
        return new ClockLine(fromNanos, at(fromNanos), newDriftPpb);
    }

    /** This clock, set forward or back at an instant. */
    public ClockLine jumping(long fromNanos, long nanos) {
        return new ClockLine(fromNanos, sum(at(fromNanos), nanos), driftPpb);
    }

    /** A sum that stays within the range of a {@code long}: 292 years to either side. */
    private static long sum(long nanos, long more) {
        long sum = nanos + more;
        boolean wrapped = ((nanos ^ sum) & (more ^ sum)) < 0;
        return wrapped ? (nanos < 0 ? -SimTime.NEVER : SimTime.NEVER) : sum;
    }

    /**
     * The error in words, such as {@code 3s ahead, running 10% slow}; {@code true} if there is
     * none.
     */
    public String text(long trueNanos) {
        long error = errorAt(trueNanos);
        String off = error == 0
                ? ""
                : SimTime.span(Math.abs(error)) + (error < 0 ? " behind" : " ahead");
        if (driftPpb == 0) {
            return error == 0 ? "true" : off;
        }
        String speed = driftPpb == STOPPED
                ? "standing still"
                : "running " + Shares.percent(Math.abs((double) driftPpb) / SimTime.SECOND)
                        + (driftPpb < 0 ? " slow" : " fast");
        return error == 0 ? speed : off + ", " + speed;
    }
}
