package dev.anachron.text;

/** A file that a user named cannot be read. The message has its name and the reason. */
public final class UnreadableFileException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnreadableFileException(String message) {
        super(message);
    }
}
