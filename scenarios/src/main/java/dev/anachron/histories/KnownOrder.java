package dev.anachron.histories;

/**
 * The orders that a history shows.
 *
 * @param realTime whether the history says which operations returned before others were called
 * @param processes whether the history says which operations one process made, one after the other
 */
public record KnownOrder(boolean realTime, boolean processes) {
    public static final KnownOrder ALL = new KnownOrder(true, true);

    /** The reason why a promise about sessions is undecided. */
    public static final String NO_PROCESSES =
            "This needs the order of each process, and the history has no :process.";

    /** The reason why a promise about real time is undecided. */
    public static final String NO_REAL_TIME =
            "This needs the order of real time, and the history has no :invoke.";
}
