package dev.anachron.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.trace.Trace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a session guarantee allows, and its twin, one character apart, that it does not. */
class SessionTest {
    private static Verdict check(String name, String history) {
        Checker checker = Checkers.GENERAL.stream()
                .filter(c -> c.promise().key().equals(name))
                .findFirst()
                .orElseThrow();
        return checker.check(new Dossier(
                HistoryText.parse(withWrites(history).replace(";", "\n")),
                new Trace(List.of(), "")));
    }

    /**
     * Adds the writes of values that are only read, since a value that was never written breaks
     * every model.
     */
    private static String withWrites(String history) {
        StringBuilder all = new StringBuilder(history);
        for (String key : List.of("x", "y")) {
            for (int value = 1; value <= 7; value++) {
                if (history.contains("read " + key + " → " + value)
                        && !history.contains(key + "=" + value)
                        && !history.contains("/" + value)) {
                    all.append("; w write ")
                            .append(key)
                            .append('=')
                            .append(value)
                            .append(" [90,-]");
                }
            }
        }
        return all.toString();
    }

    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        monotonic-reads  | c1 read x → 5 [0,9] v4@1; c1 read x → 5 [10,19] v4@1 | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | the same version is no step back
        monotonic-reads  | c1 read x → 5 [0,9] v4@1; c1 read x → 5 [10,19] v3@1 | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | nor is an older one with the same value
        read-your-writes | c1 delete x [0,9] v4@1; c1 read x → nil [10,19] v3@1 | c1 delete x [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | after two deletions the first looks like the second
        monotonic-reads  | c1 read x → 5 [0,9] v4@1; c2 read x → 4 [10,19] v3@1 | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | each client has its own view
        monotonic-reads  | c1 read x → 5 [0,9] v4@1; c1 read y → 4 [10,19] v3@1 | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | of each object
        monotonic-reads  | c1 read x → nil [0,9]; c1 read x → 1 [10,19] v1@1    | c1 read x → 1 [0,9] v1@1; c1 read x → nil [10,19]    | nothing is older than everything
        monotonic-reads  | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19]      | c1 read x → 5 [0,9] v4@1; c1 read x → nil [10,19]    | an unknown version proves nothing
        monotonic-reads  | c1 write x=5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1  | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | a write is not a read
        monotonic-reads  | c1 read x → 5 [0,9] v34@1; c1 read x → 6 [10,19] v21@6 | c1 read x → 5 [0,9] v34@6; c1 read x → 6 [10,19] v21@6 | logs that have diverged are not ordered
        monotonic-reads  | c1 read x → 5 [0,9] v34@1; c1 read x → 6 [10,19] v21@6; c1 read x → 7 [20,29] v35@6 | c1 read x → 5 [0,9] v34@1; c1 read x → 6 [10,19] v21@6; c1 read x → 7 [20,29] v33@1 | but what was known of the other log still counts
        read-your-writes | c1 write x=5 [0,9] v4@1; c1 read x → 6 [10,19] v5@1  | c1 write x=5 [0,9] v4@1; c1 read x → 6 [10,19] v3@1  | newer than mine is fine
        read-your-writes | c2 write x=5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1  | c1 write x=5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1  | of another's write I know nothing
        read-your-writes | c1 write x=5 [0,9] info v4@1; c1 read x → 4 [10,19] v3@1 | c1 write x=5 [0,9] ok v4@1; c1 read x → 4 [10,19] v3@1 | an unknown write promises nothing
        read-your-writes | c1 cas x=1/5 → false [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | c1 cas x=1/5 → true [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | nor does one that changed nothing
        read-your-writes | c1 read x → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | c1 add x=5 → 5 [0,9] v4@1; c1 read x → 4 [10,19] v3@1 | a read is not a write
        monotonic-writes | c1 write x=1 [0,9] v2@1; c1 write x=2 [10,19] v3@1; c2 read x → 1 [20,29] v2@1 | c1 write x=1 [0,9] v2@1; c1 write x=2 [10,19] v3@1; c2 read x → 1 [20,29] v4@1 | a write that takes effect again does so after the next one
        monotonic-writes | c1 write x=1 [0,9] v2@1; c2 write x=2 [10,19] v3@1; c1 write x=3 [20,29] v5@1; c2 read x → 1 [30,39] v4@1 | c1 write x=1 [0,9] v2@1; c2 write x=2 [10,19] v3@1; c1 write x=3 [20,29] v5@1; c2 read x → 1 [30,39] v6@1 | of the same client
        monotonic-writes | c1 write x=1 [0,9] info v2@1; c1 write x=2 [10,19] v3@1; c2 read x → 1 [20,29] v4@1 | c1 write x=1 [0,9] ok v2@1; c1 write x=2 [10,19] v3@1; c2 read x → 1 [20,29] v4@1 | one of unknown outcome may come when it will
        """)
    void keptAndBroken(String checker, String kept, String broken, String claim) {
        assertThat(check(checker, kept).status()).as(claim).isEqualTo(Status.VALID);
        assertThat(check(checker, broken).status()).as(claim).isEqualTo(Status.INVALID);
    }

    /**
     * Stores without versions: what is missing from a set or a sum shows what a session has lost.
     */
    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        read-your-writes | c1 add x=5 [0,9]; c2 add x=3 [0,9]; c2 add x=0 [0,9]; c1 read x → 5 [10,19]   | c1 add x=5 [0,9]; c2 add x=3 [0,9]; c2 add x=0 [0,9]; c1 read x → 3 [10,19]   | what it added itself is in the sum
        read-your-writes | c1 add x=5 [0,9]; c2 add x=-3 [0,9]; c1 read x → 2 [10,19]                     | c1 add x=5 [0,9]; c2 add x=2 [0,9]; c1 read x → 2 [10,19]                      | unless another one took something away
        read-your-writes | c2 add x=5 [0,9]; c1 read x → nil [10,19]                                      | c1 add x=5 [0,9]; c1 read x → nil [10,19]                                      | and nothing is less than that
        read-your-writes | c1 insert x=1 [0,9]; c1 remove x=1 [10,19]; c1 read x → {} [20,29]             | c1 insert x=1 [0,9]; c1 remove x=1 [10,19]; c1 read x → {1} [20,29]            | what it took out again stays out
        read-your-writes | c1 insert x=1 [0,9]; c2 insert x=1 [0,9]; c1 remove x=1 [10,19]; c1 read x → {1} [20,29] | c1 insert x=1 [0,9]; c2 insert x=2 [0,9]; c1 remove x=1 [10,19]; c1 read x → {1} [20,29] | unless another one put it in, too
        read-your-writes | c2 insert x=1 [0,9]; c1 remove x=1 [10,19]; c1 read x → {1} [20,29]            | c1 insert x=1 [0,9]; c1 remove x=1 [10,19]; c1 read x → {1} [20,29]            | of what it did not put in it knows nothing
        read-your-writes | c1 insert x=1 [0,9]; c2 remove x=1 [0,90] info; c1 read x → {} [20,29]         | c1 insert x=1 [0,9]; c2 remove x=2 [0,90] info; c1 read x → {} [20,29]         | another one may have taken it out
        read-your-writes | c1 insert x=1 [0,9]; c2 remove x=1 [0,90] fail; c1 read x → {1} [20,29]        | c1 insert x=1 [0,9]; c2 remove x=1 [0,90] fail; c1 read x → {} [20,29]         | but not if that failed
        monotonic-reads  | c2 add x=2 [0,9]; c2 add x=3 [10,19]; c1 read x → 2 [20,29]; c1 read x → 5 [30,39] | c2 add x=2 [0,9]; c2 add x=3 [10,19]; c1 read x → 5 [20,29]; c1 read x → 2 [30,39] | a sum only grows
        monotonic-reads  | c2 add x=0 [0,9]; c1 read x → 0 [20,29]; c1 read x → nil [30,39]               | c2 add x=1 [0,9]; c1 read x → 1 [20,29]; c1 read x → nil [30,39]               | nothing is a sum of 0
        monotonic-reads  | c2 insert x=1 [0,9]; c3 remove x=1 [0,90] info; c1 read x → {1} [20,29]; c1 read x → {} [30,39] | c2 insert x=1 [0,9]; c3 remove x=1 [0,90] fail; c1 read x → {1} [20,29]; c1 read x → {} [30,39] | an item stays until it is removed
        """)
    void keptAndBrokenWithoutVersions(String checker, String kept, String broken, String claim) {
        assertThat(check(checker, kept).status()).as(claim).isEqualTo(Status.VALID);
        assertThat(check(checker, broken).status()).as(claim).isEqualTo(Status.INVALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        c1 add x=0 [0,9]; c1 add x=5 [10,19]; c1 add x=4 [20,29]; c2 add x=8 [0,9]; c1 read x → 8 [30,39] | 2 3 4
        c1 add x=5 [0,9]; c1 insert y=1 [10,19]; c1 insert y=2 [20,29]; c1 read y → {2} [30,39]           | 1 3
        c1 insert x=1 [0,9]; c1 remove x=1 [10,19]; c1 read x → {1} [20,29]                               | 1 2
        """)
    void namesWhatTheReadMisses(String history, String operations) {
        assertThat(check("read-your-writes", history).evidence().stream()
                        .map(evidence -> "" + evidence.operation()))
                .containsExactly(operations.split(" "));
    }

    /** The first step back is told; the one that went back furthest is shown, too. */
    @Test
    void showsTheReadThatWentBackFurthest() {
        Verdict verdict = check(
                "monotonic-reads",
                "c1 read x → 5 [0,9] v5@1; c1 read x → 4 [10,19] v4@1; c1 read x → 1 [20,29] v1@1;"
                        + " c1 read x → 1 [30,39] v1@1");
        assertThat(verdict.evidence().stream().map(Evidence::operation)).containsExactly(0, 1);
        assertThat(verdict.largest().stream().map(Evidence::operation)).containsExactly(0, 2);
    }

    @ParameterizedTest
    @CsvSource({"monotonic-reads"})
    void namesTheTwoReads(String checker) {
        Verdict verdict = check(
                checker,
                "c1 read x → 5 [0,9] v4@1 from n1; c1 read x → 4 [10,19] v3@1 from n2;"
                        + " c1 read x → 4 [20,29] v3@1 from n2");
        assertThat(verdict.reason())
                .isEqualTo("c1 read x → 4 (version 3@1, from n2) at 0.010 s, after c1 read x → 5"
                        + " (version 4@1, from n1) at 0.009 s (and 1 more).");
        assertThat(verdict.evidence().stream().map(Evidence::operation)).containsExactly(0, 1);
    }

    @Test
    void namesTheWriteThatCameAgain() {
        Verdict verdict = check(
                "monotonic-writes",
                "c1 write x=1 [0,9] v2@1; c1 write x=2 [10,19] v3@1; c2 read x → 1 [20,29] v4@1");
        assertThat(verdict.reason())
                .isEqualTo(
                        "c1 write x=1 took effect again after c1 write x=2 (version 3@1): c2 read x"
                                + " → 1 found it as version 4@1, and its client had been told of 2@1.");
        assertThat(verdict.evidence().stream().map(Evidence::operation)).containsExactly(0, 1, 2);
    }
}
