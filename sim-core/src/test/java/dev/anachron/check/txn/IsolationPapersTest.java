package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The examples of the papers that define the isolation levels, in {@link Notation}. An initial
 * value is nil, and lists show the order of versions.
 */
class IsolationPapersTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        Adya 1999, write cycle (G0)                      |                                       | read-uncommitted                  | a(x,2) a(y,8); a(x,5) a(y,5); r(x,[2 5]) r(y,[5 8])
        Adya 1999, aborted read (G1a)                    | read-uncommitted                      | read-committed                    | w(x,1) aborted; r(x,1)
        Adya 1999, intermediate read (G1b)               | read-uncommitted                      | read-committed                    | w(x,1) w(x,2); r(x,1)
        Adya 1999, lost update                           | read-committed                        | cursor-stability repeatable-read  | r(x,nil) w(x,25); r(x,nil) w(x,26)
        Adya 1999, write skew                            | parallel-snapshot-isolation           | repeatable-read serializable      | r(x,nil) r(y,nil) w(x,4); r(x,nil) r(y,nil) w(y,8)
        Bailis and others 2013, the view becomes atomic  | monotonic-atomic-view                 | read-atomic                       | w(x,1) w(y,1) w(z,1); r(x,nil) r(y,1) r(x,1) r(z,1)
        Bailis and others 2013, and must stay so         | read-committed                        | monotonic-atomic-view             | w(x,1) w(y,1) w(z,1); r(x,nil) r(y,1) r(x,1) r(z,nil)
        Bailis and others 2014, fractured read           | read-committed                        | read-atomic                       | w(x,1) w(y,1); r(x,1) r(y,nil)
        Cerone and others 2015, causality violation      | read-atomic                           | transactional-causal              | w(x,1); r(x,1) w(y,2); r(x,nil) r(y,2)
        Cerone and others 2015, lost update              | transactional-causal prefix           | parallel-snapshot-isolation snapshot-isolation | r(x,nil) w(x,50); r(x,nil) w(x,25); r(x,25)
        Cerone and others 2015, long fork                | parallel-snapshot-isolation           | prefix snapshot-isolation         | w(x,1); w(y,2); r(x,1) r(y,nil); r(x,nil) r(y,2)
        Cerone and others 2015, write skew               | snapshot-isolation                    | serializable                      | r(x,nil) r(y,nil) w(x,1); r(x,nil) r(y,nil) w(y,1)
        Sovran and others 2011, long fork                | parallel-snapshot-isolation           | snapshot-isolation                | r(a,nil) r(b,nil) w(a,1); r(a,1) r(b,nil); r(a,nil) r(b,nil) w(b,1); r(a,nil) r(b,1); r(a,1) r(b,1)
        Daudjee and Salem, a buyer misses her order      | serializable snapshot-isolation       | strong-session-serializable strong-session-snapshot-isolation | p1: w(order,1); after: p1: r(order,nil)
        Daudjee and Salem, another client misses it      | strong-session-serializable strong-session-snapshot-isolation | strict-serializable strong-snapshot-isolation | p1: w(order,1); after: p2: r(order,nil)
        """)
    void isJudgedAsInItsPaper(String source, @Nullable String kept, String broken, String history) {
        Map<Promise, Verdict> verdicts = IsolationJudge.judge(
                Notation.parse(history.replace(";", "\n")), List.of(), IsolationJudge.BUDGET);
        assertLevels(verdicts, source, kept, Status.VALID);
        assertLevels(verdicts, source, broken, Status.INVALID);
    }

    private static void assertLevels(
            Map<Promise, Verdict> verdicts, String source, @Nullable String levels, Status status) {
        for (String level : levels == null ? new String[0] : levels.split(" ", -1)) {
            assertThat(Objects.requireNonNull(verdicts.get(Promise.named(level).orElseThrow()))
                            .status())
                    .as(source + ": " + level)
                    .isEqualTo(status);
        }
    }
}
