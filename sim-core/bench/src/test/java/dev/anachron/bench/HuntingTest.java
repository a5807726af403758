package dev.anachron.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HuntingTest {

    @Test
    void theMedianIsThatOfAllFiveSeedsAlthoughLongSearchesAreCutOff() throws Exception {
        List<Double> needs = List.of(9.0, 2.0, 70.0, 4.0, 1.0);
        Hunting.SeededSearch search = (seed, limit) -> needs.get((int) seed - 1) <= limit
                ? needs.get((int) seed - 1)
                : Double.POSITIVE_INFINITY;
        assertThat(Hunting.median(60, search)).isEqualTo(4.0);
        assertThat(Hunting.median(3, search)).isInfinite();
    }

    @Test
    void everyRowIsAScenario() throws Exception {
        for (Mistake row : Mistake.all()) {
            assertThat(row.scenario().content(1).setup()).as(row.name()).isNotNull();
        }
    }
}
