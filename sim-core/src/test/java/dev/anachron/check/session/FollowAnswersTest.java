package dev.anachron.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Session guarantees follow the answers that a client got. */
class FollowAnswersTest {
    private static Verdict check(String name, String history) {
        return check(name, HistoryText.inSequence(history));
    }

    private static Verdict check(String name, History history) {
        return Checkers.GENERAL.stream()
                .filter(checker -> checker.promise().key().equals(name))
                .findFirst()
                .orElseThrow()
                .check(Dossier.of(history));
    }

    /**
     * The last change explains the read if another client makes it, since real time between clients
     * is ignored.
     */
    @ParameterizedTest(name = "{0}: {1}; {2}")
    @CsvSource(delimiter = '|', textBlock = """
            read-your-writes | a add x=2; a read x → 0                                 | add x=-2
            read-your-writes | b add x=2; a add x=1; a read x → 2                      | add x=1
            read-your-writes | a insert x=1; a read x → {}                             | remove x=1
            read-your-writes | a insert x=1; a read x → {}                             | remove x=1 info
            read-your-writes | a insert x=1; a read x → nil                            | delete x
            read-your-writes | a append x=1; a read x → [1,2]                          | append x=2
            monotonic-reads  | b add x=2; a read x → 2; a read x → 0                   | add x=-2
            monotonic-reads  | b insert x=1; a read x → {1}; a read x → {}             | remove x=1
            monotonic-reads  | b write x=1; b write x=2; a read x → 2; a read x → 1    | write x=1
            monotonic-reads  | b write x=1; a read x → 1; a read x → nil               | delete x info
            monotonic-reads  | a read x → 1                                            | write x=1
            monotonic-writes | b add x=1; b add x=2; a read x → 2                      | add x=1
            monotonic-writes | b insert x=1; b insert x=2; a read x → {2}              | remove x=1
            monotonic-writes | b append x=1; b append x=2; a read x → [2]              | append x=2
            monotonic-writes | b append x='p'; b append x='q'; a read x → 'q'          | append x='q'
            monotonic-writes | b enqueue x=1; b enqueue x=2; a read x → [2]            | dequeue x → 1
            monotonic-writes | a read x → [1]                                          | append x=1
            """)
    void theReadersOwnLaterChangeExplainsNothing(String guarantee, String history, String change) {
        assertThat(check(guarantee, history + "; a " + change).status()).isEqualTo(Status.INVALID);
        assertThat(check(guarantee, history + "; c " + change).status()).isEqualTo(Status.VALID);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            read-your-writes | b insert x=1 v1@1; a insert x=1 v2@1; a read x → {1} v1@1                                  | b insert x=2 v1@1; a insert x=1 v2@1; a read x → {2} v1@1
            read-your-writes | b insert x=1 v1@1; a insert x=2 v2@1; a insert x=1 v3@1; a read x → {1,2} v2@1             | b insert x=1 v1@1; a insert x=2 v2@1; a insert x=1 v3@1; a read x → {1} v1@1
            read-your-writes | a insert x=1 v1@1; a remove x=1 v2@1; a read x → nil                                       | a insert x=1 v1@1; a remove x=1 v2@1; a read x → {1} v1@1
            read-your-writes | b add x=1 v1@1; a add x=2 v2@1; a add x=-2 v3@1; a read x → 1 v1@1                         | a add x=2 v1@1; a add x=-2 v2@1; a read x → nil
            read-your-writes | b add x=1 v1@1; a add x=2 v2@1; b add x=-2 v3@1; a read x → 1 v1@1                         | b add x=1 v1@1; a add x=2 v2@1; a read x → 1 v1@1; a add x=-2 v3@1
            read-your-writes | a write x=1 v1@1; a write x=1 v2@1; b write x=2 v3@1; a read x → 2 v3@1; a read x → 1 v1@1 | a write x=1 v1@1; a write x=3 v2@1; b write x=2 v3@1; a read x → 2 v3@1; a read x → 1 v1@1
            monotonic-reads  | b insert x=1 v1@1; b remove x=1 v2@1; a read x → {} v2@1; a read x → nil                   | b insert x=1 v1@1; b remove x=2 v2@1; a read x → {1} v2@1; a read x → nil
            monotonic-reads  | b add x=0 v1@1; b add x=1 v2@1; b add x=-1 v3@1; a read x → 0 v3@1; a read x → 0 v1@1      | b add x=1 v1@1; b add x=-1 v2@1; a read x → 0 v2@1; a read x → nil
            monotonic-reads  | a write x=1 v1@1; a write x=2 v2@1; a write x=1 v3@1; a read x → 1 v1@1; a read x → 2 v2@1 | a write x=1 v1@1; a write x=2 v2@1; a write x=1 v3@1; a read x → 1 v3@1; a read x → 2 v2@1
            monotonic-reads  | b write x=1 v1@1; b write x=2 v2@1; a cas x=1/3 → false v2@1; a read x → 1 v1@1            | b write x=1 v1@1; b write x=2 v2@1; a read x → 2 v2@1; a read x → 1 v1@1
            """)
    void anOlderVersionMattersOnlyIfTheAnswerShowsIt(String guarantee, String kept, String broken) {
        assertThat(check(guarantee, kept).status()).isEqualTo(Status.VALID);
        assertThat(check(guarantee, broken).status()).isEqualTo(Status.INVALID);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            2 3 | b write x=1; a read x → 1; a read x → nil; a read x → nil; a read x → 1
            2 3 | b write x=1 v1@1; a read x → 1 v1@1; a read x → nil; a read x → nil
            3 4 | b write x=1; c write x=2; a read x → 2; a read x → 1; a read x → 1; a read x → 2
            3 5 | b add x=1; b add x=1; a read x → 2; a read x → 1; a read x → 2; a read x → nil
            3 4 | b insert x=1; c insert x=2; a read x → {1}; a read x → {2}; a read x → {}; c remove x=1
            4 5 | b insert x=1; a read x → {1}; b remove x=1; a read x → {}; a read x → {1}; a read x → {1}
            3 4 | b append x=1; b append x=1; a read x → [1,1]; a read x → [1]; a read x → nil
            3 4 | b append x='pq'; c append x='qp'; a read x → 'pq'; a read x → 'qp'; a read x → 'qp'
            """)
    void theVerdictCountsEveryReadThatWentBack(String reads, String history) {
        assertThat(MonotonicReads.wentBack(Dossier.of(HistoryText.inSequence(history))).stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(reads);
        assertThat(check("monotonic-reads", history).reason()).endsWith("(and 1 more).");
    }

    @Test
    void aRefusedCompareAndSetThatFoundAnOlderVersionMissesItsClientsWrite() {
        String history = "a write x=1 v1@1; a write x=2 v2@1; a cas x=2/3 → false v1@1";
        assertThat(check("read-your-writes", history).status()).isEqualTo(Status.INVALID);
    }

    @Test
    void aSumThatIsTooGreatIsNoReadThatWentBack() {
        String history = "a add x=1 → 1; a read x → 1; a read x → 2; a add x=1 → 3";
        assertThat(check("monotonic-reads", history).reason())
                .isEqualTo("a read x → 2, but the additions that it can include make only 1.");
        assertThat(MonotonicReads.wentBack(Dossier.of(HistoryText.inSequence(history))))
                .isEmpty();
    }

    /**
     * The store has no leader, and the answer of the refused compare-and-set fits no order of its
     * versions.
     */
    @ParameterizedTest
    @CsvSource({
        "read-your-writes, a write x=2 v2@2, INVALID",
        "monotonic-reads, c write x=2 v2@2; a read x → 2 v2@2, INVALID",
        "monotonic-reads, c write x=2 v2@2; d read x → 2 v2@2, VALID"
    })
    void aRefusedCompareAndSetMakesNoValueNewer(String guarantee, String newer, Status status) {
        History history = HistoryText.inSequence(
                "b write x=1 v1@1; " + newer + "; b cas x=3/4 → false v3@1; a read x → 1 v3@1");
        History leaderless =
                new History(history.operations(), new History.Circumstances(true, Long.MIN_VALUE));
        assertThat(check(guarantee, leaderless).status()).isEqualTo(status);
    }

    @Test
    void aLongCounterKeepsReadYourWritesAlthoughItsReadsGoBack() {
        String history = "b add x=1;".repeat(300)
                + "a read x → 300; a add x=1; a read x → 200;".repeat(200)
                + "a read x → 200";
        assertThat(check("read-your-writes", history).status()).isEqualTo(Status.VALID);
    }

    @Test
    void aChangeDidNotHappenMerelyBecauseAnUnansweredOneExpectedIt() {
        String history =
                "a write x=1; a cas x=1/2 info; a read x → 2; b cas x=1/5 info; c cas x=5/7 info";
        assertThat(check("sequential", history).status()).isEqualTo(Status.VALID);
    }

    @Test
    void aClientsOwnLaterRemovalIsFoundInAHistoryTooLongToSearch() {
        String history =
                "b insert y=1;".repeat(20_000) + "a insert x=1; a read x → {}; a remove x=1";
        assertThat(check("read-your-writes", history).status()).isEqualTo(Status.INVALID);
    }

    /**
     * With so many unanswered changes, the search keeps the reads in order, which the guarantee
     * does not demand.
     */
    @Test
    void savingEdgesInventsNoViolation() {
        String history =
                "b add x=1; b add x=1" + "; a read x → 2; a read x → 1; a add x=5 info".repeat(200);
        assertThat(check("monotonic-writes", history).status()).isNotEqualTo(Status.INVALID);
    }
}
