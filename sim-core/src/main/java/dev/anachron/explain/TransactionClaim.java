package dev.anachron.explain;

import dev.anachron.history.Operation;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story about transactions: their statements, locks and commits, and the anomaly or
 * wait that followed.
 */
public sealed interface TransactionClaim extends Claim {
    /** A transaction with its number in all verdicts and stories of the run. */
    record Named(int number, Operation operation) {
        /** {@code T1}. */
        public String name() {
            return "T" + number;
        }
    }

    /** A claim that something happened to one transaction. */
    interface OfTransaction extends OfOperation {
        Named who();

        @Override
        default Operation operation() {
            return who().operation();
        }
    }

    /**
     * A node took a step for a transaction.
     *
     * @param others the transactions that the step names: blockers, or the other side of a conflict
     */
    record TransactionStepClaim(Named who, JournalEntry entry, List<Named> others)
            implements TransactionClaim, OfTransaction {
        @Override
        public long atNanos() {
            return entry.atNanos();
        }

        public TransactionStep step() {
            return entry.step();
        }
    }

    /** A node without a journal noted a step in its own words. */
    record Reported(Named who, Noted noted) implements TransactionClaim, OfTransaction {
        @Override
        public long atNanos() {
            return noted.atNanos();
        }
    }

    /**
     * A transaction began its successful attempt, after this many aborts.
     *
     * @param afterOthers whether transactions that the story leaves out committed since its first
     *     attempt
     */
    record Retried(long atNanos, Named who, long aborts, boolean afterOthers)
            implements TransactionClaim, OfTransaction {}

    /** The client of a transaction stopped trying, after this many aborts. */
    record GaveUp(long atNanos, Named who, long aborts)
            implements TransactionClaim, OfTransaction {}

    /** The message with a vote or a decision was lost. */
    record Undelivered(TransactionStepClaim step, Dropped message) implements TransactionClaim {
        @Override
        public long atNanos() {
            return message.atNanos();
        }
    }

    /** Why one transaction has to come before another in a serial order. */
    record Dependency(Kind kind, TransactionStepClaim from, TransactionStepClaim to) {
        /** Adya's three dependencies, and real time. */
        public enum Kind {
            /** From a write to a read that saw it. */
            SEEN,
            /** From a write to a later version of its object. */
            OVERWRITTEN,
            /** From a read to a write that it did not see. */
            MISSED,
            /** From a commit to the first step of a transaction that was sent after its answer. */
            EARLIER
        }
    }

    /** The dependencies form a cycle. */
    record NoSerialOrder(long atNanos, List<Dependency> cycle) implements TransactionClaim {}

    /**
     * A read missed a write, because of its snapshot or because it kept no lock while its
     * transaction ran.
     *
     * @param commit the commit of the writer
     * @param snapshot null for a read without one
     */
    record Missed(
            long atNanos,
            TransactionStepClaim read,
            TransactionStepClaim write,
            TransactionStepClaim commit,
            @Nullable TransactionStepClaim snapshot)
            implements TransactionClaim {}

    /**
     * A snapshot got an earlier timestamp than a commit before it.
     *
     * @param behindNanos the error of the snapshot's clock; negative if it was ahead
     * @param aheadNanos the error of the commit's clock; negative if it was behind
     * @param waited whether the commit had waited out the uncertainty of its clock
     */
    record SkewedSnapshot(
            long atNanos,
            TransactionStepClaim snapshot,
            TransactionStepClaim commit,
            long behindNanos,
            long aheadNanos,
            boolean waited)
            implements TransactionClaim {}

    /** Two nodes took their parts of one snapshot, one after the other. */
    record SplitSnapshot(long atNanos, TransactionStepClaim first, TransactionStepClaim second)
            implements TransactionClaim {}

    /**
     * A transaction missed a committed write and still passed validation, because that validation
     * does not look for such conflicts.
     */
    record Unchecked(long atNanos, TransactionStepClaim commit) implements TransactionClaim {}

    /**
     * A read saw a write that was never committed.
     *
     * @param replaced whether the writer committed a later write of the object; otherwise that
     *     attempt did not commit
     */
    record DirtyRead(
            long atNanos, TransactionStepClaim read, TransactionStepClaim write, boolean replaced)
            implements TransactionClaim {}

    /**
     * A committed write is not in the final state.
     *
     * @param step what its node forgot: a vote, the decision, or that it had applied the write
     * @param unflushed whether the node had logged that step, and then lost its buffer with a sound
     *     disk
     * @param powerCut whether it lost that buffer in a power cut
     * @param partly whether another write of the transaction remains
     */
    record Forgotten(
            long atNanos,
            TransactionStepClaim write,
            TransactionStepClaim step,
            boolean unflushed,
            boolean powerCut,
            boolean partly)
            implements TransactionClaim {}

    /**
     * Attempts of a client timed out or were given up during the vote.
     *
     * @param abort the first abort, which a timeout caused
     * @param attempts the number of attempts, from the first abort to the last
     */
    record Unvoted(
            long atNanos, TransactionStepClaim abort, TransactionStepClaim last, long attempts)
            implements TransactionClaim {}

    /** One transaction ran and committed twice. */
    record CommittedTwice(long atNanos, TransactionStepClaim first, TransactionStepClaim second)
            implements TransactionClaim {}

    /**
     * Each transaction waited for the next, and the last one for the first.
     *
     * @param end the choice of a victim, or the first abort
     */
    record Deadlock(long atNanos, List<TransactionStepClaim> waits, TransactionStepClaim end)
            implements TransactionClaim {}

    /**
     * A client waited for the locks of one transaction, from the first wait on.
     *
     * @param attempts how many of its attempts waited
     * @param holder the last step of the lock's holder at the middle of the wait
     * @param stop the crash or pause of the holder's coordinator; null if none matters
     */
    record Blocked(
            long atNanos,
            TransactionStepClaim first,
            long untilNanos,
            long attempts,
            TransactionStepClaim holder,
            @Nullable ProcessChanged stop)
            implements TransactionClaim {}

    /**
     * A client waited this long for a transaction whose own {@code wait} is at least half as long.
     */
    record OwnWait(long atNanos, TransactionStepClaim sleep, long waitedNanos)
            implements TransactionClaim {}

    /**
     * An extra remark: the {@code total} of aborts in the run, and how many had the same reason as
     * the example.
     */
    record AbortCount(long atNanos, TransactionStepClaim example, long alike, long total)
            implements TransactionClaim {}
}
