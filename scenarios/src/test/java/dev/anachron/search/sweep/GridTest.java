package dev.anachron.search.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What several {@code --set} span. */
class GridTest {
    @Test
    void oneValueHoldsEverywhere() {
        Grid grid = grid(List.of("duration=5s", "faults.1={at: 1s, pause: n1}"));
        assertThat(grid.fixed()).containsExactly("duration=5s", "faults.1={at: 1s, pause: n1}");
        assertThat(grid.choices()).containsExactly(List.of());
    }

    @Test
    void severalValuesMakeEachCombination() {
        Grid grid = grid(List.of("a=1,2", "duration=5s", "b=x, y"));
        assertThat(grid.fixed()).containsExactly("duration=5s");
        assertThat(grid.choices())
                .containsExactly(
                        List.of("a=1", "b=x"),
                        List.of("a=1", "b=y"),
                        List.of("a=2", "b=x"),
                        List.of("a=2", "b=y"));
    }

    @Test
    void aValueThatIsGivenTwiceCountsOnce() {
        assertThat(grid(List.of("a=1,2, 1")).choices())
                .containsExactly(List.of("a=1"), List.of("a=2"));
        assertThat(grid(List.of("a=1,1")).fixed()).containsExactly("a=1");
    }

    @Test
    void commasInsideAValueDivideNothing() {
        assertThat(grid(List.of("nodes=[n1, n2],[n1, n2, n3]")).choices())
                .containsExactly(List.of("nodes=[n1, n2]"), List.of("nodes=[n1, n2, n3]"));
        assertThat(grid(List.of("story='a, b'")).choices()).containsExactly(List.of());
    }

    @Test
    void whatIsNoChangeIsLeftToTheLoader() {
        assertThat(grid(List.of("nonsense, more")).fixed()).containsExactly("nonsense, more");
    }

    private static Grid grid(List<String> sets) {
        return Grid.of(sets.stream().map(Grid::values).toList());
    }
}
