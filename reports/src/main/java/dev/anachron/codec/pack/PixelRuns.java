package dev.anachron.codec.pack;

import static dev.anachron.codec.pack.Differences.BYTES;

/**
 * Compresses the {@link Differences} of a picture by runs of one pixel, and otherwise by the last place
 * with the same two pixels.
 */
final class PixelRuns {
    private static final int LONGEST = DeflateBlocks.LONGEST_MATCH / BYTES;
    /** A copy of one pixel takes as many bits as its bytes. */
    private static final int SHORTEST_COPY = 2;
    /** A run of this length is used without a search for a longer copy. */
    private static final int GOOD_RUN = 3;
    /** Copies mostly begin where an earlier one did, so of a long one only the beginning is remembered. */
    private static final int REMEMBERED = 8;

    /** This many pixels that equal those above are written without any search. */
    private static final int LONG_GAP = 8;

    private static final int HASH_BITS = 14;

    private final Differences differences;
    private final int[] ring;
    private final int width;
    /** No pixel that is further back than this is within the window. */
    private final int reach;

    private final DeflateBlocks blocks = new DeflateBlocks();
    /** By the hash of two pixels, the number of the last pixel at which they began plus one; 0 for none. */
    private final int[] places = new int[1 << HASH_BITS];

    private int line;
    /** Where this line begins and ends in the ring. */
    private int start;

    private int end;

    /** Prepares for pixels with red, green and blue in their lowest three bytes, line after line. */
    PixelRuns(int[] pixels, int width, Deflate.Changes changes) {
        int within = DeflateBlocks.WINDOW / (1 + BYTES * width) + 2;
        this.differences = new Differences(pixels, width, within, changes);
        this.ring = differences.ring;
        this.width = width;
        this.reach = DeflateBlocks.WINDOW / BYTES;
    }

    /** The deflate stream. */
    byte[] packed() {
        for (line = 0; line < differences.height(); line++) {
            differences.add(line);
            start = differences.start(line);
            end = start + width;
            blocks.literal(Differences.FILTER_UP);
            int at = start;
            while (at < end) {
                at += write(at);
            }
        }
        return blocks.end();
    }

    /** The checksum of the lines, once they are packed. */
    int checksum() {
        return differences.checksum();
    }

    /** Writes a run, a copy or one pixel; returns the number of pixels. */
    private int write(int at) {
        int zeros = differences.zeros[at - start];
        if (zeros >= LONG_GAP) {
            blocks.literal((byte) 0);
            repeat(BYTES * zeros - 1, 1);
            return zeros;
        }
        int run = at > start && ring[at] == ring[at - 1]
                ? Differences.same(ring, at - 1, ring, at, end - at)
                : 0;
        int copied = run < GOOD_RUN ? copy(at, Math.max(SHORTEST_COPY, run + 1)) : 0;
        if (copied > 0) {
            return copied;
        }
        if (run > 0) {
            repeat(BYTES * run, ring[at] == 0 ? 1 : BYTES);
            return run;
        }
        blocks.literals(ring[at]);
        return 1;
    }

    /** Repeats the latest bytes. A rest that is too short for a match only occurs among zeros. */
    private void repeat(int bytes, int distance) {
        blocks.longestMatches(bytes / DeflateBlocks.LONGEST_MATCH, distance);
        int rest = bytes % DeflateBlocks.LONGEST_MATCH;
        if (rest >= BYTES) {
            blocks.match(rest, distance);
        } else {
            for (int i = 0; i < rest; i++) {
                blocks.literal((byte) 0);
            }
        }
    }

    /** Writes a copy of at least so many earlier pixels; returns their number, or 0 if there is none. */
    private int copy(int at, int atLeast) {
        int place = remember(at);
        if (place < 0 || line * width - place > reach) {
            return 0;
        }
        int before = place / width;
        int x = place - before * width;
        long distance = (long) BYTES * (line * width + at - start - place) + (line - before);
        if (distance > DeflateBlocks.WINDOW) {
            return 0;
        }
        int most = Math.min(LONGEST, Math.min(end - at, width - x));
        int length = Differences.same(ring, differences.start(before) + x, ring, at, most);
        if (length < atLeast) {
            return 0;
        }
        blocks.match(BYTES * length, (int) distance);
        for (int i = at + 1; i < at + Math.min(length, REMEMBERED); i++) {
            remember(i);
        }
        return length;
    }

    /** Enters a pixel into the table; returns the number of the latest earlier one with the same hash, or -1. */
    private int remember(int at) {
        // The highest bits of products with odd numbers (Knuth, volume 3, 6.4).
        int hash = ((ring[at] * 0x9E3779B1 + ring[at + 1]) * 0x85EBCA6B) >>> (32 - HASH_BITS);
        int place = places[hash] - 1;
        places[hash] = line * width + at - start + 1;
        return place;
    }
}
