package dev.anachron.explain;

import dev.anachron.history.Operation;

/** One sentence of a story, as data that can be compared with the trace. */
public sealed interface Claim
        permits EventClaim,
                CoordinationClaim,
                GeneralsClaim,
                NodeClaim,
                ReplicationClaim,
                Path,
                Conclusion,
                ConsensusClaim,
                TransactionClaim,
                OutageClaim {
    /** The moment to which the claim refers. */
    long atNanos();

    /**
     * Whether the claim looks beyond the story, and so may refer to a moment long after the story's
     * violation.
     */
    default boolean isBesideStory() {
        return this instanceof Conclusion.Furthest
                || this instanceof Conclusion.Stalest
                || this instanceof OutageClaim.Outlasted;
    }

    /** A claim about one operation of the history. */
    interface OfOperation {
        Operation operation();
    }
}
