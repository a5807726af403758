package dev.anachron.check.order.predecessor;

/**
 * Says which changes must be visible wherever a given change is: its predecessors. The relation is
 * transitive.
 */
public enum PredecessorRule {
    /** The predecessors of a change are the changes that its client made before it. */
    EARLIER_CHANGES,
    /** The predecessors of a change are the changes that its client had read before it. */
    READ_CHANGES
}
