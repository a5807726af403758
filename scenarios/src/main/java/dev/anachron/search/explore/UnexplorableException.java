package dev.anachron.search.explore;

/** A scenario cannot be explored. The message tells users why. */
public final class UnexplorableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnexplorableException(String why) {
        super(why);
    }
}
