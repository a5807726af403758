package dev.anachron.client;

import dev.anachron.base.SimTime;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;

/**
 * Decides when an overdue read goes to a second node, for a client that repeats no write. A budget
 * limits these retries, so that they cannot overload a slow store.
 */
final class SpeculativeRetry {
    private static final long WAIT_AT_LEAST_NANOS = SimTime.millis(100);

    /**
     * The retry budget: ten answered reads earn one retry, and at most ten retries can be saved.
     */
    private static final int ANSWERS_PER_RETRY = 10;

    private static final int CREDIT_AT_MOST = ANSWERS_PER_RETRY * ANSWERS_PER_RETRY;

    /** The longest of the recent waits for a read. */
    private long usualNanos;

    private int credit = CREDIT_AT_MOST;

    /**
     * Whether two nodes can work on it at once. Two copies of a serial read would outbid each
     * other.
     */
    static boolean isHarmless(Request request) {
        return request.command().readsOnly() && !request.level().equals(ConsistencyLevel.SERIAL);
    }

    long waitNanos(Distance asked) {
        long expectedNanos = Math.max(usualNanos, asked.roundTripNanos());
        return Math.max(WAIT_AT_LEAST_NANOS, SimTime.plus(expectedNanos, expectedNanos));
    }

    void answered(long tookNanos) {
        usualNanos = Math.max(tookNanos, usualNanos - usualNanos / 8);
        credit = Math.min(CREDIT_AT_MOST, credit + 1);
    }

    /** Whether the budget allows a retry, which is then paid for. */
    boolean take() {
        boolean allowed = credit >= ANSWERS_PER_RETRY;
        credit -= allowed ? ANSWERS_PER_RETRY : 0;
        return allowed;
    }
}
