package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The smallest history of each anomaly, and the levels that allow it. */
class TinyHistoriesTest {
    private static final List<Promise> LEVELS = List.of(
            Promise.READ_UNCOMMITTED,
            Promise.READ_COMMITTED,
            Promise.READ_ATOMIC,
            Promise.TRANSACTIONAL_CAUSAL,
            Promise.PARALLEL_SNAPSHOT_ISOLATION,
            Promise.PREFIX,
            Promise.SNAPSHOT_ISOLATION,
            Promise.REPEATABLE_READ,
            Promise.SERIALIZABLE);

    static Stream<Arguments> histories() {
        return Stream.of(
                of(
                        "dirty write (G0)",
                        "a(x,1) a(y,1)\na(x,2) a(y,2)\nr(x,[1 2]) r(y,[2 1])",
                        "         "),
                of("aborted read (G1a)", "w(x,1) aborted\nr(x,1)", "o        "),
                of("intermediate read (G1b)", "w(x,1) w(x,2)\nr(x,1)", "o        "),
                of("circular information flow (G1c)", "w(x,1) r(y,1)\nw(y,1) r(x,1)", "o        "),
                of("lost update", "r(x,nil) w(x,1)\nr(x,nil) w(x,2)", "oooo o   "),
                of("read skew (G-single)", "w(x,1) w(y,1)\nr(x,nil) r(y,1)", "oo       "),
                of("write skew (G2-item)", "r(x,nil) w(y,1)\nr(y,nil) w(x,1)", "ooooooo  "),
                of(
                        "long fork (G-nonadjacent)",
                        "w(x,1)\nw(y,1)\nr(x,1) r(y,nil)\nr(x,nil) r(y,1)",
                        "ooooo    "),
                of("internal", "w(x,1)\nr(x,nil) r(x,1)", "oo       "),
                of("phantom (G2)", "w(p,1) w(s,1)\np(p,nil) r(s,1)", "oo     o "),
                of("stale read (G-single-realtime)", "w(x,1)\nafter: r(x,nil)", "ooooooooo"),
                of(
                        "stale read (G-single-process)",
                        "p1: w(x,1)\nafter: p1: r(x,nil)",
                        "ooooooooo"));
    }

    private static Arguments of(String anomaly, String history, String allowed) {
        return Arguments.of(anomaly, history, allowed);
    }

    /** Neither read what the other one replaced. */
    @Test
    void readsOfAbortedWritesAreNoLostUpdate() {
        Map<Promise, Verdict> verdicts = IsolationJudge.judge(
                Notation.parse("w(x,1) aborted\nw(y,2) aborted\nr(x,1) w(x,3)\nr(y,2) w(y,4)"),
                List.of(),
                IsolationJudge.BUDGET);
        assertThat(verdicts.values())
                .noneSatisfy(verdict -> assertThat(verdict.reason()).contains("lost update"));
    }

    /** A read of such a value does not say what it saw, so nothing can be said of any level. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        w(x,1) ; w(x,1) ; r(x,1)         | Two transactions write x=1, in lines 1 and 2
        w(x,2) ; w(y,1) ; w(x,1) ; w(x,1) ; r(x,1) | Two transactions write x=1, in lines 3 and 4
        w(x,nil) w(y,1) ; r(x,nil) r(y,1) | x=nil was written, in line 1, although x held that at first
        a(x,1) a(x,1) ; r(x,[1])         | One transaction does the same more than once, append 1 to x, in line 1
        """)
    void aValueThatWasWrittenTwiceLeavesAllOpen(String history, String reason) {
        assertThat(judge(history, List.of()).values()).allSatisfy(verdict -> {
            assertThat(verdict.status()).isEqualTo(Status.UNKNOWN);
            assertThat(verdict.reason())
                    .isEqualTo(reason + ": a read of that does not say which of them it saw.");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "w(x,1) aborted ; w(x,1) ; r(x,1)",
                "w(x,1) ; w(x,1) aborted ; r(x,1)",
                "w(x,1) w(x,1) ; r(x,1)",
                "w(x,1) ; w(x,1) ; w(x,2) ; r(x,2)",
                "w(x,1) w(y,1) ; r(x,1) ; r(y,1)",
                "w(y,1) aborted ; w(x,1) ; w(y,1) ; r(x,1) ; r(y,1)",
                "w(x,1) w(x,2) w(x,1) ; r(x,1)"
            })
    void oneWriterOfAValueIsEnough(String history) {
        assertThat(judge(history, List.of(Promise.SERIALIZABLE)).values())
                .allSatisfy(verdict ->
                        assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Status.VALID));
    }

    private static Map<Promise, Verdict> judge(String history, List<Promise> levels) {
        return IsolationJudge.judge(
                Notation.parse(history.replace(";", "\n")), levels, IsolationJudge.BUDGET);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("histories")
    void hasTheVerdictsOfTheTable(String anomaly, String history, String allowed) {
        Map<Promise, Verdict> verdicts =
                IsolationJudge.judge(Notation.parse(history), List.of(), IsolationJudge.BUDGET);
        StringBuilder found = new StringBuilder();
        LEVELS.forEach(level -> found.append(
                Objects.requireNonNull(verdicts.get(level)).status() == Status.VALID ? 'o' : ' '));
        assertThat(found.toString()).isEqualTo(allowed);
        assertThat(verdicts.values())
                .as("the anomaly is named")
                .anySatisfy(verdict -> assertThat(verdict.reason()).startsWith(anomaly));
    }
}
