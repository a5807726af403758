package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.violation.SimilarViolations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs whose session guarantees the versions alone would get wrong. Each file says in its first
 * line what is right.
 */
class SessionCasesTest {
    private static Verdict verdict(Judged judged, String promise) {
        return Findings.named(judged, SubjectNames.parse(promise)).orElseThrow().verdict();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            own-item-missing      | read-your-writes | INVALID | 0
            own-item-is-there     | read-your-writes | VALID   | 0
            own-write-excused     | read-your-writes | VALID   | 0
            seen-item-vanishes    | monotonic-reads  | INVALID | 1
            same-answer-goes-back | monotonic-reads  | VALID   | 0
            reads-alternate       | monotonic-reads  | INVALID | 1
            same-sum-again        | monotonic-reads  | VALID   | 0
            zero-then-nil         | monotonic-reads  | INVALID | 1
            three-reads-go-back   | monotonic-reads  | INVALID | 3
            """)
    void theVerdictFollowsTheAnswers(String file, String promise, Status status, int wentBack)
            throws Exception {
        Judged judged = Shown.ofFile(file).report().variants().get(0);
        assertThat(verdict(judged, promise).status()).isEqualTo(status);
        assertThat(SimilarViolations.backwards(judged)).hasSize(wentBack);
    }

    @Test
    void noStoryLetsEqualSumsGoBack() throws Exception {
        assertThat(Shown.ofFile("same-sum-again").terminal()).doesNotContain("went back");
    }

    @Test
    void verdictAnswerAndChartCountTheSameReads() throws Exception {
        Shown shown = Shown.ofFile("three-reads-go-back", "about=monotonic-reads");
        assertThat(verdict(shown.report().variants().get(0), "monotonic-reads").reason())
                .endsWith("(and 2 more).");
        assertThat(shown.terminal())
                .contains("Violated: monotonic-reads", "3 reads went back in time");
        assertThat(ShownCasesTest.overview("three-reads-go-back")).contains("3 went back");
    }
}
