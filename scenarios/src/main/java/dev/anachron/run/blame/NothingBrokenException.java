package dev.anachron.run.blame;

/** A run has no violation whose cause could be found. */
public final class NothingBrokenException extends Exception {
    private static final long serialVersionUID = 1L;

    public NothingBrokenException(String message) {
        super(message);
    }
}
