package dev.anachron.answer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Table.Cell;
import dev.anachron.answer.Table.Column;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencySignsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4 ms      | 9 ms     | ''
            4 ms      | > 300 ms | ">" marks a lower bound
            4–90 ms   | 95 ms    | A latency range a–b
            2 ms–1+ s | 2 s      | "+" marks a lower bound, A latency range a–b
            2 ms–1+ s | > 2 s    | ">" or "+" marks a lower bound, A latency range a–b
            """)
    void onlyTheSignsOfLatenciesThatAreShownAreExplained(String median, String max, String notes) {
        Table table = Table.of(
                List.of(
                        Column.words("network latency"),
                        Column.number("answered"),
                        Column.number("median latency"),
                        Column.number("max latency")),
                List.of(List.of(
                        Cell.of("1ms–5ms"), Cell.of("> 99.9 %"), Cell.of(median), Cell.of(max))));
        assertThat(String.join(
                        ", ",
                        LatencySigns.notes(table).stream()
                                .map(note -> note.substring(0, note.indexOf(':')))
                                .toList()))
                .isEqualTo(notes);
    }
}
