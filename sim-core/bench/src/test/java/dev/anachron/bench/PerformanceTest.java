package dev.anachron.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of measurements. Nothing here is timed. */
class PerformanceTest {
    private static final String PAGE = "before\n<!-- a -->\nold\n<!-- /a -->\nafter\n";

    /**
     * Three times as many messages per commit for seven times as many nodes; twice as dear each.
     */
    private static final List<Grown> SIZES = List.of(
            new Grown(3, 10, 1000, 100, 600, 60_000, 90, 4_000),
            new Grown(21, 10, 1000, 100, 1_800, 360_000, 90, 4_000),
            new Grown(5, 1, 1000, 100, 1_000, 100_000, 90, 4_000),
            new Grown(5, 1000, 1000, 100, 1_000, 100_000, 90, 4_000));

    @Test
    void onlyWhatStandsBetweenTheMarkersIsReplaced() {
        assertThat(Performance.replaced(PAGE, "a", "new\n"))
                .isEqualTo("before\n<!-- a -->\nnew\n<!-- /a -->\nafter\n");
    }

    @Test
    void aPageWithoutThePlaceIsRefused() {
        assertThatThrownBy(() -> Performance.replaced(PAGE, "b", "new\n"))
                .hasMessage("the page has no place for b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "costs",
                "rates",
                "extras",
                "growth",
                "start",
                "sweeps",
                "checkers",
                "transactions"
            })
    void theShippedPageHasEachPlace(String name) throws IOException {
        String page = Files.readString(Path.of("../../docs", Performance.PAGE));
        assertThat(Performance.replaced(page, name, "")).isNotEmpty();
    }

    @Test
    void theOverviewHasThePlaceForDurations() throws IOException {
        String page = Files.readString(Path.of("../../docs", Performance.OVERVIEW));
        assertThat(Performance.replaced(page, "durations", "new")).contains("-->\nnew<!--");
    }

    @Test
    void sizesComeFromAnotherJavaAsTheyWere() {
        assertThat(SIZES).allSatisfy(size -> assertThat(Grown.of(size.line())).isEqualTo(size));
    }

    @Test
    void growthIsShownAsMultiplesOfTheSmallestSize() {
        assertThat(GrowthPage.nodes(SIZES).series())
                .contains(
                        line("messages per commit", Role.WRITE, 3, 21, 3),
                        line("CPU time per message", Role.LEADER, 3, 21, 2),
                        line("the same in plain Java", Role.READ, 3, 21, 1));
        assertThat(GrowthPage.clients(SIZES).series())
                .contains(line("CPU time per message", Role.LEADER, 1, 1000, 1));
    }

    /** A line from 1 at the smallest size to a multiple at the greatest. */
    private static Series line(String name, Role role, int from, int to, int multiple) {
        return new Series.Line(
                name,
                role,
                false,
                false,
                List.of(new Series.Vertex(from, 1), new Series.Vertex(to, multiple)));
    }
}
