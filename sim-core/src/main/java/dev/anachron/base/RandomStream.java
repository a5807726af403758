package dev.anachron.base;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A named stream of random numbers: xoshiro256++ (Blackman and Vigna, 2019), seeded through
 * SplitMix64 (Steele, Lea and Flood, 2014).
 *
 * <p>A child stream depends only on the root seed and its own path of names, not on the numbers
 * that its parent or siblings have drawn. So a new consumer changes the numbers of no other one,
 * and two runs that differ in one setting stay equal until the setting matters. All transcendental
 * functions come from {@link StrictMath}, whose results are the same on every machine. Other shapes
 * are a {@link Distribution} or a {@link Zipf}.
 */
public final class RandomStream {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;
    private static final double DOUBLE_UNIT = 0x1.0p-53;

    private static final SortedMap<String, RandomStream> NO_CHILDREN =
            Collections.unmodifiableSortedMap(new TreeMap<>());

    /** Null for the root. */
    private final @Nullable RandomStream parent;
    /** The name of this stream among the children of its parent. */
    private final String ownName;

    private long key;
    /** Most streams have none, and there may be several for each of many clients. */
    private SortedMap<String, RandomStream> children = NO_CHILDREN;

    private long s0;
    private long s1;
    private long s2;
    private long s3;
    private long draws;

    private RandomStream(@Nullable RandomStream parent, String ownName, long key) {
        this.parent = parent;
        this.ownName = ownName;
        seedState(key);
    }

    private void seedState(long newKey) {
        key = newKey;
        long state = key;
        s0 = splitMix(state += GOLDEN_GAMMA);
        s1 = splitMix(state += GOLDEN_GAMMA);
        s2 = splitMix(state += GOLDEN_GAMMA);
        s3 = splitMix(state + GOLDEN_GAMMA);
    }

    /** A stream in a given state, for known-answer tests. */
    static RandomStream inState(long s0, long s1, long s2, long s3) {
        RandomStream stream = new RandomStream(null, "", 0);
        stream.s0 = s0;
        stream.s1 = s1;
        stream.s2 = s2;
        stream.s3 = s3;
        return stream;
    }

    /** The root of all streams of a run. */
    public static RandomStream root(long seed) {
        return new RandomStream(null, "", splitMix(seed));
    }

    /**
     * The child stream with this name; every call returns the same object. Its key mixes this
     * stream's key with a hash of the name, so {@code child("a/b")} and
     * {@code child("a").child("b")} are different streams.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    public RandomStream child(String childName) {
        RandomStream known = children.get(childName);
        if (known != null) {
            return known;
        }
        if (childName.isEmpty()) {
            throw new IllegalArgumentException("a stream needs a name");
        }
        RandomStream child = new RandomStream(this, childName, keyOf(childName));
        if (children == NO_CHILDREN) {
            children = new TreeMap<>();
        }
        children.put(childName, child);
        return child;
    }

    private long keyOf(String childName) {
        return splitMix(key ^ splitMix(Fnv.hash(childName)));
    }

    /**
     * Replaces the state of this root and of all streams below it by the initial state for another
     * seed.
     */
    public void turn(long seed) {
        reseedTree(splitMix(seed));
    }

    private void reseedTree(long newKey) {
        seedState(newKey);
        children.forEach((childName, child) -> child.reseedTree(keyOf(childName)));
    }

    /**
     * The path of names from the root, for example {@code link/n1→n2}. A slash or backslash within
     * a name is escaped by a backslash, so every stream has its own path.
     */
    public String name() {
        if (parent == null) {
            return ownName;
        }
        String escaped = ownName.replace("\\", "\\\\").replace("/", "\\/");
        String above = parent.name();
        return above.isEmpty() ? escaped : above + "/" + escaped;
    }

    /** The number of 64-bit words drawn from this stream itself. */
    public long draws() {
        return draws;
    }

    /** The items in random order (R. Durstenfeld's shuffle, 1964). */
    public <T> List<T> shuffled(List<T> items) {
        List<T> order = new ArrayList<>(items);
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, nextInt(i + 1));
        }
        return List.copyOf(order);
    }

    /**
     * Mixes in the name and the number of draws of this stream and of all streams below it, in the
     * order of names.
     */
    public void digestInto(Digest digest) {
        digest.mix(name());
        digest.mix(draws);
        for (RandomStream child : children.values()) {
            child.digestInto(digest);
        }
    }

    /**
     * Adds the name and the number of draws of this stream and of all streams below it, except
     * unused ones.
     */
    public void drawsInto(SortedMap<String, Long> drawn) {
        if (draws > 0) {
            drawn.put(name(), draws);
        }
        for (RandomStream child : children.values()) {
            child.drawsInto(drawn);
        }
    }

    public long nextLong() {
        draws++;
        long result = Long.rotateLeft(s0 + s3, 23) + s0;
        long t = s1 << 17;
        s2 ^= s0;
        s3 ^= s1;
        s1 ^= s2;
        s0 ^= s3;
        s2 ^= t;
        s3 = Long.rotateLeft(s3, 45);
        return result;
    }

    /** Uniform in [0, 1), 53 bits. */
    public double nextDouble() {
        return (nextLong() >>> 11) * DOUBLE_UNIT;
    }

    /** Uniform in (0, 1], so that its logarithm is finite. */
    double nextPositive() {
        return ((nextLong() >>> 11) + 1) * DOUBLE_UNIT;
    }

    /**
     * Uniform in [0, bound) without bias.
     *
     * @throws IllegalArgumentException if {@code bound} is not positive
     */
    public long nextLong(long bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("bound must be positive: " + bound);
        }
        return below(bound);
    }

    public int nextInt(int bound) {
        return (int) nextLong(bound);
    }

    /**
     * Uniform in [low, high], both included, for any two numbers.
     *
     * @throws IllegalArgumentException if {@code high} is less than {@code low}
     */
    public long between(long low, long high) {
        if (high < low) {
            throw new IllegalArgumentException("nothing lies between " + low + " and " + high);
        }
        long size = high - low + 1; // unsigned; zero stands for 2^64
        return size == 0 ? nextLong() : low + below(size);
    }

    /**
     * Uniform below an unsigned bound that is not 0, by Lemire, "Fast Random Integer Generation in
     * an Interval" (2019), algorithm 5. The result is the high word of word × bound, unless the low
     * word is among the first 2^64 mod bound values. It divides only if this is possible.
     */
    private long below(long bound) {
        long word = nextLong();
        long low = word * bound;
        if (Long.compareUnsigned(low, bound) < 0) {
            long surplus = Long.remainderUnsigned(-bound, bound);
            while (Long.compareUnsigned(low, surplus) < 0) {
                word = nextLong();
                low = word * bound;
            }
        }
        return multiplyHighUnsigned(word, bound);
    }

    /**
     * As {@code Math.unsignedMultiplyHigh}, which the browser's class library (TeaVM 0.16) lacks.
     */
    static long multiplyHighUnsigned(long x, long y) {
        return Math.multiplyHigh(x, y) + ((x >> 63) & y) + ((y >> 63) & x);
    }

    /** True with the given probability; always draws exactly once. */
    public boolean chance(double probability) {
        return nextDouble() < probability;
    }

    /** Exponential with the given mean, by inversion; always draws exactly once. */
    public double exponential(double mean) {
        return -mean * StrictMath.log(nextPositive());
    }

    /** As {@link #exponential}, to the nearest whole number. */
    public long wholeExponential(double mean) {
        return (long) Math.rint(exponential(mean));
    }

    /** Standard normal. */
    public double normal() {
        return Ziggurat.normal(this);
    }

    public <T> T pick(List<T> list) {
        return list.get(nextInt(list.size()));
    }

    /** The finaliser of SplitMix64 (David Stafford's mix 13). */
    public static long splitMix(long z) {
        long mixed = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
