package dev.anachron.program.process;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The time on the {@link LimitClock} after which a step of a program counts as endless. */
public final class Patience {
    /** A program that has hung once probably does so in many runs. */
    private static final Duration AFTER_A_HANG = Duration.ofSeconds(2);

    /** The factor by which the start may take longer. */
    private static final int STARTS_SLOWER = 5;

    private volatile Duration left;

    public Patience(Duration first) {
        this.left = first;
    }

    public Duration left() {
        return left;
    }

    /**
     * Whether the time has run out for something that began at this time of the {@link LimitClock}.
     */
    boolean isOverSince(long sinceNanos) {
        return LimitClock.nanos() - sinceNanos > left.toNanos();
    }

    /** Whether the time has run out for the start of a program. */
    boolean isOverForStartSince(long sinceNanos) {
        return LimitClock.nanos() - sinceNanos > left.toNanos() * STARTS_SLOWER;
    }

    /** Shortens the time after a hang, and returns the words that report the hang. */
    String exhausted() {
        String said = "hangs: it still works after " + left.toSeconds() + " s of real time";
        left = Collections.min(List.of(left, AFTER_A_HANG));
        return said;
    }
}
