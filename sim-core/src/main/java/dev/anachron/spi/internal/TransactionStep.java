package dev.anachron.spi.internal;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;

import java.util.List;

/** What a node did for a transaction, with the rule that it followed. */
public sealed interface TransactionStep {
    /** The node chose the time of the last commit that reads will see. */
    record Snapshot(long time, Source source) implements TransactionStep {
        /** Where the time came from. */
        public enum Source {
            ORACLE,
            CLOCK,
            /** A participant took its own latest commit, for its own objects. */
            PARTICIPANT
        }
    }

    /** The node executed a statement. */
    record Executed(List<Action> actions, Guard guard) implements TransactionStep {}

    /** What protects a statement from other transactions. */
    enum Guard {
        /** A read of the newest value, committed or not. */
        READ_UNCOMMITTED,
        /** A read of the newest committed value, without a lock. */
        READ_COMMITTED,
        /** The statement works on the snapshot, and keeps no lock. */
        SNAPSHOT,
        /** A read lock that is released after the statement. */
        SHORT_LOCK,
        /** A read by a condition locks only the objects that it found. */
        FOUND_LOCKS,
        READ_LOCK,
        WRITE_LOCK
    }

    /** The transaction compared the sum of its values with a bound. */
    record Compared(Statement.OnlyIf condition, long sum) implements TransactionStep {}

    /** The transaction began a {@code wait} of its own. */
    record Slept(long nanos) implements TransactionStep {}

    /**
     * A statement began to wait for a lock.
     *
     * @param held whether the blockers hold the lock; otherwise they have asked for it earlier
     */
    record Waited(String target, List<AttemptId> blockers, boolean held)
            implements TransactionStep {}

    /**
     * The node chose the transaction as the victim of a deadlock, in which each one waits for the
     * next.
     */
    record Victim(List<AttemptId> cycle) implements TransactionStep {}

    /** The coordinator asked these nodes or shards for their votes. */
    record Prepared(List<NodeId> participants) implements TransactionStep {}

    /** A participant voted for the commit, and needs the decision of this node or shard. */
    record Voted(NodeId coordinator, boolean logged) implements TransactionStep {}

    /** A participant that has voted asked for the decision. */
    record Inquired(boolean ofMajority) implements TransactionStep {}

    /** The coordinator began to wait until the time of the commit is past on all clocks. */
    record CommitWait(long nanos) implements TransactionStep {}

    /** The node decided to commit, at this time of the snapshots. */
    record Committed(long time, Validation validation, Decision decision)
            implements TransactionStep {}

    /** The conflicts for which a commit looks. */
    enum Validation {
        /** None, in a database without snapshots. */
        ONLY_LOCKS,
        /** None, although the transaction has a snapshot. */
        NONE,
        /** Concurrent writes of the same object. */
        WRITES,
        /** Also missed writes, but without the reads of committed transactions. */
        RUNNING_READERS,
        READS_AND_WRITES
    }

    /** Where a decision to commit is kept. */
    enum Decision {
        /** No participant waits for it. */
        NOT_NEEDED,
        LOG,
        MEMORY,
        MAJORITY
    }

    /** A participant made these writes visible, and released the locks. */
    record Applied(List<Action> writes) implements TransactionStep {}

    /** A participant was told to commit a transaction that it does not know. */
    record CommitIgnored() implements TransactionStep {}

    /**
     * The coordinator answered a participant with an abort, since it has no record of the
     * transaction.
     */
    record PresumedAbort(NodeId participant) implements TransactionStep {}

    /** The node learned that a majority has accepted an abort. */
    record AbortChosen() implements TransactionStep {}

    /** A participant undid its part, and released the locks. */
    record RolledBack() implements TransactionStep {}

    /** A participant that has not voted stopped waiting for a silent coordinator. */
    record Abandoned(NodeId coordinator) implements TransactionStep {}

    /**
     * The coordinator aborted the attempt.
     *
     * @param key the object that was changed, or for whose lock the coordinator itself waited;
     *     otherwise empty
     * @param writer the other transaction of a conflict, as in {@link Action#writer}; otherwise
     *     empty
     * @param awaited the nodes or shards that had not answered
     */
    record Aborted(Ground ground, String key, String writer, List<NodeId> awaited)
            implements TransactionStep {}

    /** Why an attempt was aborted. */
    enum Ground {
        DEADLOCK,
        /** An object has changed since the snapshot. */
        CHANGED,
        /** The transaction has missed a write, and might not be serializable. */
        DANGEROUS,
        /** The commit needed a lock of another transaction. */
        LOCKED,
        TIME_OUT,
        /** A participant no longer has its statements. */
        FORGOTTEN,
        MAJORITY,
        /** The client has sent the next transaction. */
        GIVEN_UP
    }
}
