package dev.anachron.codec.pack;

import java.util.Arrays;

/**
 * Assigns bits to symbols, fewer to frequent ones, in the canonical form of deflate (RFC 1951,
 * 3.2.2).
 */
final class HuffmanCode {
    private final byte[] lengths;
    private final int[] codes;

    private HuffmanCode(byte[] lengths) {
        this.lengths = lengths;
        this.codes = codes(lengths);
    }

    /** The code for symbols with these frequencies and at most this many bits per symbol. */
    static HuffmanCode of(int[] counts, int longest) {
        int[] weights = counts.clone();
        // A code needs two symbols to be complete.
        for (int i = 0, used = used(weights); used < 2; i++) {
            if (weights[i] == 0) {
                weights[i] = 1;
                used++;
            }
        }
        byte[] lengths = lengths(weights);
        while (longest(lengths) > longest) {
            // More similar weights make a flatter tree.
            for (int i = 0; i < weights.length; i++) {
                weights[i] = (weights[i] + 1) >> 1;
            }
            lengths = lengths(weights);
        }
        return new HuffmanCode(lengths);
    }

    int length(int symbol) {
        return lengths[symbol];
    }

    /** The bits of a symbol, the first one lowest. */
    int code(int symbol) {
        return codes[symbol];
    }

    /** The lengths of the codes up to the last one in use, but at least this many. */
    byte[] used(int least) {
        int size = lengths.length;
        while (size > least && lengths[size - 1] == 0) {
            size--;
        }
        return Arrays.copyOf(lengths, size);
    }

    void write(int symbol, Bits bits) {
        bits.add(codes[symbol], lengths[symbol]);
    }

    /** Writes three symbols at once, which is faster. */
    void write(int first, int second, int third, Bits bits) {
        int one = lengths[first];
        int two = one + lengths[second];
        bits.add(
                codes[first] | ((long) codes[second] << one) | ((long) codes[third] << two),
                two + lengths[third]);
    }

    private static int used(int[] weights) {
        return (int) Arrays.stream(weights).filter(weight -> weight > 0).count();
    }

    private static int longest(byte[] lengths) {
        int longest = 0;
        for (byte length : lengths) {
            longest = Math.max(longest, length);
        }
        return longest;
    }

    /**
     * Builds Huffman's tree: the two lightest nodes get a parent until one node is left. Parents
     * are created in the order of their weights.
     */
    private static byte[] lengths(int[] weights) {
        long[] leaves = new long[used(weights)];
        int size = 0;
        for (int i = 0; i < weights.length; i++) {
            if (weights[i] > 0) {
                leaves[size++] = ((long) weights[i] << 16) | i;
            }
        }
        Arrays.sort(leaves);
        int nodes = 2 * size - 1;
        long[] weight = new long[nodes];
        int[] parent = new int[nodes];
        for (int i = 0; i < size; i++) {
            weight[i] = leaves[i] >> 16;
        }
        int leaf = 0;
        int inner = size;
        for (int made = size; made < nodes; made++) {
            for (int child = 0; child < 2; child++) {
                boolean light = leaf < size && (inner == made || weight[leaf] <= weight[inner]);
                int lightest = light ? leaf++ : inner++;
                weight[made] += weight[lightest];
                parent[lightest] = made;
            }
        }
        int[] depth = new int[nodes];
        byte[] lengths = new byte[weights.length];
        for (int node = nodes - 2; node >= 0; node--) {
            depth[node] = depth[parent[node]] + 1;
            if (node < size) {
                lengths[(int) (leaves[node] & 0xFFFF)] = (byte) depth[node];
            }
        }
        return lengths;
    }

    /**
     * The codes: shorter ones first, equally long ones in the order of their symbols. The first bit
     * is the lowest.
     */
    private static int[] codes(byte[] lengths) {
        int[] codes = new int[lengths.length];
        int next = 0;
        int longest = longest(lengths);
        for (int length = 1; length <= longest; length++) {
            next <<= 1;
            for (int symbol = 0; symbol < lengths.length; symbol++) {
                if (lengths[symbol] == length) {
                    codes[symbol] = Integer.reverse(next++) >>> (32 - length);
                }
            }
        }
        return codes;
    }
}
