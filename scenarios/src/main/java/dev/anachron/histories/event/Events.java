package dev.anachron.histories.event;

/** Receives the events of a history, one after the other. */
public interface Events {
    void take(Event event);

    /**
     * Reports that an event could not be read. If another event seems to be missing, this may be
     * the one.
     */
    default void missed() {}

    /** Whether no more events are needed. */
    default boolean enough() {
        return false;
    }
}
