package dev.anachron.trace;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep;

import java.util.List;
import java.util.Optional;

/**
 * A step of a transaction. It is part of neither the hash nor the events of a run.
 *
 * @param index its place in the journal of the run
 * @param cause the input that the node was handling; see {@link TraceEvent#cause}
 */
public record JournalEntry(
        int index, long atNanos, NodeId node, int cause, AttemptId attempt, TransactionStep step) {
    /** A run keeps only this many, since they are in memory. */
    public static final int AT_MOST = 100_000;

    public boolean is(Class<? extends TransactionStep> kind) {
        return kind.isInstance(step);
    }

    public boolean isBefore(JournalEntry other) {
        return index < other.index;
    }

    /** What a statement did; empty for other steps. */
    public List<Action> actions() {
        return step instanceof TransactionStep.Executed done ? done.actions() : List.of();
    }

    /** The statement's read of an object. */
    public Optional<Action> read(String key) {
        return actions().stream()
                .filter(action -> !action.kind().writes() && action.key().equals(key))
                .findFirst();
    }

    /** A statement writes at most one object. */
    public Optional<Action> write() {
        return actions().stream().filter(action -> action.kind().writes()).findFirst();
    }
}
