package dev.anachron.search.explore;

import org.jspecify.annotations.Nullable;

/**
 * The result of a search.
 *
 * @param states the number of states that it found
 * @param steps the number of steps that it examined
 * @param depth the greatest number of steps to a new state
 * @param end the reason for its end
 * @param tested whether there was an event that a promise is about; if not, none could break
 * @param counterexample the steps to a violation; null if none was found
 */
public record Explored(
        int states,
        long steps,
        int depth,
        End end,
        boolean tested,
        @Nullable Counterexample counterexample) {
    /** The reason for the end of a search. */
    public enum End {
        /** All states were examined. */
        COMPLETE,
        /** A promise was broken. */
        BROKEN,
        /** The limit of steps was reached. */
        DEPTH,
        /** The limit of states was reached. */
        STATES
    }
}
