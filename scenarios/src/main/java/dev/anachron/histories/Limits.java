package dev.anachron.histories;

import dev.anachron.base.Digits;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;

/**
 * The size limits of a history, and a reader of lines that enforces them. They are far above real
 * use, and refuse a damaged file before it fills memory.
 */
public final class Limits {
    /** The greatest number of values within each other. */
    public static final int DEPTH = 100;

    /** The greatest number of characters of a number. */
    public static final int NUMBER = 1_000;

    /** The greatest number of characters of a text or a word. */
    public static final int TEXT = 10_000_000;

    /** The greatest number of characters of a line, in formats with an operation per line. */
    static final int LINE = 50_000_000;

    private Limits() {}

    public static MalformedException tooLong(String what, int most, int line, int column) {
        return new MalformedException(
                line,
                column,
                "this " + what + " has more than " + Digits.grouped(most)
                        + " characters; expected a shorter one");
    }

    public static MalformedException tooDeep(int line, int column) {
        return new MalformedException(
                line, column, "more than " + DEPTH + " values within each other");
    }

    /** Removes and returns the rest of the line, without its end. */
    public static String line(Characters in) throws IOException, MalformedException {
        StringBuilder line = new StringBuilder();
        while (in.peek() != Characters.END && in.peek() != '\n') {
            if (line.length() >= LINE) {
                throw tooLong("line", LINE, in.line(), 1);
            }
            line.appendCodePoint(in.read());
        }
        skipLine(in);
        return line.toString();
    }

    /** Skips the rest of the line, which may have any length. */
    public static void skipLine(Characters in) throws IOException {
        boolean ended = false;
        while (!ended && in.peek() != Characters.END) {
            ended = in.read() == '\n';
        }
    }
}
