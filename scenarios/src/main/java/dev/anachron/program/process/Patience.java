package dev.anachron.program.process;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The real time after which a step of a program counts as endless. */
public final class Patience {
    /** A program that has hung once probably does so in many runs. */
    private static final Duration AFTER_A_HANG = Duration.ofSeconds(2);

    private volatile Duration left;

    public Patience(Duration first) {
        this.left = first;
    }

    public Duration left() {
        return left;
    }

    /** Notes a hang, and says it. */
    String exhausted() {
        String said = "hangs: it still works after " + left.toSeconds() + " s of real time";
        left = Collections.min(List.of(left, AFTER_A_HANG));
        return said;
    }
}
