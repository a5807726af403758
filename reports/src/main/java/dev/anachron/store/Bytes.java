package dev.anachron.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A growing array of bytes into which a stored trace writes numbers and texts. A natural number
 * takes seven bits per byte, the lowest first; the eighth bit means that more follow. A signed
 * number is mapped to a natural one (0, -1, 1, -2 …). A text is its index in {@link Words} + 1, or
 * else 0 followed by its length and its UTF-8 bytes.
 */
final class Bytes {
    private static final int MAX_NUMBER_BYTES = 10;

    byte[] array;
    int length;

    private final Words words;

    /** An empty array with room for this number of bytes. */
    Bytes(Words words, int room) {
        this.words = words;
        this.array = new byte[room];
    }

    private void ensureRoom(int bytes) {
        if (array.length - length < bytes) {
            array = Arrays.copyOf(array, Math.addExact(2 * array.length, bytes));
        }
    }

    void oneByte(int code) {
        ensureRoom(1);
        array[length++] = (byte) code;
    }

    void natural(long number) {
        ensureRoom(MAX_NUMBER_BYTES);
        length = put(array, length, number);
    }

    void signed(long number) {
        natural(zigzag(number));
    }

    /** Writes a code and a signed number. */
    void signed(int code, long number) {
        ensureRoom(1 + MAX_NUMBER_BYTES);
        array[length] = (byte) code;
        length = put(array, length + 1, zigzag(number));
    }

    /** Writes a code and two signed numbers. */
    void signed(int code, long number, long other) {
        ensureRoom(1 + 2 * MAX_NUMBER_BYTES);
        array[length] = (byte) code;
        length = put(array, put(array, length + 1, zigzag(number)), zigzag(other));
    }

    private static long zigzag(long number) {
        return number << 1 ^ number >> 63;
    }

    private static int put(byte[] to, int from, long number) {
        int at = from;
        long rest = number;
        while ((rest & ~0x7fL) != 0) {
            to[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[at++] = (byte) rest;
        return at;
    }

    void text(String text) {
        int number = words.number(text);
        ensureRoom(MAX_NUMBER_BYTES);
        length = put(array, length, number + 1L);
        if (number == Words.NONE) {
            writeUtf8(text);
        }
    }

    /** Writes a code and a text. */
    void text(int code, String text) {
        int number = words.number(text);
        ensureRoom(1 + MAX_NUMBER_BYTES);
        array[length] = (byte) code;
        length = put(array, length + 1, number + 1L);
        if (number == Words.NONE) {
            writeUtf8(text);
        }
    }

    private void writeUtf8(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        natural(utf8.length);
        ensureRoom(utf8.length);
        System.arraycopy(utf8, 0, array, length, utf8.length);
        length += utf8.length;
    }

    /** Inserts the number of bytes since {@code start} before them. */
    void measure(int start) {
        int measured = length - start;
        int digits = 1;
        for (int rest = measured >>> 7; rest != 0; rest >>>= 7) {
            digits++;
        }
        ensureRoom(digits);
        System.arraycopy(array, start, array, start + digits, measured);
        length = start;
        natural(measured);
        length += measured;
    }
}
