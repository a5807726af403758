package dev.anachron.codec.json;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes JSON (RFC 8259) token by token, so that large data needs no tree. */
public final class JsonWriter {
    private static final String HEX = "0123456789ABCDEF";
    private static final int[] FIRST_BYTES = {0x00, 0xC0, 0xE0, 0xF0};
    private static final int BILLION = 1_000_000_000;

    private static final int[] POWERS = {
        1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000, BILLION
    };

    /** By character of ASCII, whether it needs no escape. */
    private static final boolean[] PLAIN = new boolean[128];

    static {
        for (char character = ' '; character < PLAIN.length; character++) {
            PLAIN[character] = character != '"' && character != '\\';
        }
    }

    private final boolean indented;

    /** In UTF-8, since encoding a long trace afterwards takes as long as making it. */
    private byte[] text = new byte[256];

    private int size;
    private int depth;

    /** Whether the innermost open object or array has no member yet. */
    private boolean empty;

    private boolean afterName;

    private JsonWriter(boolean indented) {
        this.indented = indented;
    }

    /** Writes without white space. */
    public static JsonWriter compact() {
        return new JsonWriter(false);
    }

    /** Writes each member on a line of its own. */
    static JsonWriter indented() {
        return new JsonWriter(true);
    }

    public JsonWriter beginObject() {
        return begin('{');
    }

    public JsonWriter endObject() {
        return end('}');
    }

    public JsonWriter beginArray() {
        return begin('[');
    }

    public JsonWriter endArray() {
        return end(']');
    }

    /** The key of the next value. */
    public JsonWriter name(String name) {
        separate();
        quote(name);
        if (indented) {
            append(" : ");
        } else {
            append(':');
        }
        afterName = true;
        return this;
    }

    public JsonWriter value(@Nullable String string) {
        if (string == null) {
            return nullValue();
        }
        separate();
        quote(string);
        return this;
    }

    public JsonWriter value(long number) {
        separate();
        if (number >= 0 && number <= Integer.MAX_VALUE) {
            digits((int) number, 1);
        } else if (number < 0 && number >= -Integer.MAX_VALUE) {
            append('-');
            digits(-(int) number, 1);
        } else if (number > 0 && number / BILLION <= Integer.MAX_VALUE) {
            digits((int) (number / BILLION), 1);
            digits((int) (number % BILLION), 9);
        } else {
            append(Long.toString(number));
        }
        return this;
    }

    public JsonWriter value(boolean truth) {
        return raw(truth ? "true" : "false");
    }

    public JsonWriter nullValue() {
        return raw("null");
    }

    /** A value that is JSON already. */
    public JsonWriter raw(String json) {
        separate();
        append(json);
        return this;
    }

    /** Ends a line of a file with one value per line, and moves the text there. */
    public void endLine(OutputStream out) throws IOException {
        append('\n');
        out.write(text, 0, size);
        size = 0;
    }

    /** The text so far. */
    public String text() {
        return new String(text, 0, size, StandardCharsets.UTF_8);
    }

    private JsonWriter begin(char bracket) {
        separate();
        append(bracket);
        depth++;
        empty = true;
        return this;
    }

    private JsonWriter end(char bracket) {
        depth--;
        if (indented && empty) {
            append(' ');
        } else {
            indent();
        }
        append(bracket);
        empty = false;
        return this;
    }

    private void separate() {
        if (afterName) {
            afterName = false;
        } else if (depth > 0) {
            if (!empty) {
                append(',');
            }
            empty = false;
            indent();
        }
    }

    private void indent() {
        if (indented) {
            append('\n');
            append("  ".repeat(depth));
        }
    }

    private void quote(String string) {
        append('"');
        int at = copyPlain(string, 0);
        while (at < string.length()) {
            int character = string.codePointAt(at);
            encode(character);
            at = copyPlain(string, at + Character.charCount(character));
        }
        append('"');
    }

    /** Copies up to the first character that needs more than a byte, and returns its index. */
    private int copyPlain(String string, int from) {
        int length = string.length();
        reserve(length - from);
        byte[] to = text;
        int offset = size - from;
        boolean[] plain = PLAIN;
        int at = from;
        for (; at < length; at++) {
            char character = string.charAt(at);
            if (character >= plain.length || !plain[character]) {
                break;
            }
            to[offset + at] = (byte) character;
        }
        size = offset + at;
        return at;
    }

    /** Writes UTF-8 (RFC 3629, section 3). Quotes, backslashes, control characters and halves of pairs are escaped. */
    private void encode(int character) {
        if (character < PLAIN.length
                || (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE)) {
            escape((char) character);
            return;
        }
        int following = character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
        reserve(following + 1);
        text[size++] = (byte) (FIRST_BYTES[following] | (character >> (6 * following)));
        for (int shift = 6 * (following - 1); shift >= 0; shift -= 6) {
            text[size++] = (byte) (0x80 | ((character >> shift) & 0x3F));
        }
    }

    private void escape(char character) {
        append('\\');
        switch (character) {
            case '"', '\\' -> append(character);
            case '\b' -> append('b');
            case '\t' -> append('t');
            case '\n' -> append('n');
            case '\f' -> append('f');
            case '\r' -> append('r');
            default -> {
                append('u');
                for (int shift = 12; shift >= 0; shift -= 4) {
                    append(HEX.charAt((character >> shift) & 15));
                }
            }
        }
    }

    /** Takes an int, since a browser divides longs slowly. */
    private void digits(int number, int atLeast) {
        int count = atLeast;
        while (count < POWERS.length && number >= POWERS[count]) {
            count++;
        }
        reserve(count);
        byte[] to = text;
        int first = size;
        int rest = number;
        for (int at = first + count - 1; at >= first; at--) {
            int tenth = rest / 10;
            to[at] = (byte) ('0' + rest - 10 * tenth);
            rest = tenth;
        }
        size = first + count;
    }

    private void append(char ascii) {
        reserve(1);
        text[size++] = (byte) ascii;
    }

    private void append(String string) {
        byte[] bytes = string.getBytes(StandardCharsets.UTF_8);
        reserve(bytes.length);
        System.arraycopy(bytes, 0, text, size, bytes.length);
        size += bytes.length;
    }

    private void reserve(int more) {
        if (size + more > text.length) {
            grow(more);
        }
    }

    private void grow(int more) {
        text = Arrays.copyOf(text, Math.max(size + more, 2 * text.length));
    }
}
