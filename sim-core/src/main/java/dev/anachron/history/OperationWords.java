package dev.anachron.history;

/**
 * The words for operations in the proof of a violation. A recorded history can have its own, since some objects are checked as
 * equivalent ones: a lock without tokens, for example, as a register that is set only if it is empty.
 */
public interface OperationWords {
    /** The words of the commands themselves. */
    OperationWords USUAL = new OperationWords() {};

    /** {@code read x}. */
    default String command(Operation operation) {
        return operation.command().text();
    }

    /** {@code read x → 3}. */
    default String withResult(Operation operation) {
        return operation.textWithoutClient();
    }

    /** {@code c1 read x → 3}. */
    default String text(Operation operation) {
        return operation.client() + " " + withResult(operation);
    }
}
