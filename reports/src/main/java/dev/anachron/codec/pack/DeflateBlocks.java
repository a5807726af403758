package dev.anachron.codec.pack;

import java.util.Arrays;

/**
 * Writes literals and matches as the blocks of a deflate stream (RFC 1951). Each block has codes
 * for its own content.
 */
final class DeflateBlocks {
    static final int LONGEST_MATCH = 258;
    /** The greatest distance of a match. */
    static final int WINDOW = 1 << 15;

    /** Short enough to adapt to the picture, and long enough that the codes take little space. */
    private static final int BLOCK = 1 << 14;

    private static final int REPEATS_SHIFT = 25;
    private static final int MOST_REPEATS = 64;

    private static final int END_OF_BLOCK = 256;
    private static final int LENGTHS = 257;
    private static final int LONGEST_CODE = 15;
    private static final int LONGEST_LENGTH_CODE = 7;
    /** The order of the code lengths in a block, given by the format. */
    private static final int[] ORDER = {
        16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15
    };

    /** The logarithm of each byte, since only Java's optimising compiler counts leading zeros fast. */
    private static final byte[] LOG2 = new byte[256];

    static {
        for (int i = 2; i < LOG2.length; i++) {
            LOG2[i] = (byte) (LOG2[i / 2] + 1);
        }
    }

    private final Bits bits = new Bits();
    /**
     * For each symbol, the byte of a literal; or three of them and the sign bit; or for a match, from the lowest bit on: its distance
     * minus one (16 bits), its length (9 bits), and how often it is repeated.
     */
    private final int[] symbols = new int[BLOCK];

    private final int[] literals = new int[286];
    private final int[] distances = new int[30];
    private int size;

    void literal(byte value) {
        literals[value & 0xFF]++;
        add(value & 0xFF);
    }

    /** The lowest three bytes as literals, the highest of them first. */
    void literals(int three) {
        literals[(three >> 16) & 0xFF]++;
        literals[(three >> 8) & 0xFF]++;
        literals[three & 0xFF]++;
        add(three | Integer.MIN_VALUE);
    }

    /** A copy of 3 to 258 bytes from 1 to 32,768 bytes before. */
    void match(int length, int distance) {
        literals[lengthCode(length)]++;
        distances[distanceCode(distance - 1)]++;
        add((length << 16) | (distance - 1));
    }

    /** Matches of the greatest length in a row, as empty areas of pictures need them. */
    void longestMatches(int count, int distance) {
        for (int left = count; left > 0; left -= MOST_REPEATS) {
            int repeats = Math.min(left, MOST_REPEATS);
            literals[lengthCode(LONGEST_MATCH)] += repeats;
            distances[distanceCode(distance - 1)] += repeats;
            add(((repeats - 1) << REPEATS_SHIFT) | (LONGEST_MATCH << 16) | (distance - 1));
        }
    }

    /** Ends the stream and returns it. */
    byte[] end() {
        write(true);
        return bits.bytes();
    }

    private void add(int symbol) {
        symbols[size++] = symbol;
        if (size == BLOCK) {
            write(false);
        }
    }

    private void write(boolean last) {
        literals[END_OF_BLOCK]++;
        HuffmanCode literal = HuffmanCode.of(literals, LONGEST_CODE);
        HuffmanCode distance = HuffmanCode.of(distances, LONGEST_CODE);
        bits.add(last ? 1 : 0, 1);
        bits.add(2, 2);
        writeCodes(literal.used(LENGTHS), distance.used(1));
        for (int i = 0; i < size; i++) {
            int symbol = symbols[i];
            if (symbol < 0) {
                literal.write((symbol >> 16) & 0xFF, (symbol >> 8) & 0xFF, symbol & 0xFF, bits);
            } else if (symbol < END_OF_BLOCK) {
                literal.write(symbol, bits);
            } else {
                writeMatch(symbol, literal, distance);
            }
        }
        literal.write(END_OF_BLOCK, bits);
        size = 0;
        Arrays.fill(literals, 0);
        Arrays.fill(distances, 0);
    }

    private void writeMatch(int symbol, HuffmanCode literal, HuffmanCode distance) {
        int length = (symbol & ((1 << REPEATS_SHIFT) - 1)) >>> 16;
        int code = lengthCode(length);
        int more = length - 3;
        int extra = more >= 8 && length < LONGEST_MATCH ? LOG2[more] - 2 : 0;
        int lengthBits = literal.length(code) + extra;
        int lengthValue =
                literal.code(code) | ((more & ((1 << extra) - 1)) << literal.length(code));
        int back = symbol & 0xFFFF;
        code = distanceCode(back);
        extra = back >= 4 ? (code >> 1) - 1 : 0;
        int backBits = distance.length(code) + extra;
        int backValue =
                distance.code(code) | ((back & ((1 << extra) - 1)) << distance.length(code));
        long both = lengthValue | ((long) backValue << lengthBits);
        for (int repeats = symbol >>> REPEATS_SHIFT; repeats >= 0; repeats--) {
            bits.add(both, lengthBits + backBits);
        }
    }

    /** From 8 on, each power of two has four codes; the longest match has one of its own. */
    private static int lengthCode(int length) {
        int more = length - 3;
        if (length == LONGEST_MATCH) {
            return 285;
        }
        if (more < 8) {
            return LENGTHS + more;
        }
        int power = LOG2[more];
        return LENGTHS + 4 * (power - 1) + (more >> (power - 2) & 3);
    }

    /** From 4 on, each power of two has two codes. */
    private static int distanceCode(int back) {
        if (back < 4) {
            return back;
        }
        int power = back < LOG2.length ? LOG2[back] : Byte.SIZE + LOG2[back >> Byte.SIZE];
        return 2 * power + (back >> (power - 1) & 1);
    }

    /**
     * Writes the lengths of both codes, from which a reader derives the codes. They are compressed
     * by a code of their own.
     */
    private void writeCodes(byte[] literal, byte[] distance) {
        byte[] all = Arrays.copyOf(literal, literal.length + distance.length);
        System.arraycopy(distance, 0, all, literal.length, distance.length);
        int[] counts = new int[ORDER.length];
        for (byte length : all) {
            counts[length]++;
        }
        HuffmanCode code = HuffmanCode.of(counts, LONGEST_LENGTH_CODE);
        int given = ORDER.length;
        while (given > 4 && code.length(ORDER[given - 1]) == 0) {
            given--;
        }
        bits.add(literal.length - LENGTHS, 5);
        bits.add(distance.length - 1, 5);
        bits.add(given - 4, 4);
        for (int i = 0; i < given; i++) {
            bits.add(code.length(ORDER[i]), 3);
        }
        for (byte length : all) {
            code.write(length, bits);
        }
    }
}
