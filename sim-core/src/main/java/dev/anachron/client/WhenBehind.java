package dev.anachron.client;

import dev.anachron.spi.Spelling;

/** Which node a client asks next if a replica has not applied enough, or its copy is too old. */
public enum WhenBehind {
    /** The next node of its policy. */
    ANOTHER,
    /**
     * The leader if the client knows it, otherwise the next node. A policy like {@code nearest}
     * skips a leader that it suspects or has already asked.
     */
    LEADER,
    /** The leader, for this read and all later ones. */
    LEADER_FOR_GOOD;

    /**
     * The default. The next node by distance is likely to be behind, too, so drivers ask the
     * leader.
     */
    public static WhenBehind usualWith(ReadPolicy policy) {
        return ReadPolicies.isLikeNearest(policy) ? LEADER : ANOTHER;
    }

    public String text() {
        return Spelling.of(this);
    }
}
