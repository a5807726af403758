package dev.anachron.report.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchOutcomeTest {
    @ParameterizedTest(name = "failed {0}, {1} runs, {2} undecided, {3} tests: {4}")
    @CsvSource({
        "false, 30, 15, 15, MET",
        "false, 30, 16, 14, UNDECIDED",
        "false, 30, 0, 0, UNDECIDED",
        "false, 0, 0, 0, UNDECIDED",
        "true, 30, 29, 0, NOT_MET"
    })
    void successNeedsEvidence(
            boolean failed, long runs, long undecided, long tests, SearchOutcome outcome) {
        assertThat(SearchOutcome.of(failed, Doubt.of(runs, undecided, tests))).isEqualTo(outcome);
    }
}
