package dev.anachron.trace;

import dev.anachron.spi.internal.AttemptId;
import dev.anachron.base.NodeId;
import dev.anachron.spi.internal.TransactionStep;

/**
 * A step of a transaction. It is part of neither the hash nor the events of a run.
 *
 * @param index its place in the journal of the run
 * @param cause the input that the node was handling; see {@link TraceEvent#cause}
 */
public record JournalEntry(int index, long atNanos, NodeId node, int cause, AttemptId attempt, TransactionStep step) {
/** A run keeps only this many, since they are in memory. */
public static final int AT_MOST = 100_000;
}
