package dev.anachron.check.order;

/** Which changes are the predecessors of a change, together with their own predecessors. */
public enum PredecessorRule {
    /** The predecessors of a change are the changes that its client made before it. */
    EARLIER_CHANGES,
    /** The predecessors of a change are the changes that its client had read before it. */
    READ_CHANGES
}
