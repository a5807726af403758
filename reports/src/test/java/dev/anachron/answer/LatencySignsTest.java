package dev.anachron.answer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.requests.LatencyRange;
import dev.anachron.check.requests.Quantiles.Sample;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencySignsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4    | false | false | 4 ms 9 ms      | ''
            4    | false | true  | 4 ms > 9 ms    | ">" marks a lower bound
            90   | false | false | 4–90 ms 9 ms   | A latency range a–b
            1000 | true  | false | 4 ms–1+ s 9 ms   | "+" marks a lower bound, A latency range a–b
            1000 | true  | true  | 4 ms–1+ s > 9 ms | ">" or "+" marks a lower bound, A latency range a–b
            """)
    void onlyTheSignsOfLatenciesThatAreShownAreExplained(
            int dueMillis, boolean dueOver, boolean maxOver, String cells, String notes) {
        LatencyRange median = new LatencyRange(
                Sample.of(SimTime.millis(4)), new Sample(SimTime.millis(dueMillis), dueOver));
        Sample max = new Sample(SimTime.millis(9), maxOver);
        LatencySigns signs = new LatencySigns();

        assertThat(signs.cell(median, median.isWide()).text() + " "
                        + signs.cell(new LatencyRange(max, max), false).text())
                .isEqualTo(cells);
        List<String> beginnings = signs.notes().stream()
                .map(note -> note.substring(0, note.indexOf(':')))
                .toList();
        assertThat(String.join(", ", beginnings)).isEqualTo(notes);
    }
}
