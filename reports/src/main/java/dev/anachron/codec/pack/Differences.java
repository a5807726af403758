package dev.anachron.codec.pack;

import java.util.Arrays;

/**
 * The lines of a picture as PNG compresses them: the number of the filter, and then the difference of
 * each pixel to the one above, in three bytes. Only the latest lines are kept, with one number per pixel.
 * The checksum (RFC 1950) is computed at the same time, since zeros do not change it and need not be read
 * again.
 */
final class Differences {
    static final byte FILTER_UP = 2;
    static final int BYTES = 3;

    private static final int SHORT_STRETCH = 8;
    private static final int ADLER = 65_521;
    private static final int HIGHEST_BITS = 0x808080;
    private static final int COLOUR = 0xFFFFFF;

    /** The latest lines in a ring, and one more number so that the last pixel has a neighbour. */
    final int[] ring;

    final int width;

    /** At the beginning of each stretch of zeros in the latest line, its length. */
    final int[] zeros;

    private final int[] pixels;
    private final int lines;
    private final int[] black;
    private final Deflate.Changes changes;

    /** The sum of all bytes, and the sum of all values of that sum. */
    private long sum = 1;

    private long sums;

    /**
     * Prepares the first line.
     *
     * @param pixels line after line, with red, green and blue in their lowest three bytes
     * @param lines the number of lines to keep
     */
    Differences(int[] pixels, int width, int lines, Deflate.Changes changes) {
        this.changes = changes;
        this.pixels = pixels;
        this.width = width;
        this.lines = lines;
        this.ring = new int[lines * width + 1];
        this.black = new int[width];
        this.zeros = new int[width];
    }

    int height() {
        return pixels.length / width;
    }

    /** The place of a line's first pixel in the ring. */
    int start(int line) {
        return line % lines * width;
    }

    /** Puts a line into the ring; the one above it must have been the last. */
    void add(int line) {
        int from = line * width;
        int start = start(line);
        int[] others = line == 0 ? black : pixels;
        int above = Math.max(0, from - width);
        System.arraycopy(black, 0, ring, start, width);
        System.arraycopy(black, 0, zeros, 0, width);
        sum += FILTER_UP;
        sums += sum * (1 + BYTES * width);
        int x = 0;
        int changedFrom = 0;
        while (x < width) {
            int now = pixels[from + x];
            int then = others[above + x];
            if (((now ^ then) & COLOUR) == 0) {
                // The fourth byte of a pixel is undefined, and must not end a stretch.
                int first = x;
                do {
                    x += Math.max(1, same(pixels, from + x, others, above + x, width - x));
                } while (x < width && ((pixels[from + x] ^ others[above + x]) & COLOUR) == 0);
                zeros[first] = x - first;
                tell(line, changedFrom, first);
                changedFrom = x;
            } else {
                // With its highest bit set, no byte borrows from the next.
                int low = (now | HIGHEST_BITS) - (then & ~HIGHEST_BITS);
                int difference = (low ^ ((now ^ ~then) & HIGHEST_BITS)) & COLOUR;
                int green = (difference >> 8) & 0xFF;
                int blue = difference & 0xFF;
                long all = (long) (difference >> 16) + green + blue;
                sum += all;
                sums += all * BYTES * (width - x) - green - 2L * blue;
                ring[start + x++] = difference;
            }
        }
        tell(line, changedFrom, width);
        sum %= ADLER;
        sums %= ADLER;
    }

    private void tell(int line, int fromX, int toX) {
        if (fromX < toX) {
            changes.between(line, fromX, toX);
        }
    }

    /** What {@link java.util.zip.Adler32} gives for the lines so far. */
    int checksum() {
        return (int) ((sums << 16) | sum);
    }

    /** The number of equal pixels from both places on, up to a limit. */
    static int same(int[] some, int at, int[] others, int otherAt, int most) {
        // Most stretches are too short to be worth a call that compares many at a time.
        int few = Math.min(most, SHORT_STRETCH);
        for (int same = 0; same < few; same++) {
            if (some[at + same] != others[otherAt + same]) {
                return same;
            }
        }
        int differs = Arrays.mismatch(some, at, at + most, others, otherAt, otherAt + most);
        return differs < 0 ? most : differs;
    }
}
