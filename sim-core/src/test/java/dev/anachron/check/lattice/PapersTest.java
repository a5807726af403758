package dev.anachron.check.lattice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The examples of the papers that define the models, each judged by the model's own checker. Items
 * and stories are written as numbers, and an initial 0 as nil. Operations without times run in
 * sequence.
 */
class PapersTest {
    /**
     * Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects", 1990.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        figure 1, H1    | linearizable |              | a enqueue q=1 [0,20]; b enqueue q=2 [5,15]; b dequeue q → 1 [25,35]; a dequeue q → 2 [40,50]; a enqueue q=3 [55,-]
        figure 1, H2    |              | linearizable | a enqueue q=1 [0,10]; b enqueue q=2 [15,30]; a dequeue q → 2 [20,40]
        figure 1, H3    | linearizable |              | a enqueue q=1 [0,-]; b dequeue q → 1 [5,15]
        figure 1, H4    |              | linearizable | a enqueue q=1 [0,20]; b enqueue q=2 [5,25]; a dequeue q → 2 [30,45]; c dequeue q → 2 [35,50]
        figure 2, H5    | linearizable |              | a write x=0 [0,10]; b write x=1 [15,60]; a read x → 1 [20,30]; c write x=0 [35,50]; b read x → 0 [65,75]
        figure 2, H6    |              | linearizable | a write x=0 [0,10]; b write x=1 [15,60]; a read x → 1 [20,30]; c write x=0 [35,50]; b read x → 1 [65,75]
        section 3.3, H7 | sequential   | linearizable | a enqueue q=1; b enqueue q=2; b dequeue q → 2
        section 3.3, H8 |              | sequential   | a enqueue p=1; b enqueue q=2; a enqueue q=1; b enqueue p=2; a dequeue p → 2; b dequeue q → 1
        H8, p alone     | sequential   |              | a enqueue p=1; b enqueue p=2; a dequeue p → 2
        """)
    void herlihyAndWing(
            String where, @Nullable String kept, @Nullable String broken, String history) {
        assertVerdicts(where, kept, broken, history);
    }

    /**
     * Lamport, "How to make a multiprocessor computer that correctly executes multiprocess
     * programs", 1979, and "On interprocess communication", 1986, where the second and third read
     * overlap the write of 6.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        1979, both enter the critical section |                           | sequential   | p write a=1; p read b → nil; q write b=1; q read a → nil
        1979, one enters it                   | sequential                |              | p write a=1; p read b → nil; q write b=1; q read a → 1
        1986, old and old                     | linearizable regular safe |              | w write x=5 [0,9]; r read x → 5 [10,19]; w write x=6 [20,60]; r read x → 5 [25,30]; r read x → 5 [35,40]
        1986, old and new                     | linearizable regular safe |              | w write x=5 [0,9]; r read x → 5 [10,19]; w write x=6 [20,60]; r read x → 5 [25,30]; r read x → 6 [35,40]
        1986, new and new                     | linearizable regular safe |              | w write x=5 [0,9]; r read x → 5 [10,19]; w write x=6 [20,60]; r read x → 6 [25,30]; r read x → 6 [35,40]
        1986, new and old                     | regular safe              | linearizable | w write x=5 [0,9]; r read x → 5 [10,19]; w write x=6 [20,60]; r read x → 6 [25,30]; r read x → 5 [35,40]
        1986, any value during a write        | safe                      | regular      | w write x=5 [0,9]; r read x → 5 [10,19]; w write x=6 [20,60]; r read x → 27 [25,30]
        1986, but not outside of one          |                           | safe         | w write x=5 [0,9]; r read x → 6 [10,19]; w write x=6 [20,60]
        """)
    void lamport(String where, @Nullable String kept, @Nullable String broken, String history) {
        assertVerdicts(where, kept, broken, history);
    }

    /**
     * Ahamad and others, "Causal memory", 1995, who compare it with the PRAM of Lipton and
     * Sandberg; and figure 2 of Bouajjani and others, "On verifying causal consistency", 2017.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        1995, causal but not sequential | causal                    | sequential                | p write x=0; p write x=1; p read y → 0; q write y=0; q write y=1; q read x → 0
        1995, PRAM but not causal       | pram                      | causal                    | p write x=0; p write x=1; q read x → 1; q write y=2; r read y → 2; r read x → 0
        2017, figure 2a                 | causal                    | causal-convergence        | a write x=1; a read x → 2; b write x=2; b read x → 1
        2017, figure 2b                 | causal-convergence        | causal                    | a write z=1; a write x=1; a write y=1; b write x=2; b read z → nil; b read y → 1; b read x → 2
        2017, figure 2c                 |                           | causal causal-convergence | a write x=1; b write x=2; b read x → 1; b read x → 2
        2017, figure 2d                 | causal causal-convergence | sequential                | a write x=1; a read y → nil; a write y=1; a read x → 1; b write x=2; b read y → nil; b write y=2; b read x → 2
        2017, figure 2e                 |                           | causal causal-convergence | a write x=1; a write y=1; b read y → 1; b write x=2; c read x → 2; c read x → 1
        """)
    void causalMemory(
            String where, @Nullable String kept, @Nullable String broken, String history) {
        assertVerdicts(where, kept, broken, history);
    }

    /**
     * Terry and others, "Session guarantees for weakly consistent replicated data", 1994,
     * section 3. Each story breaks its guarantee and none of the other three.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the new password is refused              | read-your-writes    | user write password=1; user write password=2; user read password → 1
        a deleted mail is shown again            | read-your-writes    | post insert inbox=1 v1@1; user remove inbox=1 v2@1; user read inbox → {1} v1@1
        a meeting comes and goes                 | monotonic-reads     | boss insert calendar=1; user read calendar → {1}; user read calendar → {}
        the correction is put before the entry   | writes-follow-reads | author write pages=1 v2@1; user read pages → 1 v2@1; user write pages=2 v1@1
        a reply is seen without its article      | writes-follow-reads | author write article=1; user read article → 1; user write reply=2; other read reply → 2; other read article → nil
        version N of a file replaces N+1         | monotonic-writes    | editor write file=1 v2@1; editor write file=2 v1@1
        the program is seen without its library  | monotonic-writes    | author write library=1; author write program=2; other read program → 2; other read library → nil
        """)
    void sessionGuarantees(String story, String broken, String history) {
        String others = "read-your-writes monotonic-reads monotonic-writes writes-follow-reads"
                .replace(broken, "");
        assertVerdicts(story, others, broken, history);
    }

    /**
     * Terry, "Replicated data consistency explained through baseball", 2013. A read has one object,
     * so the score is a set of runs: 1 and 2 of the visitors, 11 to 15 of the home team.
     */
    @Test
    void baseball() {
        String game = "s insert score=11; s insert score=1; s insert score=12; s insert score=13;"
                + " s insert score=2; s insert score=14; s insert score=15; fan read score → ";
        Set<String> prefixes = Set.of("0-0", "0-1", "1-1", "1-2", "1-3", "2-3", "2-4", "2-5");
        for (int visitors = 0; visitors <= 2; visitors++) {
            for (int home = 0; home <= 5; home++) {
                String score = visitors + "-" + home;
                String runs = String.join(",", List.of("1", "2").subList(0, visitors)) + ","
                        + String.join(",", List.of("11", "12", "13", "14", "15").subList(0, home));
                History history = HistoryText.inSequence(game + "{" + runs + "}");
                assertThat(status("consistent-prefix", history))
                        .as(score)
                        .isEqualTo(prefixes.contains(score) ? Status.VALID : Status.INVALID);
                assertThat(status("linearizable", history))
                        .as(score)
                        .isEqualTo(score.equals("2-5") ? Status.VALID : Status.INVALID);
            }
        }
    }

    /** Vogels, "Eventually consistent", 2009: in the end all reads agree, and on the last value. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        within the inconsistency window | convergence      |             | a write x=1 [0,9]; b read x → nil [20,29]; b read x → 1 [2000,2009]; c read x → 1 [2000,2009]
        after it                        |                  | convergence | a write x=1 [0,9]; b read x → nil [2000,2009]; c read x → 1 [2000,2009]
        all agree on an old value       | convergence      | safe        | a write x=1 [0,9]; b read x → nil [2000,2009]; c read x → nil [2000,2009]
        """)
    void vogels(String where, @Nullable String kept, @Nullable String broken, String history) {
        assertVerdicts(where, kept, broken, history);
    }

    private static void assertVerdicts(
            String where, @Nullable String kept, @Nullable String broken, String text) {
        History history = text.endsWith("]")
                ? HistoryText.parse(text.replace(";", "\n"))
                : HistoryText.inSequence(text);
        for (String model : names(kept)) {
            assertThat(status(model, history)).as(where + ": " + model).isEqualTo(Status.VALID);
        }
        for (String model : names(broken)) {
            assertThat(status(model, history)).as(where + ": " + model).isEqualTo(Status.INVALID);
        }
    }

    private static List<String> names(@Nullable String models) {
        return models == null ? List.of() : List.of(models.strip().split(" +"));
    }

    private static Status status(String model, History history) {
        return Checkers.GENERAL.stream()
                .filter(checker -> checker.promise().key().equals(model))
                .findFirst()
                .orElseThrow()
                .judge(Dossier.of(history))
                .status();
    }
}
