package dev.anachron.text;

/** A part of a text cannot be read. Reading may continue after it. */
public final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    /** @param what what is wrong, and what was expected */
    public MalformedException(int line, int column, String what) {
        super(what, null, false, false);
        this.line = line;
        this.column = column;
    }

    /** A problem of the whole text, which is reported at its first character. */
    public MalformedException(String what) {
        this(1, 1, what);
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    /** What is wrong, and what was expected. */
    public String what() {
        return String.valueOf(getMessage());
    }
}
