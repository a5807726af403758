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
    private int position;
    private int filled;
    private int nextCharacter;
    private boolean afterReturn;
    /** Characters after the next one that were already read. */
    private final Queue<Integer> peeked = new ArrayDeque<>();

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
        this.nextCharacter = next();
    }

    /** Reads a part of a text that begins at this line and column. */
    public static Characters of(String text, int line, int column) throws IOException {
        return new Characters(new StringReader(text), text.length() + 1, line, column);
    }

    /** Removes and returns the whole text, which must have no NUL character. */
    public String all() throws IOException, MalformedException {
        return take(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Removes and returns at most this many characters. Only the first two must not be NUL, since a
     * history's values may contain it.
     */
    public String beginning(int most) throws IOException, MalformedException {
        return take(most, 2);
    }

    private String take(int most, int zeroFreeLength) throws IOException, MalformedException {
        StringBuilder rest = new StringBuilder();
        while (nextCharacter != END && rest.length() < most) {
            // UTF-16 without its mark is valid UTF-8 with many zeros.
            if (nextCharacter == 0 && rest.length() < zeroFreeLength) {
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
        return nextCharacter;
    }

    /** Returns at most this many characters up to the end of the line, without removing them. */
    public String peek(int most) throws IOException {
        StringBuilder seen = new StringBuilder();
        Iterator<Integer> known = List.copyOf(peeked).iterator();
        int character = nextCharacter;
        while (character != END && character != '\n' && seen.length() < most) {
            seen.appendCodePoint(character);
            if (known.hasNext()) {
                character = known.next();
            } else {
                character = readNormalised();
                peeked.add(character);
            }
        }
        return seen.toString();
    }

    /** Removes and returns the next character. */
    public int read() throws IOException {
        int character = nextCharacter;
        if (character == '\n') {
            line++;
            column = 1;
        } else {
            column++;
        }
        nextCharacter = next();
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
        while (nextCharacter != END && nextCharacter != '\n') {
            rest.appendCodePoint(read());
        }
        if (nextCharacter == '\n') {
            read();
        }
        return rest.toString();
    }

    /** Reads the next character, with one newline for each end of a line. */
    private int next() throws IOException {
        return peeked.isEmpty() ? readNormalised() : peeked.remove();
    }

    private int readNormalised() throws IOException {
        int character = codePoint();
        if (afterReturn && character == '\n') {
            character = codePoint();
        }
        afterReturn = character == '\r';
        return afterReturn ? '\n' : character;
    }

    private int codePoint() throws IOException {
        int first = readCodeUnit();
        return Character.isHighSurrogate((char) first)
                ? Character.toCodePoint((char) first, (char) readCodeUnit())
                : first;
    }

    private int readCodeUnit() throws IOException {
        if (position == filled) {
            position = 0;
            filled = Math.max(0, in.read(buffer));
        }
        return position < filled ? buffer[position++] : END;
    }
}
