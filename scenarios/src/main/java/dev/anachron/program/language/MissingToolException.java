package dev.anachron.program.language;

/** This machine lacks what a program needs. That is no fault of the program. */
public final class MissingToolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MissingToolException(String message) {
        super(message);
    }
}
