package dev.anachron.base;

import java.util.List;

/**
 * An order that nodes pass on to each other, so that each of them may alter it (Lamport, Shostak
 * and Pease, 1982).
 */
public interface OralMessage {
    /** The number of this order among all that the commander gives. */
    long instance();

    /** The nodes that have told it: the commander first, its sender last. */
    List<NodeId> path();

    /** The plan that the order names, as its sender tells it. */
    Described plan();
}
