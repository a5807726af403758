package dev.anachron.check.linearizability;

/**
 * The layout of the counts at the end of a row, which is one state of a search as an array of longs
 * ("words"). Each count says how many calls of one kind the search has placed. Small counts share a
 * word. The top bit of each count stays 0, so that one subtraction compares all counts of a word.
 *
 * @param kinds the number of counts
 * @param bits the bits of each count
 * @param words the words that they take
 */
record PackedCounts(int kinds, int bits, int words) {
    private static final int SMALL_BITS = 16;

    /**
     * Lays out the counts.
     *
     * @param most the greatest value of any count
     */
    static PackedCounts of(int kinds, int most) {
        int bits = most < 1 << (SMALL_BITS - 1) ? SMALL_BITS : Long.SIZE;
        int each = Long.SIZE / bits;
        return new PackedCounts(kinds, bits, (kinds + each - 1) / each);
    }

    /** A mask of the top bits of all counts in a word. */
    long tops() {
        return bits == Long.SIZE ? Long.MIN_VALUE : 0x8000_8000_8000_8000L;
    }

    /** The count of a kind. */
    long get(long[] row, int kind) {
        return row[word(row, kind)] << (Long.SIZE - bits - shift(kind)) >>> (Long.SIZE - bits);
    }

    void increment(long[] row, int kind) {
        row[word(row, kind)] += 1L << shift(kind);
    }

    private int word(long[] row, int kind) {
        return row.length - words + kind * bits / Long.SIZE;
    }

    private int shift(int kind) {
        return kind * bits % Long.SIZE;
    }
}
