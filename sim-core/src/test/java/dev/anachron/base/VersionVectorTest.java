package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A vector with gaps is a set of versions. */
class VersionVectorTest {
    private static VersionVector drawn(SplittableRandom random, Set<Version> into) {
        VersionVector vector = VersionVector.NONE;
        for (int ranges = random.nextInt(6); ranges > 0; ranges--) {
            int writer = 1 + random.nextInt(2);
            int first = 1 + random.nextInt(12);
            int last = first + random.nextInt(3);
            vector = vector.withRange(first, new Version(writer, last));
            for (int number = first; number <= last; number++) {
                into.add(new Version(writer, number));
            }
        }
        return vector;
    }

    @Test
    void mergingIsTheUnion() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 500; i++) {
            Set<Version> first = new TreeSet<>();
            Set<Version> second = new TreeSet<>();
            VersionVector a = drawn(random, first);
            VersionVector b = drawn(random, second);
            assertThat(a.covers(b)).isEqualTo(first.containsAll(second));
            assertThat(a.merge(b)).isEqualTo(b.merge(a));
            for (int number = 1; number <= 15; number++) {
                Version version = new Version(1 + i % 2, number);
                assertThat(a.merge(b).covers(version))
                        .isEqualTo(first.contains(version) || second.contains(version));
            }
        }
    }
}
