package dev.anachron.workload.coordination;

/**
 * The known mistakes of clients that keep a copy of what they watch, which a scenario can switch
 * on.
 */
public enum WatchBug {
    WATCH_ONCE(
            "A client that was told of a change reads again without setting the watch again, so that it is told only once."),
    READ_THEN_WATCH(
            "A client reads, and sets the watch in a second request whose answer it ignores. It misses a change between the two for good."),
    COUNT_EVENTS(
            "A client takes each event for one change, and adds one to the number that it has instead of reading it.");

    private final String mistake;

    WatchBug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, in one sentence. */
    public String mistake() {
        return mistake;
    }
}
