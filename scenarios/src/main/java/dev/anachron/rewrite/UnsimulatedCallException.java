package dev.anachron.rewrite;

/** A library did what a simulation cannot do for it, or does not fit its adapter. */
public final class UnsimulatedCallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnsimulatedCallException(String what) {
        super(what);
    }
}
