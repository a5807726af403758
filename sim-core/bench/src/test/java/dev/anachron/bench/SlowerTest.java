package dev.anachron.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A peer that takes fewer times as long as ours means that ours got slower. */
class SlowerTest {
    private static final String BEFORE = """
            Median figures (of three).

            | nodes | clients | ours | plain Java | SSJ |
            |---|---|---|---|---|
            | 5 | 10 | 300 | 600 (2.00) | 1,200 (4.00) |
            | 5 | 1,000 | 300 | 900 (3.00) | 1,500 (5.00) |
            | 9 | 10 | 300 | 3,000 (10) | 6,000 (20) |
            """;

    private static final String NOTHING =
            "No table or row is clearly slower than the figures that were on the page.\n";

    @Test
    void aRowIsSlowerIfAllItsRatiosFellByMoreThanAThird() {
        Slower slower = compared(BEFORE.replace("(3.00)", "(1.90)").replace("(5.00)", "(3.20)"));

        assertThat(slower.isFound()).isTrue();
        assertThat(slower.text()).isEqualTo("""
                Slower than the figures that were on the page:
                  growth: nodes 5, clients 1,000; "plain Java" fell from 3.00 to 1.90
                  growth: nodes 5, clients 1,000; "SSJ" fell from 5.00 to 3.20
                """);
    }

    @Test
    void aTableIsSlowerIfMostRatiosFellByMoreThanATenth() {
        Slower slower = compared(BEFORE.replace("(2.00)", "(1.70)")
                .replace("(4.00)", "(3.40)")
                .replace("(10)", "(8.5)")
                .replace("(20)", "(17)"));

        assertThat(slower.isFound()).isTrue();
        assertThat(slower.text()).startsWith("""
                Slower than the figures that were on the page:
                  growth: its ratios fell by 15 % in the median
                """);
    }

    @Test
    void aSingleRatioIsNamedButMayBeChance() {
        Slower slower = compared(BEFORE.replace("(3.00)", "(1.00)").replace("(2.00)", "(1.81)"));

        assertThat(slower.isFound()).isFalse();
        assertThat(slower.text()).isEqualTo(NOTHING + """
                These single ratios fell, perhaps by chance:
                  growth: nodes 5, clients 1,000; "plain Java" fell from 3.00 to 1.00
                """);
    }

    @Test
    void absoluteFiguresAndNewRowsAreNotCompared() {
        String now = BEFORE.replace("300", "900") + "| 7 | 10 | 400 | 40 (0.10) | 40 (0.10) |\n";

        assertThat(compared(now).text()).isEqualTo(NOTHING);
        assertThat(compared("").text()).isEqualTo(NOTHING);
    }

    private static Slower compared(String now) {
        Slower slower = new Slower();
        slower.compare("growth", BEFORE, now, 2);
        return slower;
    }

    /** Compares two tables whose rows are named by one column. */
    static Slower compared(String before, String now) {
        Slower slower = new Slower();
        slower.compare("table", before, now, 1);
        return slower;
    }
}
