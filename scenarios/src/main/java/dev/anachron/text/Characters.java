package dev.anachron.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Queue;

/**
 * Reads the characters of a text file one at a time, with line and column. The file may not fit
 * into memory. It can be in UTF-8 or UTF-16, with or without a byte-order mark. Every end of a line
 * is one newline here.
 */
public final class Characters {
    /** The value of {@link #peek} at the end. */
    public static final int END = -1;

    /** The number of bytes that show whether a file is a text. */
    private static final int BEGINNING = 512;

    private static final int BYTE_ORDER_MARK = 0xfeff;
    /** The most common old encoding, in which Excel saves CSV files in western countries. */
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private final InputStream in;
    private final byte[] buffer;
    private final Encoding encoding;
    private int at;
    private int filled;
    private int ahead;
    private boolean afterReturn;
    /** Characters after the next one that were already read. */
    private final Queue<Integer> later = new ArrayDeque<>();

    private int line = 1;
    private int column = 1;

    public Characters(InputStream in) throws IOException, MalformedException {
        this.in = in;
        this.buffer = new byte[1 << 16];
        this.filled = in.readNBytes(buffer, 0, BEGINNING);
        this.encoding = Encoding.of(Arrays.copyOf(buffer, filled));
        if (encoding == Encoding.UTF_16LE && filled >= 4 && buffer[2] == 0 && buffer[3] == 0) {
            throw new MalformedException(1, 1, "this is UTF-32; save the file as UTF-8");
        }
        if (encoding == Encoding.UTF_8 && isBinary(buffer, filled)) {
            throw new MalformedException(
                    1, 1, "this is not a text file; save or export it as text in UTF-8");
        }
        this.ahead = next();
        if (ahead == BYTE_ORDER_MARK) {
            this.ahead = next();
        }
    }

    private Characters(byte[] utf8, int line, int column) throws IOException, MalformedException {
        this.in = InputStream.nullInputStream();
        this.buffer = utf8;
        this.filled = utf8.length;
        this.encoding = Encoding.UTF_8;
        this.line = line;
        this.column = column;
        this.ahead = next();
    }

    /**
     * Whether there are several control characters that no text has. Zeros do not count, since they
     * may be UTF-16 that was appended, which has a better message.
     */
    private static boolean isBinary(byte[] bytes, int length) {
        int controls = 0;
        for (int i = 0; i < length; i++) {
            int one = bytes[i];
            controls += (one > 0 && one < 8) || (one > 0x0d && one < 0x1a) ? 1 : 0;
        }
        return controls > 1;
    }

    /** Reads a part of a text that begins at this line and column. */
    public static Characters of(String text, int line, int column)
            throws IOException, MalformedException {
        return new Characters(text.getBytes(StandardCharsets.UTF_8), line, column);
    }

    /** Returns the next character without removing it. */
    public int peek() {
        return ahead;
    }

    /** Returns at most this many characters up to the end of the line, without removing them. */
    public String peek(int most) throws IOException, MalformedException {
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
    public int read() throws IOException, MalformedException {
        int character = ahead;
        if (character == '\n') {
            line++;
            column = 1;
        } else {
            column++;
        }
        boolean plain = at < filled && buffer[at] >= ' ' && encoding == Encoding.UTF_8;
        ahead = plain && !afterReturn && later.isEmpty() ? buffer[at++] : next();
        return character;
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    /** Removes and returns the rest of the line, without its end. */
    public String restOfLine() throws IOException, MalformedException {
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
    private int next() throws IOException, MalformedException {
        return later.isEmpty() ? decoded() : later.remove();
    }

    private int decoded() throws IOException, MalformedException {
        int character = decode();
        if (afterReturn && character == '\n') {
            character = decode();
        }
        afterReturn = character == '\r';
        return afterReturn ? '\n' : character;
    }

    private int decode() throws IOException, MalformedException {
        if (encoding != Encoding.UTF_8) {
            return utf16();
        }
        int first = nextByte();
        if (first < 0x80) {
            return first;
        }
        int more = first >= 0xf0 && first < 0xf5 ? 3 : first >= 0xe0 ? 2 : first >= 0xc2 ? 1 : 0;
        if (more == 0 || first >= 0xf5) {
            throw notUtf8(first);
        }
        int character = first & (0x3f >> more);
        for (int i = 0; i < more; i++) {
            int next = nextByte();
            if ((next & 0xc0) != 0x80 || next == END) {
                throw notUtf8(first);
            }
            character = character << 6 | (next & 0x3f);
        }
        boolean tooLong = character < (more == 2 ? 0x800 : more == 3 ? 0x10000 : 0);
        if (tooLong || character > 0x10ffff || surrogate(character)) {
            throw notUtf8(first);
        }
        return character;
    }

    private int utf16() throws IOException, MalformedException {
        int first = unit();
        if (first == END || !surrogate(first)) {
            return first;
        }
        int second = Character.isHighSurrogate((char) first) ? unit() : END;
        if (second == END || !Character.isLowSurrogate((char) second)) {
            throw halfCharacter();
        }
        return Character.toCodePoint((char) first, (char) second);
    }

    private int unit() throws IOException, MalformedException {
        int first = nextByte();
        if (first == END) {
            return END;
        }
        int second = nextByte();
        if (second == END) {
            throw halfCharacter();
        }
        return encoding == Encoding.UTF_16LE ? second << 8 | first : first << 8 | second;
    }

    private static boolean surrogate(int character) {
        return character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
    }

    private MalformedException halfCharacter() {
        return new MalformedException(
                line,
                column,
                "half a character of UTF-16; was the file cut off, or was text in another encoding"
                        + " appended? Save the whole file as UTF-8");
    }

    private MalformedException notUtf8(int first) {
        String inWindows = new String(new byte[] {(byte) first}, WINDOWS);
        boolean known = first >= 0x80 && !inWindows.equals("\ufffd");
        return new MalformedException(
                line,
                column,
                String.format(
                        Locale.ROOT,
                        "this is not UTF-8, but an older encoding such as %s; save the file as UTF-8",
                        known
                                ? String.format(
                                        Locale.ROOT,
                                        "Windows-1252, where the byte %X is '%s'",
                                        first,
                                        inWindows)
                                : "DOS 850"));
    }

    private int nextByte() throws IOException {
        if (at == filled) {
            filled = in.read(buffer);
            at = 0;
            if (filled <= 0) {
                filled = 0;
                return END;
            }
        }
        return buffer[at++] & 0xff;
    }
}
