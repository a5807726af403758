package dev.anachron.search.hunt;

/** A hunt cannot begin. The message is for its user. */
public final class UnhuntableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnhuntableException(String message) {
        super(message);
    }
}
