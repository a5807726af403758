package dev.anachron.check;

import dev.anachron.subject.Gravity;

/** A measure whose value should be zero, since it counts errors. */
public interface ErrorCount extends Measure {
    @Override
    Gravity gravity();

    @Override
    default boolean countsErrors() {
        return true;
    }

    /** Whether the number is the distance of a counter from the nearest sum that may be right. */
    default boolean isOfSums() {
        return false;
    }
}
