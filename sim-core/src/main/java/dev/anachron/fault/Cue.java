package dev.anachron.fault;

import dev.anachron.spi.Fact;
import dev.anachron.spi.Spelling;

import org.jspecify.annotations.Nullable;

/** A kind of event at a node, for which a fault can wait. */
public enum Cue {
    /** It asks others to let it lead. */
    CANDIDACY,
    /** It gives its vote or its promise. */
    VOTE,
    /** It begins to lead. */
    ELECTION,
    /** It appends an entry to its log, accepts a value or stores a version. */
    APPEND,
    /** It learns that an entry or a transaction is committed, or that a value is chosen. */
    COMMIT,
    /** It removes entries from the end of its log. */
    TRUNCATION,
    /** It takes or installs a snapshot. */
    SNAPSHOT,
    /** It answers a read. */
    READ,
    /** It starts again after a crash. */
    RESTART,
    /** It sends a message. */
    SENT,
    /** It begins to handle a message. */
    RECEIVED;

    /** As scenarios write it. */
    public String text() {
        return Spelling.of(this);
    }

    public boolean isMessage() {
        return this == SENT || this == RECEIVED;
    }

    /** The cue that a fact gives; null for none. */
    public static @Nullable Cue of(Fact fact) {
        if (fact instanceof Fact.Append || fact instanceof Fact.Accepted) {
            return APPEND;
        } else if (fact instanceof Fact.Commit
                || fact instanceof Fact.Chosen
                || fact instanceof Fact.Acknowledged) {
            return COMMIT;
        } else if (fact instanceof Fact.Served) {
            return READ;
        } else if (fact instanceof Fact.Role role) {
            return role.leads() ? ELECTION : role.stands() ? CANDIDACY : null;
        } else if (fact instanceof Fact.Voted) {
            return VOTE;
        } else if (fact instanceof Fact.Truncate) {
            return TRUNCATION;
        } else if (fact instanceof Fact.Snapshot) {
            return SNAPSHOT;
        } else if (fact instanceof Fact.Stored stored) {
            return stored.holding() == Fact.Stored.Holding.TAKEN
                            || stored.holding() == Fact.Stored.Holding.BESIDE
                    ? APPEND
                    : null;
        }
        return fact instanceof Fact.Progress step && step.stage() == Fact.Progress.Stage.COMMITTED
                ? COMMIT
                : null;
    }
}
