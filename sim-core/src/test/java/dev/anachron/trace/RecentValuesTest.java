package dev.anachron.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentValuesTest {
    /** The events of one shard have gaps in their numbers. */
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void keepsWhatASortedMapWouldKeep(int longestStep) {
        Random random = new Random(1);
        RecentValues<Integer> recent = new RecentValues<>(20);
        NavigableMap<Long, Integer> expected = new TreeMap<>();
        long number = 0;
        for (int value = 0; value < 70; value++) {
            for (long asked = -1; asked <= number + 2; asked++) {
                assertThat(recent.get(asked)).isEqualTo(expected.get(asked));
            }
            number += 1 + random.nextInt(longestStep);
            recent.add(number, value);
            expected.put(number, value);
            if (expected.size() > 20) {
                expected.pollFirstEntry();
            }
        }
    }
}
