package dev.anachron.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Version;
import dev.anachron.check.TraceText;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.order.version.WriteOrder.Write;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The search for lost versions skips most of them, and must find the same ones as a look at each.
 */
class KeptVersionsTest {
    /**
     * Writes and additions that overlap, with numbers in any order. Some are never acknowledged.
     */
    private static Trace drawn(SplittableRandom random, boolean reusesNumbers) {
        List<String> made = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (int at = 1; at <= 80; at++) {
            if (!made.isEmpty() && random.nextBoolean()) {
                text.append("%d n1 acknowledged %s\n".formatted(at, recent(made, random)));
                continue;
            }
            String version = (at / 2 + 1 + random.nextInt(8)) + "@" + (reusesNumbers ? 1 : at);
            String sources = made.isEmpty()
                    ? "none"
                    : Stream.generate(() -> recent(made, random))
                            .limit(1 + random.nextInt(2))
                            .collect(Collectors.joining(","));
            String command = random.nextBoolean() ? "write x=" + at : "add x=1 of " + sources;
            text.append("%d n1 written %s %s\n".formatted(at, version, command));
            made.add(version);
        }
        return TraceText.parse(text.toString());
    }

    private static <T> T recent(List<T> all, SplittableRandom random) {
        return all.get(all.size() - 1 - random.nextInt(Math.min(5, all.size())));
    }

    private static boolean keepsByDefinition(
            Version copy, Version version, Ancestry ancestry, DistinctVersions versions) {
        List<Version> sources = ancestry.sources(copy);
        return copy.equals(version)
                || (sources == null
                        ? versions.precedes(version, copy)
                        : sources.stream()
                                .anyMatch(one ->
                                        keepsByDefinition(one, version, ancestry, versions)));
    }

    @ParameterizedTest(name = "a disk has lost its counter: {0}")
    @ValueSource(booleans = {false, true})
    void aVersionIsLostOnceNoCopyKeepsIt(boolean reusesNumbers) {
        int losses = 0;
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Trace trace = drawn(random, reusesNumbers);
            DistinctVersions versions = new DistinctVersions(WriteOrder.of(trace));
            Ancestry ancestry = new Ancestry(versions);
            KeptVersions kept = new KeptVersions(versions, ancestry);
            List<Version> made = new ArrayList<>();
            List<Version> copies = new ArrayList<>();
            SortedSet<Version> expected = new TreeSet<>();
            for (Noted noted : trace.of(Noted.class).toList()) {
                if (noted.fact() instanceof Fact.Written written) {
                    Write write = versions.add(noted, written);
                    ancestry.add(write);
                    made.add(write.version());
                } else if (noted.fact() instanceof Fact.Acknowledged acknowledged) {
                    versions.acknowledge(acknowledged.version(), noted.atNanos());
                }
                Version copy = recent(made, random);
                copies.add(copy);
                kept.hold(copy);
                while (copies.size() > random.nextInt(5)) {
                    kept.release(copies.remove(random.nextInt(copies.size())));
                }
                Version version = recent(made, random);
                assertThat(kept.add(version)).isEqualTo(expected.add(version));
                assertThat(ancestry.keeps(copy, version))
                        .isEqualTo(keepsByDefinition(copy, version, ancestry, versions));
                if (random.nextBoolean()) {
                    List<Version> lost = expected.stream()
                            .filter(one -> copies.stream()
                                    .noneMatch(held ->
                                            keepsByDefinition(held, one, ancestry, versions)))
                            .toList();
                    assertThat(kept.removeLost()).as("seed %d", seed).isEqualTo(lost);
                    lost.forEach(one -> expected.remove(one));
                    losses += lost.size();
                }
            }
        }
        assertThat(losses).isPositive();
    }
}
