package dev.anachron.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads the characters of a text file one at a time, with line and column. The file may not fit
 * into memory. Every end of a line is one newline here.
 */
public final class Characters {
    /** The value of {@link #peek} at the end. */
    public static final int END = -1;

    private static final int BUFFER = 1 << 13;

    private final Reader in;
    private final char[] buffer;
    private int at;
    private int filled;
    private int ahead;
    private boolean afterReturn;
    /** Characters after the next one that were already read. */
    private final Queue<Integer> later = new ArrayDeque<>();

    private int line;
    private int column;

    /**
     * Reads UTF-8, or the encoding that a byte order mark names. Other bytes cause an exception,
     * which {@link SavedText#reason} explains.
     */
    public Characters(InputStream in) throws IOException {
        this(new YamlUnicodeReader(in), BUFFER, 1, 1);
    }

    private Characters(Reader in, int buffered, int line, int column) throws IOException {
        this.in = in;
        this.buffer = new char[buffered];
        this.line = line;
        this.column = column;
        this.ahead = next();
    }

    /** Reads a part of a text that begins at this line and column. */
    public static Characters of(String text, int line, int column) throws IOException {
        return new Characters(new StringReader(text), text.length() + 1, line, column);
    }

    /** Removes and returns the whole text, which must have no zero. */
    public String all() throws IOException, MalformedException {
        return take(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Removes and returns the first characters of a history, whose values may have zeros. */
    public String beginning(int most) throws IOException, MalformedException {
        return take(most, 2);
    }

    private String take(int most, int withoutZero) throws IOException, MalformedException {
        StringBuilder rest = new StringBuilder();
        while (ahead != END && rest.length() < most) {
            // UTF-16 without its mark is valid UTF-8 with many zeros.
            if (ahead == 0 && rest.length() < withoutZero) {
                throw new MalformedException(
                        line,
                        column,
                        "this is not UTF-8 text, but has a zero byte as in UTF-16; save the file as UTF-8");
            }
            rest.appendCodePoint(read());
        }
        return rest.toString();
    }

    /** Returns the next character without removing it. */
    public int peek() {
        return ahead;
    }

    /** Returns at most this many characters up to the end of the line, without removing them. */
    public String peek(int most) throws IOException {
        StringBuilder seen = new StringBuilder();
        Iterator<Integer> known = List.copyOf(later).iterator();
        int character = ahead;
        while (character != END && character != '\n' && seen.length() < most) {
            seen.appendCodePoint(character);
            if (known.hasNext()) {
                character = known.next();
            } else {
                character = decoded();
                later.add(character);
            }
        }
        return seen.toString();
    }

    /** Removes and returns the next character. */
    public int read() throws IOException {
        int character = ahead;
        if (character == '\n') {
            line++;
            column = 1;
        } else {
            column++;
        }
        ahead = next();
        return character;
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    /** Removes and returns the rest of the line, without its end. */
    public String restOfLine() throws IOException {
        StringBuilder rest = new StringBuilder();
        while (ahead != END && ahead != '\n') {
            rest.appendCodePoint(read());
        }
        if (ahead == '\n') {
            read();
        }
        return rest.toString();
    }

    /** Reads the next character, with one newline for each end of a line. */
    private int next() throws IOException {
        return later.isEmpty() ? decoded() : later.remove();
    }

    private int decoded() throws IOException {
        int character = codePoint();
        if (afterReturn && character == '\n') {
            character = codePoint();
        }
        afterReturn = character == '\r';
        return afterReturn ? '\n' : character;
    }

    private int codePoint() throws IOException {
        int first = unit();
        return Character.isHighSurrogate((char) first)
                ? Character.toCodePoint((char) first, (char) unit())
                : first;
    }

    private int unit() throws IOException {
        if (at == filled) {
            at = 0;
            filled = Math.max(0, in.read(buffer));
        }
        return at < filled ? buffer[at++] : END;
    }
}
