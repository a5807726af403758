package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.LongTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Whatever a history calls its keys and values, each name gets one number, and gives its text back.
 */
class NamesTest {
    @Test
    void wholeNumbersKeepTheirNumbers() {
        Names names = new Names();
        List<Long> all = LongStream.concat(
                        LongStream.of(
                                -1, -2, 64, 63, 127, 128, 5_000, 70, 1L << 31, -(1L << 40), 200),
                        LongStream.range(0, 300))
                .boxed()
                .toList();
        Map<Long, Integer> numbers = new HashMap<>();
        for (int turn = 0; turn < 2; turn++) {
            for (long number : all) {
                int known = numbers.computeIfAbsent(number, names::of);
                assertThat(names.of(number)).as("" + number).isEqualTo(known);
                assertThat(names.text(known)).isEqualTo("" + number);
                assertThat(names.number(known)).isEqualTo(number);
            }
        }
        assertThat(numbers.values()).doesNotHaveDuplicates().doesNotContain(0);
        assertThat(names.size()).isEqualTo(numbers.size() + 1);
    }

    @Test
    void textsAndAppendedItemsAreNames() {
        Names names = new Names();
        int text = names.of("7a");
        int item = names.ofWrite(1, "milk");
        assertThat(text).isNotEqualTo(item).isEqualTo(names.of("7a"));
        assertThat(item).isEqualTo(names.of(1));
        assertThat(List.of(names.text(0), names.text(text), names.text(item)))
                .containsExactly("nil", "7a", "milk");
        assertThat(names.number(text)).isZero();
    }

    @Test
    void aTextThatLooksLikeANumberIsQuotedBesideIt() {
        Names names = new Names();
        names.of(1);
        assertThat(names.text(names.of("\"1\"", "1"))).isEqualTo("\"1\"");
        assertThat(names.text(names.of("\"2\"", "2"))).isEqualTo("2");
        assertThat(names.text(names.of("\"x\"", "x"))).isEqualTo("x");
        assertThat(names.text(names.of(":x", "x"))).isEqualTo(":x");
    }

    @Test
    void aTableHoldsWhatIsPutIntoIt() {
        LongTable table = new LongTable();
        Map<Long, Integer> expected = new HashMap<>();
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            long key = random.nextInt(700) * (long) (1 << random.nextInt(40));
            assertThat(table.get(key)).isEqualTo(expected.getOrDefault(key, LongTable.NONE));
            table.put(key, i);
            expected.put(key, i);
        }
        expected.forEach((key, number) -> assertThat(table.get(key)).isEqualTo(number));
    }
}
