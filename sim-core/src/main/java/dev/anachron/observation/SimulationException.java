package dev.anachron.observation;

import dev.anachron.base.SimTime;

/**
 * The simulation cannot continue, because of a request of the scenario or a protocol. The message
 * names the instant, the party and the event. It is written for the author of the scenario or the
 * protocol.
 */
public final class SimulationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long atNanos;

    public SimulationException(long atNanos, String what) {
        super("at " + SimTime.text(atNanos) + ", " + what);
        this.atNanos = atNanos;
    }

    public SimulationException(long atNanos, String what, Throwable cause) {
        super("at " + SimTime.text(atNanos) + ", " + what, cause);
        this.atNanos = atNanos;
    }

    private SimulationException(String message, SimulationException same) {
        super(message, same.getCause());
        this.atNanos = same.atNanos;
    }

    public long atNanos() {
        return atNanos;
    }

    /**
     * This failure with the seed in its message, for a reader who does not know which run failed.
     */
    public SimulationException withSeed(long seed) {
        return new SimulationException(getMessage() + " (seed " + seed + ")", this);
    }

    /** The reason of a failure. Many exceptions of Java have no message, only a name. */
    public static String reason(RuntimeException e) {
        String said = e.getMessage();
        return said == null ? e.getClass().getSimpleName() : said;
    }
}
