package dev.anachron.trace;

/** Takes the events of a run as they happen, in order. */
public interface TraceSink {
    void take(TraceEvent event);

    /** Whether this sink needs only {@link TraceEvent.Insight insights}. */
    default boolean wantsInsightsOnly() {
        return false;
    }

    /**
     * Whether this sink wants the calls and returns of clients, even if it otherwise {@linkplain
     * #wantsInsightsOnly wants only insights}.
     */
    default boolean wantsCalls() {
        return !wantsInsightsOnly();
    }

    /** Whether the run keeps the reasons and logs of nodes, and the faults behind late messages. */
    default boolean wantsCauses() {
        return !wantsInsightsOnly();
    }
}
