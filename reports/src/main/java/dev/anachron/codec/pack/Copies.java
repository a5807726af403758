package dev.anachron.codec.pack;

/**
 * Finds earlier copies of the next bytes by the last positions with the same four bytes. A match is
 * postponed if a longer one begins at the next byte.
 */
final class Copies {
    private static final int WINDOW = DeflateBlocks.WINDOW;
    private static final int SHORTEST = 4;
    /** The number of positions that are tried. Twice as many would save only 1 %. */
    private static final int PLACES = 12;
    /** After a match of this length, no other position and no later beginning is tried. */
    private static final int LONG_ENOUGH = 96;

    private static final int HASH_BITS = 15;

    private final byte[] content;
    /** By the hash of four bytes, the last position with this hash plus one; 0 for none. */
    private final int[] latest = new int[1 << HASH_BITS];
    /** For each position within the window, the previous one with the same hash plus one. */
    private final int[] before = new int[WINDOW];

    private final DeflateBlocks blocks = new DeflateBlocks();
    /** Positions before this one are in the tables. */
    private int entered;

    /** The length of the last match. */
    private int length;

    private int distance;

    Copies(byte[] content) {
        this.content = content;
    }

    byte[] packed() {
        int at = 0;
        while (at < content.length) {
            if (!find(at, SHORTEST - 1)) {
                blocks.literal(content[at++]);
                continue;
            }
            int copy = length;
            int back = distance;
            while (copy < LONG_ENOUGH && find(at + 1, copy)) {
                blocks.literal(content[at++]);
                copy = length;
                back = distance;
            }
            blocks.match(copy, back);
            at += copy;
        }
        return blocks.end();
    }

    /** Finds a match that is longer than {@code atLeast}; returns whether there is one. */
    private boolean find(int at, int atLeast) {
        while (entered < at) {
            enter(entered);
        }
        int most = Math.min(DeflateBlocks.LONGEST_MATCH, content.length - at);
        if (most <= atLeast) {
            return false;
        }
        length = atLeast;
        int place = enter(at);
        for (int tries = PLACES; tries > 0 && place >= 0 && at - place < WINDOW; tries--) {
            // Only a longer match has the same byte at the end of the best one so far.
            if (content[place + length] == content[at + length]) {
                int same = same(place, at, most);
                if (same > length) {
                    length = same;
                    distance = at - place;
                    if (same == most || same >= LONG_ENOUGH) {
                        break;
                    }
                }
            }
            place = before[place & (WINDOW - 1)] - 1;
        }
        return length > atLeast;
    }

    private int same(int place, int at, int most) {
        int same = 0;
        while (same < most && content[place + same] == content[at + same]) {
            same++;
        }
        return same;
    }

    /** Adds the next position; returns the previous one with the same hash, or -1. */
    private int enter(int at) {
        entered = at + 1;
        if (at + SHORTEST > content.length) {
            return -1;
        }
        int four = (content[at] & 0xFF)
                | (content[at + 1] & 0xFF) << 8
                | (content[at + 2] & 0xFF) << 16
                | content[at + 3] << 24;
        // Multiplicative hashing with the golden ratio (Knuth, volume 3, 6.4).
        int hash = (four * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
        int place = latest[hash];
        latest[hash] = at + 1;
        before[at & (WINDOW - 1)] = place;
        return place - 1;
    }
}
