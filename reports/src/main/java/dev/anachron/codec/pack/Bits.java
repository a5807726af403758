package dev.anachron.codec.pack;

import java.util.Arrays;

/** Writes bits one after the other, the lowest of each byte first. */
final class Bits {
    private byte[] bytes = new byte[64 * 1024];
    private int size;
    /** The bits that do not fill four bytes yet. */
    private long open;

    private int count;

    /** At most 32 bits. */
    void add(int value, int bits) {
        open |= (long) value << count;
        count += bits;
        if (count >= Integer.SIZE) {
            putFour();
        }
    }

    /** All bytes; zeros fill the last one. */
    byte[] bytes() {
        int length = size + (count + 7) / 8;
        putFour();
        return Arrays.copyOf(bytes, length);
    }

    private void putFour() {
        if (size == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * size);
        }
        int four = (int) open;
        bytes[size] = (byte) four;
        bytes[size + 1] = (byte) (four >> 8);
        bytes[size + 2] = (byte) (four >> 16);
        bytes[size + 3] = (byte) (four >> 24);
        size += 4;
        open >>>= Integer.SIZE;
        count -= Integer.SIZE;
    }
}
