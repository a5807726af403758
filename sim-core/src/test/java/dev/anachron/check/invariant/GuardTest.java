package dev.anachron.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.TraceText;
import dev.anachron.check.invariant.Guard.Breach;
import dev.anachron.trace.TraceEvent.Insight;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guard names a broken property at the event that breaks it. */
class GuardTest {
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        1 n1 leader 1; 2 n2 leader 2                       | 1 n1 leader 1; 2 n2 leader 1                       | election-safety: n2 became leader in term 1 at 0.002 s, but n1 had become leader in that term at 0.001 s.
        1 n1 append 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 append 2@1 b | 1 n1 append 1@1 a; 2 n1 crashed; 3 n1 recover 0; 4 n1 append 2@1 b | consistent-facts: n1 noted Append(2@1) at 0.004 s, but by its earlier facts its log had no entry 1.
        1 n1 append 1@1 a | 0 n1 leader 1; 1 n2 append 0@1 a | consistent-facts: n2 noted Append(0@1) at 0.001 s, but by its earlier facts the next position was 1.
        1 n1 append 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 leader 2 | 0 n1 leader 1; 1 n1 append 1@1 a; 2 n1 commit 1; 3 n1 crashed; 4 n1 leader 2 | consistent-facts: n1 noted a role in its old term at 0.004 s, but by its earlier facts it had restarted with nothing, since it noted no Recover.
        1 n1 leader 1; 2 n1 append 1@1 a; 3 n1 append 2@1 b | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n1 append 1@1 b | leader-append-only: n1, leader of term 1, put 1@1 into its log, which ended at 1 at 0.003 s.
        """)
    void namesTheFirstPropertyThatAnEventBreaks(String kept, String broken, String breach) {
        assertThat(breaches(kept)).containsOnly("");
        List<String> found = breaches(broken);
        assertThat(found.subList(0, found.size() - 1)).containsOnly("");
        assertThat(found).endsWith(breach);
    }

    @ParameterizedTest
    @CsvSource({
        "leader 1, true",
        "follower 1, false",
        "commit 1, true",
        "install 1@1, true",
        "snapshot 1@1, false",
        "serves c1 own state, false",
        "crashed, false",
    })
    void knowsWhichEventsCanBreakAProperty(String event, boolean concerned) {
        assertThat(insights("1 n1 " + event)).allMatch(e -> Guard.concerns(e) == concerned);
    }

    /** By event, the breach; empty if there is none. */
    private static List<String> breaches(String trace) {
        Guard guard = new Guard();
        List<String> breaches = new ArrayList<>();
        for (Insight event : insights(trace)) {
            Breach breach = guard.see(event);
            breaches.add(
                    breach == null
                            ? ""
                            : breach.promise().key() + ": " + breach.verdict().reason());
        }
        return breaches;
    }

    private static List<Insight> insights(String trace) {
        return TraceText.parse(trace.replace("; ", "\n")).of(Insight.class).toList();
    }
}
