package dev.anachron.run.bounded;

import java.io.Serializable;

/**
 * The limits of one run.
 *
 * @param events the greatest number of events, which gives the same result on every machine
 * @param realNanos the greatest real time, so that a run that hangs does not delay the others
 */
public record RunLimits(long events, long realNanos) implements Serializable {
    /** The limit of a sweep or a test, whose author has chosen the length of its runs. */
    public static final long USUAL_EVENTS = 100_000_000;

    /** What a limit restricts. */
    public enum Kind {
        EVENTS,
        REAL_TIME
    }

    /** Limits that do not depend on the machine. */
    public static RunLimits ofEvents(long events) {
        return new RunLimits(events, Long.MAX_VALUE);
    }

    /** Why a run beyond this limit was given up. */
    public String exceeded(Kind kind) {
        return switch (kind) {
            case EVENTS -> "it has more than " + events + " events";
            case REAL_TIME -> "it took more than " + realNanos / 1_000_000_000 + " s of real time";
        };
    }
}
