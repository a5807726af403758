package dev.anachron.protocol.gossip;

/**
 * Naive merges that a scenario can choose. The broken form is in {@link Rules}, beside the rule.
 */
public enum Bug {
    GREATEST_SUM(
            "Of two states of a counter, the greater sum counts, not the greater count of each replica."),
    SHARED_COUNT("All replicas use the same name, so that their counts replace each other."),
    UNION_OF_SETS("Two states of a set are united, so that a removed item comes back."),
    FIRST_VALUE_STAYS("A replica that has a value for a key keeps it, whatever the others have."),
    ORDER_OF_ARRIVAL(
            "What others have written is put at the end of a text, in the order in which it arrives."),
    WALL_CLOCK(
            "A write gets the time of the wall clock, although its replica has already seen a later one."),
    NOTHING_SAVED(
            "A replica keeps its state in memory only, and counts from 0 under its old name after a crash.");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    public String mistake() {
        return mistake;
    }
}
