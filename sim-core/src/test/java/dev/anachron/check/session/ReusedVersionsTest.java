package dev.anachron.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log that lost its entries gives their versions to new ones. */
class ReusedVersionsTest {
    private static final long FAULT_NANOS = 8_000_000;
    private static final String BEFORE =
            "a write x=1 [0,1] v5@2 from n1; b write x=2 [2,3] v6@2 from n1; b read x → 2 [4,5] v6@2;";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        monotonic-writes    | VALID   | b write x=3 [10,11] v1@2
        monotonic-writes    | VALID   | b write x=3 [10,11] v1@1 from n1
        monotonic-writes    | INVALID | b write x=3 [10,11] v1@1 from n2
        monotonic-writes    | INVALID | b write x=3 [10,11] v8@2; b write x=4 [12,13] v7@2
        writes-follow-reads | VALID   | b write x=3 [10,11] v1@2
        consistent-prefix   | VALID   | b write x=3 [10,11] v1@2
        read-your-writes    | VALID   | a write x=3 [10,11] v1@2; b read x → 3 [12,13] v1@2
        read-your-writes    | INVALID | b write x=3 [10,11] v1@2; b read x → 2 [12,13] v6@2
        monotonic-reads     | VALID   | a write x=3 [10,-]; b read x → 3 [12,13] v1@2
        monotonic-reads     | INVALID | a write x=3 [10,11] v1@2; b read x → nil [12,13]
        monotonic-reads     | INVALID | a write x=3 [10,11] v5@2; b read x → 1 [12,13] v5@2
        monotonic-reads     | INVALID | a write x=3 [10,11] v1@2; c write x=4 [12,13] v2@2; b read x → 4 [14,15] v2@2; b read x → 3 [16,17] v1@2
        """)
    void versionsCountOnlyOnOneSideOfTheLoss(String promise, Status expected, String after) {
        Dossier run = Dossier.of(new History(
                HistoryText.parse((BEFORE + after).replace(";", "\n")).operations(),
                new History.Circumstances(false, FAULT_NANOS)));
        assertThat(Checkers.GENERAL.stream()
                        .filter(checker -> checker.promise().key().equals(promise))
                        .map(checker -> checker.check(run).status()))
                .containsExactly(expected);
    }
}
