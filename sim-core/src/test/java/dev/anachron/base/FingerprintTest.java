package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class FingerprintTest {
    private static final NodeId C1 = new NodeId("c1");

    /** Every way to say a number, by what is said when the number is that. */
    private static final List<LongFunction<Described>> WAYS = List.of(
            n -> to -> to.word("a").value(n).word("b"),
            n -> to -> to.put("term", n).put("round", 7),
            n -> to -> to.put("last", new Version(n, 3)).value(1),
            n -> to -> to.put("last", new Version(3, n)).value(1),
            n -> to -> to.value(new Version(n, 3)).value(1),
            n -> to -> to.value(new Version(3, n)).value(1),
            n -> to -> to.serial(n).word("b"),
            n -> to -> to.assign("x", n).word("b"),
            n -> to -> to.assign("x", n, 1),
            n -> to -> to.assign("x", 1, n),
            n -> to -> to.operation(C1, n).word("b"),
            n -> to -> to.instant(n).word("b"),
            n -> to -> to.span(n).word("b"),
            n -> to -> to.value(Value.of(n)).word("b"),
            n -> to -> to.list(List.of(Value.of(1), Value.of(n), Value.of(3))));

    /** Certain, not only likely: each step is one-to-one. */
    @Property(seed = "20261121", tries = 100)
    void aBitThatChangesInANumberChangesTheFingerprint(@ForAll long number) {
        for (LongFunction<Described> way : WAYS) {
            long before = Fingerprint.of(way.apply(number));
            for (int bit = 0; bit < Long.SIZE; bit++) {
                assertThat(Fingerprint.of(way.apply(number ^ 1L << bit))).isNotEqualTo(before);
            }
        }
    }

    /** The hashes of stored runs depend on this. */
    @Test
    void anEntryCountsAsItsVersionAndItsContent() {
        Version version = new Version(2, 7);
        Described content = new Command.Write("x", 1);

        assertThat(Fingerprint.of(to -> to.entry(version, content)))
                .isEqualTo(Fingerprint.of(to -> to.value(version).value(content)));
    }

    @Test
    void textsAreToldApart() {
        List<Described> texts = List.of(
                to -> to.value("ab").value("c"),
                to -> to.value("a").value("bc"),
                to -> to.value("abc"),
                to -> to.value("Aa"),
                to -> to.value("BB"), // the same hash code
                to -> to.put("a", "b"),
                to -> to.put("b", "a"));
        assertThat(texts.stream().map(Fingerprint::of)).doesNotHaveDuplicates();
    }

    /** Nobody may change these: hashes of runs stand in transcripts and in other people's notes. */
    @Test
    void itIsTheSameOnEveryMachine() {
        assertThat(Long.toHexString(Fingerprint.of(new Command.Write("x", 1))))
                .isEqualTo("657ab5c18a97a47f");
        Digest digest = new Digest();
        digest.mix(1);
        digest.mix("x");
        assertThat(digest.hex())
                .isEqualTo("15c7f9a5c5fbb3e9483d844a8eea2ca65e989705a1c7e219a2b568f73505342b");
    }
}
