package dev.anachron.base;

/**
 * The hash of a run: 256 bits over all mixed-in words, in order.
 *
 * <p>Four lanes take the words alternately, with the round function of xxHash64 (Yann Collet,
 * 2012). A round is one-to-one in both the word and the lane, and so is the final step. So two runs
 * of equal length that differ in one word always have different hashes; other runs have equal ones
 * only by accident. The hash is not cryptographic: it detects differences, not malice.
 */
public final class Digest {
    private static final long PRIME_1 = 0x9e3779b185ebca87L;
    private static final long PRIME_2 = 0xc2b2ae3d27d4eb4fL;

    /** The first digits of the fraction of pi. */
    private final long[] lanes = {
        0x243f6a8885a308d3L, 0x13198a2e03707344L, 0xa4093822299f31d0L, 0x082efa98ec4e6c89L
    };

    /** Words for the lanes, collected because many at once cost less than one by one. */
    private final long[] waiting = new long[128];

    private int waitingCount;
    private int flushedCount;

    /** The next state of a lane after a word. */
    static long round(long state, long word) {
        return Long.rotateLeft(state + word * PRIME_2, 31) * PRIME_1;
    }

    public void mix(long word) {
        if (waitingCount == waiting.length) {
            flush();
        }
        waiting[waitingCount++] = word;
    }

    /** A short hash of all words so far. More may follow. */
    public long soFar() {
        long state = flushedCount;
        for (long lane : lanes) {
            state = round(state, lane);
        }
        for (int i = 0; i < waitingCount; i++) {
            state = round(state, waiting[i]);
        }
        return state;
    }

    /** Gives the waiting words to the lanes, every fourth word to the same lane. */
    private void flush() {
        long first = lanes[0];
        long second = lanes[1];
        long third = lanes[2];
        long fourth = lanes[3];
        int i = 0;
        for (; i + 3 < waitingCount; i += 4) {
            first = round(first, waiting[i]);
            second = round(second, waiting[i + 1]);
            third = round(third, waiting[i + 2]);
            fourth = round(fourth, waiting[i + 3]);
        }
        lanes[0] = first;
        lanes[1] = second;
        lanes[2] = third;
        lanes[3] = fourth;
        for (; i < waitingCount; i++) {
            lanes[i & 3] = round(lanes[i & 3], waiting[i]);
        }
        flushedCount += waitingCount;
        waitingCount = 0;
    }

    /**
     * Combines two numbers into one word. Multiplication by an odd number is one-to-one, so pairs
     * that differ in one number have different words.
     */
    static long word(long number, long other) {
        return number * PRIME_1 + other;
    }

    /** Mixes in two numbers as one word. */
    public void mix(long number, long other) {
        mix(word(number, other));
    }

    /** Mixes in three numbers as one word. */
    public void mix(long number, long second, long third) {
        mix(word(word(number, second), third));
    }

    public void mix(String text) {
        mix(Fnv.hash(text));
    }

    /** Mixes in the name of a party. */
    public void mix(NodeId party) {
        mix(party.digested);
    }

    /**
     * The hash as 64 hexadecimal digits, each of which depends on every word. Nothing may be mixed
     * in afterwards.
     */
    public String hex() {
        flush();
        long carry = flushedCount;
        for (int i = 0; i < 2 * lanes.length; i++) {
            int lane = i % lanes.length;
            carry = RandomStream.splitMix(carry ^ lanes[lane]);
            lanes[lane] = carry;
        }
        StringBuilder text = new StringBuilder(64);
        for (long lane : lanes) {
            String digits = Long.toHexString(lane);
            text.append("0".repeat(16 - digits.length())).append(digits);
        }
        return text.toString();
    }
}
