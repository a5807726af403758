package dev.anachron.search.explore;

/**
 * The limits of a search.
 *
 * @param timeouts the number of timers that may fire in a run
 * @param crashes the number of crashes in a run
 * @param depth the number of steps in a run
 * @param states the number of states in all
 * @param order the order in which states are examined
 */
public record Bounds(int timeouts, int crashes, int depth, int states, Order order) {
    /** The order in which known states are examined. */
    public enum Order {
        /** The first one found comes first, so a counterexample has as few steps as possible. */
        BREADTH,
        /** The last one found comes first. */
        DEPTH
    }
}
