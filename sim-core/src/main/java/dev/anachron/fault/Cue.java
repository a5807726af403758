package dev.anachron.fault;

import dev.anachron.spi.Fact;
import dev.anachron.spi.Spelling;

import org.jspecify.annotations.Nullable;

/** A kind of event at a node, for which a fault can wait. */
public enum Cue {
    /** The node asks others to let it lead. */
    CANDIDACY,
    /** The node gives its vote or its promise. */
    VOTE,
    /** The node begins to lead. */
    ELECTION,
    /** The node appends an entry to its log, accepts a value or stores a version. */
    APPEND,
    /** The node learns that an entry or a transaction is committed, or that a value is chosen. */
    COMMIT,
    /** The node removes entries from the end of its log. */
    TRUNCATION,
    /** The node takes or installs a snapshot. */
    SNAPSHOT,
    /** The node answers a read. */
    READ,
    /** The node starts again after a crash. */
    RESTART,
    /** The node sends a message. */
    SENT,
    /** The node begins to handle a message. */
    RECEIVED;

    /** As scenarios write it. */
    public String text() {
        return Spelling.of(this);
    }

    public boolean isMessage() {
        return this == SENT || this == RECEIVED;
    }

    /** The kind of event that a node's fact reports; null if no fault can wait for it. */
    public static @Nullable Cue of(Fact fact) {
        return switch (fact) {
            case Fact.Append _, Fact.Accepted _ -> APPEND;
            case Fact.Commit _, Fact.Chosen _, Fact.Acknowledged _ -> COMMIT;
            case Fact.Served _ -> READ;
            case Fact.Role role when role.leads() -> ELECTION;
            case Fact.Role role when role.stands() -> CANDIDACY;
            case Fact.Voted _ -> VOTE;
            case Fact.Truncate _ -> TRUNCATION;
            case Fact.Snapshot _ -> SNAPSHOT;
            case Fact.Stored stored
            when stored.holding() == Fact.Stored.Holding.TAKEN
                    || stored.holding() == Fact.Stored.Holding.BESIDE -> APPEND;
            case Fact.Progress step when step.stage() == Fact.Progress.Stage.COMMITTED -> COMMIT;
            default -> null;
        };
    }
}
