package dev.anachron.client;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Records when a client sent each attempt of one request, and which ones were refused. Attempts
 * count from 1; usually there is only one.
 */
final class Attempts {
    private static final long[] NONE = {};

    /** The time of the first attempt, by the client's own clock. */
    private long firstNanos;
    /** The times of the other attempts. */
    private long[] furtherNanos = NONE;

    private int count;
    /** The refused attempts; null if there are none. */
    private @Nullable BitSet refused;

    /** Adds an attempt and returns its number. */
    long add(long nowNanos) {
        if (count == 0) {
            firstNanos = nowNanos;
        } else {
            furtherNanos = Arrays.copyOf(furtherNanos, count);
            furtherNanos[count - 1] = nowNanos;
        }
        return ++count;
    }

    long count() {
        return count;
    }

    /**
     * The time at which this attempt was sent. If a response names an attempt that does not exist,
     * the first one counts.
     */
    long sentNanos(long attempt) {
        return attempt <= 1 || attempt > count ? firstNanos : furtherNanos[(int) attempt - 2];
    }

    void refused(long attempt) {
        if (refused == null) {
            refused = new BitSet();
        }
        refused.set((int) attempt);
    }

    /** Whether the request has certainly had no effect, because all attempts were refused. */
    boolean allRefused() {
        return refused != null && refused.cardinality() == count;
    }
}
