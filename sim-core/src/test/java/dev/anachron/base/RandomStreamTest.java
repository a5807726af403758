package dev.anachron.base;

import static dev.anachron.testing.GoodnessOfFit.chiSquare;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Distribution.Empirical;
import dev.anachron.base.Distribution.Exponential;
import dev.anachron.base.Distribution.Lognormal;
import dev.anachron.base.Distribution.Mixture;
import dev.anachron.base.Distribution.Normal;
import dev.anachron.base.Distribution.Pareto;
import dev.anachron.base.Distribution.Uniform;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RandomStreamTest {
    private static final int SAMPLES = 200_000;

    @Test
    void splitMixGivesThePublishedNumbers() {
        // Seed 1234567; the reference implementation's first outputs.
        long gamma = 0x9e3779b97f4a7c15L;
        assertThat(LongStream.rangeClosed(1, 5)
                        .map(i -> RandomStream.splitMix(1234567 + i * gamma))
                        .mapToObj(Long::toUnsignedString))
                .containsExactly(
                        "6457827717110365317",
                        "3203168211198807973",
                        "9817491932198370423",
                        "4593380528125082431",
                        "16408922859458223821");
    }

    @Test
    void xoshiroGivesThePublishedNumbers() {
        // State 1, 2, 3, 4; the reference implementation's first outputs.
        RandomStream stream = RandomStream.inState(1, 2, 3, 4);
        assertThat(Stream.generate(() -> Long.toUnsignedString(stream.nextLong()))
                        .limit(10))
                .containsExactly(
                        "41943041",
                        "58720359",
                        "3588806011781223",
                        "3591011842654386",
                        "9228616714210784205",
                        "9973669472204895162",
                        "14011001112246962877",
                        "12406186145184390807",
                        "15849039046786891736",
                        "10450023813501588000");
    }

    /**
     * What a stream gives, to the last bit. These lines change only with a new format of results.
     */
    record Pinned(String path, Distribution distribution, String values) {
        @Override
        public String toString() {
            return path;
        }
    }

    static Stream<Pinned> pinned() {
        return Stream.of(
                new Pinned(
                        "uniform",
                        new Uniform(0, 1),
                        "0x1.64dafc9cac58ep-1 0x1.5b670bb6d72ep-5 0x1.06c8d216dc128p-4 "
                                + "0x1.02ce7b14d6865p-1 0x1.6380f7ce9e31fp-1"),
                new Pinned(
                        "exponential",
                        new Exponential(5, 2),
                        "0x1.91586ec789939p2 0x1.b771346acd458p2 0x1.7abad5ba90ef6p2 "
                                + "0x1.1d92520f21608p3 0x1.4934c9fa742dp2"),
                new Pinned(
                        "normal",
                        new Normal(0, 1),
                        "-0x1.02a538c7b9e59p-2 0x1.42e129a06e3f4p-1 -0x1.8fdedd761ce4fp-2 "
                                + "-0x1.afa4f06bf5039p-1 0x1.9438e0f4b4105p-1"),
                new Pinned(
                        "lognormal",
                        Lognormal.of(2, 9),
                        "0x1.90ceea6eee044p1 0x1.f2388279c8491p1 0x1.1518bb01b16f7p1 "
                                + "0x1.2cf8f1acbe12fp2 0x1.1c7a94da1a4aap1"),
                new Pinned(
                        "pareto",
                        new Pareto(1, 1.5),
                        "0x1.90abbc57d01c1p0 0x1.0e122f81f885ap1 0x1.497e8db9c777ap0 "
                                + "0x1.e2173576acc01p0 0x1.5d56fdd1b338fp0"),
                new Pinned(
                        "mixture",
                        new Mixture(List.of(
                                new Mixture.Part(0.5, new Uniform(0, 1)),
                                new Mixture.Part(0.5, new Exponential(0, 3)))),
                        "0x1.e2730440b6a4cp1 0x1.7f3fdff5d4d35p-1 0x1.445e00e4a247cp-1 "
                                + "0x1.7274155c2c03p2 0x1.cf138b3233b9bp-1"),
                new Pinned(
                        "empirical",
                        new Empirical(List.of(1.0, 2.0, 3.5, 40.0)),
                        "0x1.4p5 0x1.0p0 0x1.0p1 " + "0x1.cp1 0x1.0p1"));
    }

    @ParameterizedTest
    @MethodSource("pinned")
    void eachDistributionIsPinned(Pinned pinned) {
        RandomStream stream = RandomStream.root(7).child("pinned").child(pinned.path());
        assertThat(Stream.generate(() -> pinned.distribution().sample(stream))
                        .limit(5)
                        .map(Double::toHexString))
                .containsExactly(pinned.values().split(" "));
    }

    @Test
    void childrenAndWholeNumbersArePinned() {
        RandomStream link = RandomStream.root(7).child("link").child("n1→n2");
        assertThat(link.name()).isEqualTo("link/n1→n2");
        assertThat(Stream.generate(link::nextLong).limit(5))
                .containsExactly(
                        -197340984562021367L,
                        -2411619397428460015L,
                        6744949556516444889L,
                        -9095062616384486493L,
                        2261600743073771403L);
        RandomStream dice = RandomStream.root(7).child("dice");
        assertThat(Stream.generate(() -> dice.between(1, 6)).limit(10))
                .containsExactly(1L, 3L, 1L, 1L, 3L, 6L, 1L, 6L, 6L, 2L);
        RandomStream ranks = RandomStream.root(7).child("ranks");
        Zipf zipf = new Zipf(1000, 0.99);
        assertThat(Stream.generate(() -> zipf.sample(ranks)).limit(10))
                .containsExactly(243L, 19L, 288L, 363L, 25L, 18L, 51L, 2L, 925L, 4L);
    }

    @Test
    void everyPathIsAStreamOfItsOwn() {
        RandomStream root = RandomStream.root(7);
        List<RandomStream> streams = List.of(
                root,
                root.child("a"),
                root.child("b"),
                root.child("a").child("b"),
                root.child("b").child("a"),
                root.child("a/b"),
                root.child("a\\/b"),
                root.child("a\\").child("b"),
                root.child("a").child("b").child("c"),
                root.child("a/b").child("c"),
                root.child("a").child("b/c"),
                root.child("a/b/c"),
                root.child("a").child("a"),
                RandomStream.root(8).child("a"));
        Set<Long> first = new TreeSet<>();
        streams.forEach(stream -> first.add(stream.nextLong()));
        assertThat(first).hasSameSizeAs(streams);
        assertThat(streams.subList(0, streams.size() - 1))
                .extracting(RandomStream::name)
                .doesNotHaveDuplicates()
                .contains("a/b", "a\\/b", "a\\\\\\/b");
        assertThatThrownBy(() -> root.child("")).isInstanceOf(IllegalArgumentException.class);
    }

    @Property(seed = "20261121")
    void whatAStreamGivesDoesNotDependOnOthers(
            @ForAll long seed, @ForAll @LongRange(min = 0, max = 20) long drawn) {
        RandomStream root = RandomStream.root(seed);
        long expected = RandomStream.root(seed).child("a").nextLong();
        for (long i = 0; i < drawn; i++) {
            root.nextLong();
            root.child("b").nextLong();
        }
        assertThat(root.child("a").nextLong()).isEqualTo(expected);
    }

    /**
     * Pairs of draws of two streams fill a square evenly, also for names and seeds that are alike.
     */
    @ParameterizedTest
    @ValueSource(strings = {"1 n1 n2", "1 n1→n2 n2→n1", "1 a aa", "0 0 1", "-1 x y"})
    void siblingsAreIndependent(String seedAndNames) {
        String[] words = seedAndNames.split(" ");
        RandomStream root = RandomStream.root(Long.parseLong(words[0]));
        assertThat(chiSquare(pairs(root.child(words[1]), root.child(words[2])), even(256)))
                .matches(fit -> fit.accepted());
    }

    @Test
    void aParentItsChildAndTheNextSeedAreIndependent() {
        RandomStream root = RandomStream.root(5);
        assertThat(chiSquare(pairs(root, root.child("a")), even(256)))
                .matches(fit -> fit.accepted());
        assertThat(chiSquare(
                        pairs(
                                RandomStream.root(5).child("a"),
                                RandomStream.root(6).child("a")),
                        even(256)))
                .matches(fit -> fit.accepted());
        assertThat(chiSquare(
                        pairs(
                                RandomStream.root(5).child("a"),
                                RandomStream.root(5).child("a")),
                        even(256)))
                .matches(fit -> !fit.accepted());
    }

    private static long[] pairs(RandomStream one, RandomStream other) {
        long[] counts = new long[256];
        for (int i = 0; i < SAMPLES; i++) {
            counts[one.nextInt(16) * 16 + other.nextInt(16)]++;
        }
        return counts;
    }

    private static double[] even(int classes) {
        double[] shares = new double[classes];
        Arrays.fill(shares, 1.0 / classes);
        return shares;
    }

    @Property(seed = "20261121")
    void boundedNumbersStayInBounds(@ForAll long seed, @ForAll @LongRange(min = 1) long bound) {
        assertThat(RandomStream.root(seed).nextLong(bound)).isBetween(0L, bound - 1);
    }

    @Property(seed = "20261121")
    void whatLiesBetweenMayBeWiderThanALong(@ForAll long seed, @ForAll long one, @ForAll long two) {
        long low = Math.min(one, two);
        long high = Math.max(one, two);
        RandomStream random = RandomStream.root(seed);
        assertThat(random.between(low, high)).isBetween(low, high);
        random.between(Long.MIN_VALUE, Long.MAX_VALUE);
        assertThat(random.between(high, high)).isEqualTo(high);
    }

    @Property(seed = "20261121")
    void theHighWordIsThatOfTheWholeProduct(@ForAll long x, @ForAll long y) {
        BigInteger product = new BigInteger(Long.toUnsignedString(x))
                .multiply(new BigInteger(Long.toUnsignedString(y)));
        assertThat(RandomStream.multiplyHighUnsigned(x, y))
                .isEqualTo(product.shiftRight(64).longValue());
    }

    @Test
    void nothingLiesBetweenWrongBounds() {
        RandomStream random = RandomStream.root(1);
        assertThatThrownBy(() -> random.between(2, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> random.nextLong(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> random.nextLong(-3)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6, 7, 100, 1023})
    void boundedNumbersAreEven(int bound) {
        RandomStream random = RandomStream.root(1).child("bound " + bound);
        long[] counts = new long[bound];
        for (int i = 0; i < SAMPLES; i++) {
            counts[random.nextInt(bound)]++;
        }
        assertThat(chiSquare(counts, even(bound))).matches(fit -> fit.accepted());
    }

    /**
     * Without the rejection a bound of three quarters of 2^63 would show at once: 2^64 is not a
     * multiple of it, and every third number would come twice as often.
     */
    @Test
    void largeBoundsAreEvenToo() {
        long bound = 3L << 61;
        RandomStream random = RandomStream.root(1).child("large");
        long[] counts = new long[3];
        long[] biased = new long[3];
        for (int i = 0; i < SAMPLES; i++) {
            counts[(int) (random.nextLong(bound) % 3)]++;
            biased[(int) (RandomStream.multiplyHighUnsigned(random.nextLong(), bound) % 3)]++;
        }
        assertThat(chiSquare(counts, even(3))).matches(fit -> fit.accepted());
        assertThat(chiSquare(biased, even(3))).matches(fit -> !fit.accepted());
    }
}
