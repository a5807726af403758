package dev.anachron.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Status;
import dev.anachron.trace.Trace;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Promises that could not have been broken, each with a neighbour that another answer would have
 * broken.
 */
class UntestedTest {
    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        linearizable      | c1 write x=1 [0,9]; c2 read x → 1 [9,19]               | c1 write x=1 [0,9]; c2 read x → 1 [10,19]                            | nil is possible while the write goes on, and not after it
        linearizable      | c1 read x → nil [0,9]; c2 read x → nil [10,19]         | c3 write x=1 [0,99]; c1 read x → nil [0,9]; c2 read x → nil [10,19]  | without a change there is nothing else to read
        linearizable      | c1 write x=1 [0,9]; c2 read y → nil [10,19]            | c1 write x=1 [0,9]; c2 read x → 1 [10,19]                            | on different objects
        linearizable      | c1 write x=1 [0,9] fail; c2 read x → nil [10,19]       | c1 write x=1 [0,9] ok; c2 read x → 1 [10,19]                         | a write that failed leaves nothing
        linearizable      | c1 write x=1 [0,9] info; c2 read x → 1 [10,19]         | c1 write x=1 [0,9] info; c2 read x → 1 [10,19]; c1 read x → 1 [20,29] | what was seen once must be seen again
        linearizable      | c1 write x=1 [0,9]; c2 write x=2 [10,19]               | c1 add x=1 → 1 [0,9]; c2 add x=1 → 2 [10,19]                         | a write is not told anything, an addition is
        linearizable      | c1 insert x=1 [0,9]; c2 insert x=2 [10,19]             | c1 insert x=1 [0,9]; c2 read x → {1} [10,19]                         | nobody looks into the cart
        regular           | c1 write x=1 [0,9]; c2 read x → 1 [9,19]               | c1 write x=1 [0,9]; c2 read x → 1 [10,19]                            | one after the other
        sequential        | c1 write x=1 [0,9]; c2 read x → 1 [10,19]              | c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 read x → 1 [20,29]     | a client that looks once may be late
        consistent-prefix | c1 insert x=1 [0,9]; c2 read x → {1} [10,19]           | c1 insert x=1 [0,9]; c1 insert x=2 [10,19]; c2 read x → {1} [20,29]  | one change alone has no order
        monotonic-reads   | c3 write x=5 [0,5] v4@1; c1 read x → 5 [6,9] v4@1; c2 read x → 5 [10,19] v4@1 | c3 write x=5 [0,5] v4@1; c1 read x → 5 [6,9] v4@1; c1 read x → 5 [10,19] v4@1 | nobody reads twice
        monotonic-reads   | c1 read x → nil [0,9]; c1 read x → nil [10,19]         | c2 write x=1 [0,5]; c1 read x → nil [0,9]; c1 read x → nil [10,19]   | 1 and then nil would have gone back
        read-your-writes  | c1 write x=5 [0,9] v4@1; c2 read x → 5 [10,19] v4@1    | c1 write x=5 [0,9] v4@1; c1 read x → 5 [10,19] v4@1                  | nobody reads what is his own
        convergence       | c1 read x → nil [0,9]; c2 read x → nil [10,19]         | c1 write x=1 [0,9]; c1 read x → 1 [2000,2009]; c2 read x → 1 [2000,2009] | there is nothing to agree on
        """)
    void untestedAndTested(String checker, String untested, String tested, String claim) {
        Verdict idle = check(checker, untested);
        assertThat(idle.status()).as(claim).isEqualTo(Status.VALID);
        assertThat(idle.tested()).as(claim).isFalse();
        Verdict real = check(checker, tested);
        assertThat(real.status()).as(claim).isEqualTo(Status.VALID);
        assertThat(real.tested()).as(claim).isTrue();
    }

    private static Verdict check(String name, String history) {
        Checker checker = Checkers.GENERAL.stream()
                .filter(c -> c.promise().key().equals(name))
                .findFirst()
                .orElseThrow();
        return checker.check(new Dossier(
                HistoryText.parse(history.replace(";", "\n")), new Trace(List.of(), "")));
    }
}
