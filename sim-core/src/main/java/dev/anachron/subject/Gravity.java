package dev.anachron.subject;

/** The kinds of harm, the gravest first. An answer names the gravest harm of a run. */
public enum Gravity {
    // Harm that lasts and that clients see.
    WRONG_DECISION(Extent.LASTING),
    LOST_WRITE(Extent.LASTING),
    WRONG_BALANCE(Extent.LASTING),
    LOST_UPDATE(Extent.LASTING),
    DOUBLE_EFFECT(Extent.LASTING),
    WRONG_LAST_READ(Extent.LASTING),
    DIVERGENCE(Extent.LASTING),
    DIRTY_WRITE(Extent.LASTING),
    OUTDATED_UPDATE(Extent.LASTING),

    // Broken rules of the nodes, which lead to lasting harm sooner or later.
    SPLIT_BRAIN(Extent.NODE_RULE),
    WRONG_LOG(Extent.NODE_RULE),
    REMOVED_ENTRY(Extent.NODE_RULE),
    OLD_TOKEN(Extent.NODE_RULE),
    EARLY_EXPIRY(Extent.NODE_RULE),
    FAILED_NODE(Extent.NODE_RULE),

    // Wrong or missing answers. A weak model comes before those that imply it.
    NO_PROGRESS(Extent.TRANSIENT),
    DIRTY_READ(Extent.TRANSIENT),
    FRACTURED_READ(Extent.TRANSIENT),
    NO_SNAPSHOT(Extent.TRANSIENT),
    NO_SERIAL_ORDER(Extent.TRANSIENT),
    BACKWARD_READ(Extent.TRANSIENT),
    STALE_READ(Extent.TRANSIENT),
    MISSED_OWN_WRITE(Extent.TRANSIENT),
    NO_LINEARIZATION(Extent.TRANSIENT),

    /** Any other violation. */
    UNRANKED(Extent.TRANSIENT);

    /** How far a kind of harm reaches. */
    public enum Extent {
        LASTING,
        NODE_RULE,
        TRANSIENT
    }

    private final Extent extent;

    Gravity(Extent extent) {
        this.extent = extent;
    }

    public Extent extent() {
        return extent;
    }
}
