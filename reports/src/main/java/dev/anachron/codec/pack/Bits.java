package dev.anachron.codec.pack;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Writes bits one after the other, the lowest of each byte first. */
final class Bits {
    private long[] words = new long[8 * 1024];
    private int size;
    /** The bits that do not fill a word yet. */
    private long open;

    private int count;

    /** Fewer than 64 bits. */
    void add(long value, int bits) {
        open |= value << count;
        count += bits;
        if (count >= Long.SIZE) {
            if (size == words.length) {
                words = Arrays.copyOf(words, 2 * size);
            }
            words[size++] = open;
            count -= Long.SIZE;
            open = value >>> (bits - count);
        }
    }

    /** All bytes; zeros fill the last one. */
    byte[] bytes() {
        byte[] bytes = new byte[size * Long.BYTES + (count + 7) / 8];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(words, 0, size);
        for (int at = size * Long.BYTES; at < bytes.length; at++) {
            bytes[at] = (byte) (open >>> (at % Long.BYTES * Byte.SIZE));
        }
        return bytes;
    }
}
