package dev.anachron.history;

import dev.anachron.base.CommandWords;
import dev.anachron.base.SimTime;

/**
 * The words for operations in the proof of a violation. A recorded history can have its own, since
 * some objects are checked as equivalent ones: a lock without tokens, for example, as a register
 * that is set only if it is empty.
 */
public interface OperationWords {
    /** The words of the commands themselves. */
    OperationWords USUAL = new OperationWords() {};

    /** {@code read x}, after the name of its client: "c1's …". */
    default String command(Operation operation) {
        return CommandWords.owned(operation.command());
    }

    /** {@code read x → 3}. */
    default String withResult(Operation operation) {
        return operation.textWithoutClient();
    }

    /** A moment of the history, with enough digits to tell it from another one. */
    default String moment(long nanos, long otherNanos) {
        return SimTime.moment(nanos, otherNanos);
    }

    default String moment(long nanos) {
        return SimTime.moment(nanos);
    }

    /** The operation at the times that its file gives, which may contradict the history's order. */
    default Operation asRecorded(Operation operation) {
        return operation;
    }

    /** {@code c1 read x → 3}. */
    default String text(Operation operation) {
        return operation.client().owner() + " " + withResult(operation);
    }
}
