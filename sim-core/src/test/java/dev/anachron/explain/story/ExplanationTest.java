package dev.anachron.explain.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.invariant.InvariantChecker;
import dev.anachron.check.invariant.LeaderCompleteness;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.check.lock.MutualExclusion;
import dev.anachron.check.lock.TokenOrder;
import dev.anachron.check.session.MonotonicReads;
import dev.anachron.explain.Stories;
import dev.anachron.history.History;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explanations as people read them. */
class ExplanationTest {
    private static String explain(Checker checker, History history, Trace trace) {
        Verdict verdict = checker.check(new Dossier(history, trace));
        return Stories.of(verdict, new Dossier(history, trace)).stream()
                .map(Evidence::text)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    @Test
    void aDethronedLeaderAnswersFromItsOwnState() {
        History history = HistoryText.parse("""
                c1 write x=102 [1000,1020] v2@1 from n1
                c2 write x=303 [2540,2571] v4@2 from n3
                c1 read x → 102 [2614,2616] v2@1 from n1
                """);
        Trace trace = TraceText.parse("""
                204 n1 leader 1
                1010 n1 apply 2@1 write x=102
                1015 n3 apply 2@1 write x=102
                2000 fault begins partition n1 | n2 n3
                2214 n3 leader 2
                2560 n3 apply 4@2 write x=303
                2615 n1 serves c1 its own state, unchecked
                6000 fault ends partition n1 | n2 n3
                """);
        assertThat(explain(new Linearizable(), history, trace)).isEqualTo("""
                        n1 had been the leader in term 1 since 0.204 s.
                        A fault began: partition n1 | n2 n3.
                        n3 became leader in term 2.
                        n3 committed write x=303 as entry 4@2 (log index 4, term 2).
                        c2 received the acknowledgement of its write x=303.
                        c1 asked for x.
                        n1 still believed that it was the leader in term 1. It did not know that n3 had become leader in term 2 at 2.214 s.
                        n1 answered x = 102 (entry 2@1) from its own state, unchecked.
                        So c1 got a stale read: write x=303 had been acknowledged before the read began.
                        """);
    }

    /**
     * What a fault made others believe outlives it; any other fault that was over by then gives way
     * to a later one.
     */
    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void aLieOutlivesItsFault(boolean lies, boolean told) {
        History history = HistoryText.parse("c1 read y → 8 [5631,5640] v110@1 from n3");
        FaultDescription description = new FaultDescription(
                FaultType.OTHER,
                List.of(new NodeId("n1")),
                "n1 lied.",
                lies,
                FaultType.OTHER.noun());
        Trace trace = new Trace(
                List.of(
                        new FaultChanged(SimTime.seconds(2), 0, true, "lies", description),
                        new FaultChanged(SimTime.seconds(5), 0, false, "lies", description),
                        TraceText.fault(SimTime.seconds(5), 1, true, "other")),
                "");
        Verdict verdict = new Linearizable().check(new Dossier(history, trace));
        assertThat(Stories.of(verdict, new Dossier(history, trace)).stream().map(Evidence::text))
                .isNotEmpty()
                .filteredOn(sentence -> sentence.equals("n1 lied."))
                .hasSize(told ? 2 : 0);
    }

    @Test
    void aHolderOfALockPausesAndWritesLate() {
        History history = HistoryText.parse("""
                c1 acquire lock → #33 [1000,1004] from m
                c1 read x → 7 [1004,1008] v7@1 from s
                c2 acquire lock → #34 [1500,2010] from m
                c2 read x → 7 [2010,2014] v7@1 from s
                c2 write x=8#34 [2200,2204] v8@1 from s
                c1 write x=8#33 [2300,2304] v9@1 from s
                """);
        Trace trace = TraceText.parse("""
                1002 m given lock c1 33
                1200 fault begins pause c1
                1200 c1 paused
                2002 m expired lock c1 33
                2008 m given lock c2 34
                2202 s apply 8@1 write x=8#34
                2300 fault ends pause c1
                2300 c1 resumed
                2302 s apply 9@1 write x=8#33
                """);
        assertThat(explain(new MutualExclusion(), history, trace)).isEqualTo("""
                        c1 was given the lock with token 33.
                        c1 read x = 7 from s.
                        A fault began: pause c1.
                        By the clock of m, the lease of c1 had expired.
                        c2 was given the lock with token 34.
                        c2 read x = 7 from s.
                        s took c2's write x=8 token=34.
                        A fault ended: pause c1.
                        c1 sent its write x=8 token=33, 298 ms after it had lost the lock.
                        s took c1's write, although it had already taken write x=8 token=34.
                        So c1 and c2 both wrote as holders of one lock, and c2's write x=8 token=34 is lost: c1 had not seen it when it made write x=8 token=33.
                        """);
        assertThat(explain(new TokenOrder(), history, trace))
                .isEqualTo(explain(new MutualExclusion(), history, trace));
    }

    @Test
    void aPausedLeaderWakesUpInAnotherTerm() {
        History history = HistoryText.parse("""
                c1 write x=1 [1000,1020] v2@1 from n1
                c2 write x=2 [2540,2571] v4@2 from n3
                c1 read x → 1 [2614,2916] v2@1 from n1
                """);
        Trace trace = TraceText.parse("""
                204 n1 leader 1
                1010 n1 apply 2@1 write x=1
                2000 fault begins pause n1
                2000 n1 paused
                2214 n3 leader 2
                2560 n3 apply 4@2 write x=2
                2900 fault ends pause n1
                2900 n1 resumed
                2915 n1 serves c1 its lease, which ran until 2.1s on its own clock, and that clock said 2.05s
                """);
        assertThat(explain(new Linearizable(), history, trace)).contains("""
                        n1 still believed that it was the leader in term 1. It did not know that n3 had become leader in term 2 at 2.214 s.
                        n1 answered x = 1 (entry 2@1) from its lease, which ran until 2.1s on its own clock, and that clock said 2.05s.
                        """);
    }

    @Test
    void aRoamingClientMeetsAReplicaThatIsBehind() {
        History history = HistoryText.parse("""
                c1 read likes → 5 [2000,2010] v9@1 from n1
                c1 read likes → 4 [2020,2030] v7@1 from n2
                """);
        Trace trace = TraceText.parse("""
                100 n1 leader 1
                1000 n1 apply 7@1 add likes=1
                1010 n2 apply 7@1 add likes=1
                1900 n1 apply 9@1 add likes=1
                2025 n2 serves c1 what it has applied
                """);
        assertThat(explain(new MonotonicReads(), history, trace)).isEqualTo("""
                        n1 became leader in term 1.
                        n1 committed the addition of 1 to likes as entry 9@1 (log index 9, term 1).
                        c1 read likes = 5 from n1.
                        c1 asked for likes.
                        n2 had applied the log only up to entry 7@1.
                        n2 answered likes = 4 (entry 7@1) from what it has applied.
                        So c1 went back in time: after 5 it read the older likes = 4.
                        """);
    }

    @Test
    void tellsOfTheWriteThatTheVerdictNames() {
        History history = HistoryText.parse("""
                c1 write x=2 [10,20] v2@1 from n1
                c1 write x=3 [30,40] v3@1 from n1
                c2 read x → nil [50,60] from n2
                """);
        Trace trace = TraceText.parse("""
                5 n1 leader 1
                15 n1 apply 2@1 write x=2
                35 n1 apply 3@1 write x=3
                55 n2 serves c2 what it has applied, up to 1@1
                58 n2 apply 2@1 write x=2
                """);
        Verdict verdict = new Linearizable().check(new Dossier(history, trace));
        String named = verdict.reason().contains("write x=3") ? "write x=3" : "write x=2";
        assertThat(verdict.reason()).contains(named);
        assertThat(explain(new Linearizable(), history, trace))
                .contains("n1 committed " + named)
                .contains("So c2 got a stale read: " + named)
                .contains("n2 answered that x had no value, from what it has applied, up to 1@1.")
                .doesNotContain("nil");
    }

    @Test
    void aWriteIsLostWhenALeaderWithoutItIsElected() {
        History history = HistoryText.parse("c1 write x=5 [10,20] v2@1 from n1");
        Trace trace = TraceText.parse("""
                1 n1 leader 1
                2 n1 append 1@1 noop
                3 n2 append 1@1 noop
                4 n3 append 1@1 noop
                11 n1 append 2@1 write x=5
                13 n2 append 2@1 write x=5
                15 n1 commit 2
                16 n1 apply 2@1 write x=5
                30 fault begins crash n2
                30 n2 crashed
                40 n3 leader 2
                41 n3 append 2@2 noop
                50 n1 follower 2
                51 n1 truncate 2
                52 n1 append 2@2 noop
                55 n3 apply 2@2 noop
                """);
        assertThat(explain(new Durability(), history, trace)).isEqualTo("""
                        n1 became leader in term 1.
                        n1 committed write x=5 as entry 2@1 (log index 2, term 1).
                        c1 received the acknowledgement of its write x=5.
                        n1 and n2 had write x=5 then, n3 did not.
                        A fault began: crash n2.
                        n3 became leader in term 2.
                        n3 took over with a log that ended at 1@1, without write x=5.
                        n1 removed entry 2@1 from its log.
                        So write x=5 was lost: it had been acknowledged to c1, but the cluster goes on without it, although n2 still has it.
                        """);
        assertThat(explain(new InvariantChecker(new LeaderCompleteness()), history, trace))
                .contains("Its log lacked entry 2@1.")
                .endsWith("So a leader lacked entry 2@1, which had been committed.\n");
    }

    @Test
    void aServerThatObeysAMessageOfAPastTermForgetsWhatWasCommitted() {
        History history = HistoryText.parse("c1 write x=5 [10,20] v2@2 from n2");
        String trace = """
                1 n1 leader 1
                2 n1 append 1@1 noop
                3 n2 append 1@1 noop
                4 fault begins jam from n1 to n2 n3
                8 n2 leader 2
                9 n3 follower 2
                11 n2 append 2@2 write x=5
                13 n3 append 2@2 write x=5
                15 n2 commit 2
                16 n2 apply 2@2 write x=5
                30 fault ends jam from n1 to n2 n3
                31 n2 hears n1 AppendEntries %d
                31 n2 truncate 2
                31 n2 append 2@1 write x=4
                40 n1 leader 3
                41 n1 append 2@3 noop
                45 n1 apply 2@3 noop
                """;
        assertThat(explain(new Durability(), history, TraceText.parse(String.format(trace, 1))))
                .contains("""
                        A fault ended: jam from n1 to n2 n3.
                        n2, in term 2, acted on an outdated AppendEntries of term 1 from n1.
                        n2 removed entry 2@2 from its log.
                        n1 became leader in term 3.
                        n1 took over with a log that ended at 1@1, without write x=5.
                        """);
        assertThat(explain(new Durability(), history, TraceText.parse(String.format(trace, 2))))
                .contains("n2 removed entry 2@2 from its log.")
                .doesNotContain("outdated");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        election-safety      | 1 n1 leader 1; 2 n2 leader 1                         | n1 became leader in term 1.; n2 became leader in term 1.; So term 1 had two leaders, n1 and n2.
        leader-append-only   | 1 n1 append 1@1 a; 2 n1 leader 2; 3 n1 truncate 1    | n1 became leader in term 2.; n1 removed the end of its log from index 1 on.; So the log of n1 did not only grow at its end.
        log-matching         | 1 n1 append 1@1 a; 2 n2 append 1@1 b                 | n1 put entry 1@1 (log index 1, term 1) into its log: a.; n2 put entry 1@1 into its log: b.; So two logs differ where they must be the same.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n2 apply 1@2 b                   | n1 applied entry 1@1 (log index 1, term 1): a.; n2 applied entry 1@2: b.; So n1 and n2 executed different entries at index 1: "a" of term 1, and "b" of term 2.
        """)
    void aBrokenInvariantIsToldByItsFacts(String invariant, String trace, String story) {
        Checker checker = Checkers.GENERAL.stream()
                .filter(c -> c.promise().key().equals(invariant))
                .findFirst()
                .orElseThrow();
        assertThat(explain(
                        checker, new History(List.of()), TraceText.parse(trace.replace(";", "\n"))))
                .isEqualTo(story.replace("; ", "\n") + "\n");
    }

    /** In a store without a log versions are times, and no places in a log. */
    @ParameterizedTest
    @CsvSource({"'', n1 answered x = 1.", "12 n1 append 900@1 x, 'n1 answered x = 1 (entry 900@1'"})
    void onlyALogHasEntries(String trace, String answer) {
        History told = HistoryText.parse("""
                c1 write x=1 [10,20] v900@1 from n1
                c2 write x=2 [25,28] v901@1 from n2
                c2 read x → 1 [30,40] v900@1 from n1
                """);
        assertThat(explain(new Linearizable(), told, TraceText.parse(trace))).contains(answer);
    }

    @Test
    void whatIsValidNeedsNoExplanation() {
        History history = HistoryText.parse("c1 write x=1 [0,9]\nc1 read x → 1 [10,19] from n1");
        assertThat(explain(new Linearizable(), history, TraceText.parse("")).strip())
                .isEmpty();
    }
}
