package dev.anachron.result;

/** A folder or file is not a result, or cannot be read. The message tells users why. */
public final class DamagedResultException extends Exception {
    public DamagedResultException(String message) {
        super(message);
    }
}
