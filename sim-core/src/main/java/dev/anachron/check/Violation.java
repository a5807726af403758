package dev.anachron.check;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.spi.StepRule;
import dev.anachron.subject.Subject;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What broke a promise, with the role of each operation. Stories and pictures start from this,
 * never from a checker's name.
 */
public sealed interface Violation {
    /** The operation with the wrong result, or the write that was lost. */
    default Optional<Operation> wrong() {
        return Optional.empty();
    }

    /** The operation that the wrong one should have seen, or the other side of a conflict. */
    default Optional<Operation> counterpart() {
        return Optional.empty();
    }

    /** The cases without data of their own. */
    enum Plain implements Violation {
        /** Nothing broke, or there is only a number. */
        NONE,
        /**
         * The evidence of the verdict is a set of operations or facts that contradict each other.
         */
        CONTRADICTION,
        STORM,
        EXCEPTION,
        ABORTS,
        MISSING_MONEY,
        WAKE_UPS,
        MESSAGES,
        /** A node stayed behind. */
        LAG
    }

    /**
     * A number broke its limit. Its example is sought only on demand, since that may take another
     * check.
     */
    record Exceeded(Subject subject) implements Violation {}

    /**
     * An answer that a single copy could not have given.
     *
     * @param missed the change that it lacks; null if that is not known
     * @param sinceNanos when the missed change was acknowledged or committed
     * @param before an earlier read that it contradicts; null for none
     * @param older whether it has an older version than that read
     * @param item the item of a long answer that matters
     */
    record WrongAnswer(
            Operation answer,
            @Nullable Change missed,
            long sinceNanos,
            @Nullable Operation before,
            boolean older,
            @Nullable Value item,
            List<Operation> proof)
            implements Violation {
        /** A wrong answer that contradicts no earlier read. */
        public static WrongAnswer alone(
                Operation answer,
                @Nullable Change missed,
                long sinceNanos,
                @Nullable Value item,
                List<Operation> proof) {
            return new WrongAnswer(answer, missed, sinceNanos, null, false, item, proof);
        }

        @Override
        public Optional<Operation> wrong() {
            return Optional.of(answer);
        }

        @Override
        public Optional<Operation> counterpart() {
            return Optional.ofNullable(missed)
                    .map(Change::operation)
                    .filter(write -> write.precedes(answer))
                    .or(() -> Optional.ofNullable(before));
        }
    }

    /**
     * An acknowledged write is missing in the end.
     *
     * @param read one that lacks it; null if only the facts of the nodes show the loss
     */
    record LostWrite(Operation write, Proof proof, @Nullable Operation read) implements Violation {
        /** How the loss is known. */
        public enum Proof {
            /** No correct replica has it, and none will get it back. */
            NO_COPY,
            /** The node in charge lacks it, or all replicas do, and no later read shows it. */
            NEVER_READ,
            /** One last read lacks it, so it may only have failed to spread. */
            LAST_READ
        }

        @Override
        public Optional<Operation> wrong() {
            return Optional.of(write);
        }
    }

    /** A leader lacks a committed entry. */
    record LostEntry(Version entry) implements Violation {}

    /** Two reads differ long after the last change. */
    record Divergence(Operation first, Operation other) implements Violation {
        @Override
        public Optional<Operation> wrong() {
            return Optional.of(other);
        }
    }

    /** A read has an item that was removed. */
    record ReturnedItem(Operation removal, Operation read) implements Violation {
        @Override
        public Optional<Operation> wrong() {
            return Optional.of(read);
        }

        @Override
        public Optional<Operation> counterpart() {
            return Optional.of(removal);
        }
    }

    /** A write appeared after its client had given up, and after a read had missed it. */
    record LateWrite(Operation write, Operation missed, Operation found) implements Violation {
        @Override
        public Optional<Operation> wrong() {
            return Optional.of(found);
        }

        @Override
        public Optional<Operation> counterpart() {
            return Optional.of(write);
        }
    }

    /** Operations that are wrong together; the last one completes the violation. */
    record Conflict(Kind kind, List<Operation> operations) implements Violation {
        /** What the operations of a conflict are. */
        public enum Kind {
            /** Transactions without a serial order. */
            CYCLE,
            WRONG_TOTAL,
            OVERDRAFT,
            /** Changes whose answers contradict each other. */
            CHANGES,
            DOUBLE_CLAIM,
            EMPTY_READS,
            /** A write by a client that had lost its lock. */
            UNLOCKED_WRITE,
            REFUSED_WRITE,
            /** A client's own copy of a watched value was old. */
            OLD_COPY,
            /** Operations that break the promise of their workload. */
            WORKLOAD
        }

        @Override
        public Optional<Operation> wrong() {
            return Optional.of(
                    operations.get(kind == Kind.EMPTY_READS ? 0 : operations.size() - 1));
        }

        @Override
        public Optional<Operation> counterpart() {
            return operations.stream()
                    .filter(operation -> kind == Kind.DOUBLE_CLAIM && !operation.isRead())
                    .findFirst();
        }
    }

    /** Facts of nodes contradict an invariant; the last one broke it. */
    record BrokenInvariant(List<Noted> facts) implements Violation {}

    /** A single step broke a rule. */
    record BrokenStep(StepRule rule, BrokenRule step) implements Violation {}

    /**
     * A shard gave a client no timely answer to this kind of request during this time, or one slow
     * answer.
     */
    record Outage(
            NodeId client,
            Interval time,
            String shard,
            dev.anachron.check.measure.Outage.Kind kind,
            List<NodeId> replicas)
            implements Violation {}

    /** The leader of a shard changed again and again. */
    record Elections(Interval time, String shard) implements Violation {}
}
