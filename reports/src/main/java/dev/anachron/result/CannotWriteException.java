package dev.anachron.result;

/** A result cannot be written to its folder. The message tells users why. */
public final class CannotWriteException extends Exception {
    public CannotWriteException(String message) {
        super(message);
    }
}
