package dev.anachron.codec.json;

import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes JSON (RFC 8259) token by token, so that large data needs no tree. */
public final class JsonWriter {
    private static final String HEX = "0123456789ABCDEF";
    private static final int BILLION = 1_000_000_000;

    private static final int[] POWERS = {
        1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000, BILLION
    };

    /** By character of Latin-1, whether it needs no escape. */
    private static final boolean[] PLAIN = new boolean[256];

    static {
        for (char character = ' '; character < PLAIN.length; character++) {
            PLAIN[character] = character != '"' && character != '\\';
        }
    }

    private final boolean indented;

    /** Not a StringBuilder, whose methods take several times as long in a browser. */
    private char[] text = new char[256];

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
    public void endLine(Writer out) throws IOException {
        append('\n');
        out.write(text, 0, size);
        size = 0;
    }

    /** The text so far. */
    public String text() {
        return new String(text, 0, size);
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
        int length = string.length();
        reserve(length + 2);
        char[] to = text;
        int start = size + 1;
        to[start - 1] = '"';
        for (int at = 0; at < length; at++) {
            char character = string.charAt(at);
            if (character >= PLAIN.length || !PLAIN[character]) {
                size = start + at;
                escapeFrom(at, string);
                append('"');
                return;
            }
            to[start + at] = character;
        }
        to[start + length] = '"';
        size = start + length + 1;
    }

    /**
     * Escapes only quotes, backslashes, control characters, and halves of pairs that UTF-8 cannot
     * hold.
     */
    private void escapeFrom(int from, String string) {
        int at = from;
        while (at < string.length()) {
            char character = string.charAt(at++);
            if (character < PLAIN.length ? PLAIN[character] : !Character.isSurrogate(character)) {
                append(character);
            } else if (at < string.length()
                    && Character.isSurrogatePair(character, string.charAt(at))) {
                append(character);
                append(string.charAt(at++));
            } else {
                escape(character);
            }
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
        char[] to = text;
        int first = size;
        int rest = number;
        for (int at = first + count - 1; at >= first; at--) {
            int tenth = rest / 10;
            to[at] = (char) ('0' + rest - 10 * tenth);
            rest = tenth;
        }
        size = first + count;
    }

    private void append(char character) {
        reserve(1);
        text[size++] = character;
    }

    private void append(String string) {
        reserve(string.length());
        string.getChars(0, string.length(), text, size);
        size += string.length();
    }

    private void reserve(int more) {
        if (size + more > text.length) {
            text = Arrays.copyOf(text, Math.max(size + more, 2 * text.length));
        }
    }
}
