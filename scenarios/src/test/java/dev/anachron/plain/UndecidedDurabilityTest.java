package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Measures;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.Outcome.Verdicts;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs, sweeps and their pages take the promises that they name from these tables. */
class UndecidedDurabilityTest {
    @ParameterizedTest
    @CsvSource({"1, 0", "0, 1"})
    void itIsNamedBesideAViolatedOrUndecidedPromise(long violated, long undecided) {
        Outcome outcome = new Outcome(
                new Setting(0, "base", List.of()),
                1,
                Map.of(
                        Promise.LINEARIZABLE, new Verdicts(violated, undecided, true),
                        Promise.DURABILITY, new Verdicts(0, 1, true)),
                Map.of(),
                List.of(),
                null);
        ResultTables tables = new ResultTables(
                ComparisonTable.of(List.of(), Map.of(), 1),
                List.of(outcome),
                List.of(Measures.STALE_READS),
                false);

        assertThat(tables.promises()).containsExactly(Promise.LINEARIZABLE, Promise.DURABILITY);
    }
}
