package dev.anachron.guest;

/** A program has done something that a node must not do. The message is for its author. */
public final class MisbehavedProgramException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Takes a message that says what the program did wrong. */
    public MisbehavedProgramException(String message) {
        super(message);
    }
}
