package dev.anachron.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.Losses;
import dev.anachron.history.History;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each invariant with a trace that keeps it and a twin that breaks it. */
class InvariantsTest {
    private static Verdict check(String name, String trace) {
        Checker checker = Checkers.GENERAL.stream()
                .filter(c -> c.promise().key().equals(name))
                .findFirst()
                .orElseThrow();
        return checker.check(
                new Dossier(new History(List.of()), TraceText.parse(trace.replace(";", "\n"))));
    }

    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        election-safety      | 1 n1 leader 1; 2 n2 leader 2                | 1 n1 leader 1; 2 n2 leader 1                | n2 became leader in term 1 at 0.002 s, but n1 had become leader in that term at 0.001 s.
        election-safety      | 1 n1 leader 1; 2 n1 crashed; 3 n1 leader 1  | 1 n1 leader 1; 2 n1 crashed; 3 n2 leader 1  | n2 became leader in term 1 at 0.003 s, but n1 had become leader in that term at 0.001 s.
        election-safety      | 1 n1 leader 1; 2 n2 candidate 1             | 1 n1 leader 1; 2 n2 leader 1                | n2 became leader in term 1 at 0.002 s, but n1 had become leader in that term at 0.001 s.
        election-safety      | 1 n1 coordinator 1; 2 n2 coordinator 2      | 1 n1 coordinator 1; 2 n2 coordinator 1      | n2 became coordinator in epoch 1 at 0.002 s, but n1 had become coordinator in that epoch at 0.001 s.
        leader-append-only   | 1 n1 append 1@1 a; 2 n1 follower 2; 3 n1 truncate 1 | 1 n1 append 1@1 a; 2 n1 leader 2; 3 n1 truncate 1 | n1, leader of term 2, removed its entries from 1 on at 0.003 s.
        leader-append-only   | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n1 append 2@1 b | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n1 append 1@1 b | n1, leader of term 1, put 1@1 into its log, which ended at 1 at 0.003 s.
        leader-append-only   | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n1 crashed; 4 n1 recover 1; 5 n1 truncate 1 | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n1 paused; 4 n1 resumed; 5 n1 truncate 1 | n1, leader of term 1, removed its entries from 1 on at 0.005 s.
        log-matching         | 1 n1 append 1@1 a; 2 n2 append 1@1 a        | 1 n1 append 1@1 a; 2 n2 append 1@1 b        | In the log of n2 (at 0.002 s) 1@1 is "b", in that of n1 (at 0.001 s) "a".
        log-matching         | 1 n1 append 1@1 a; 2 n1 append 2@2 b; 3 n2 append 1@1 a; 4 n2 append 2@2 b | 1 n1 append 1@1 a; 2 n1 append 2@2 b; 3 n2 append 1@2 a; 4 n2 append 2@2 b | In the log of n2 (at 0.004 s) 2@2 follows an entry of term 2, in that of n1 (at 0.002 s) one of term 1.
        log-matching         | 1 n1 append 1@1 a; 2 n1 append 2@1 b        | 1 n1 append 1@1 a; 2 n1 append 3@1 b        | n1 appended 3@1 at 0.002 s although its log ended at 1.
        log-matching         | 1 n1 append 1@1 a; 2 n1 append 2@1 b; 3 n1 truncate 2; 4 n1 append 2@2 c | 1 n1 append 1@1 a; 2 n1 append 2@1 b; 3 n1 truncate 2; 4 n1 append 3@2 c | n1 appended 3@2 at 0.004 s although its log ended at 1.
        log-matching         | 1 n1 append 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 append 2@1 b | 1 n1 append 1@1 a; 2 n1 crashed; 3 n1 recover 0; 4 n1 append 2@1 b | n1 appended 2@1 at 0.004 s although its log ended at 0.
        log-matching         | 1 n1 append 1@1 a; 2 n1 crashed; 3 n1 crashed; 4 n1 recover 1; 5 n1 append 2@1 b | 1 n1 append 1@1 a; 2 n1 crashed; 3 n1 crashed; 4 n1 recover 0; 5 n1 append 2@1 b | n1 appended 2@1 at 0.005 s although its log ended at 0.
        leader-completeness  | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n2 append 1@1 a; 4 n1 commit 1; 5 n2 leader 2 | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n3 append 1@1 a; 4 n1 commit 1; 5 n2 leader 2 | n2 became leader in term 2 at 0.005 s without the entry 1@1 a, which n1 knew to be committed in term 1 at 0.004 s.
        leader-completeness  | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n2 append 1@1 a; 4 n2 leader 2; 5 n1 commit 1 | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n2 append 1@2 a; 4 n2 leader 2; 5 n1 commit 1 | n2 became leader in term 2 at 0.004 s without the entry 1@1 a, which n1 knew to be committed in term 1 at 0.005 s.
        leader-completeness  | 1 n1 append 1@2 a; 2 n2 leader 3; 3 n1 leader 4; 4 n1 commit 1 | 1 n1 append 1@2 a; 2 n2 leader 5; 3 n1 leader 4; 4 n1 commit 1 | n2 became leader in term 5 at 0.002 s without the entry 1@2 a, which n1 knew to be committed in term 4 at 0.004 s.
        leader-completeness  | 1 n1 append 1@1 a; 2 n1 commit 1; 3 n2 append 1@1 a; 4 n2 commit 1; 5 n1 leader 2 | 1 n1 append 1@1 a; 2 n1 commit 1; 3 n2 append 1@1 b; 4 n2 commit 1; 5 n1 leader 2 | n1 became leader in term 2 at 0.005 s without the entry 1@1 b, which n2 knew to be committed in term 0 at 0.004 s.
        log-matching         | 1 n1 install 4@2; 2 n1 append 5@2 a; 3 n2 install 4@2; 4 n2 append 5@2 a | 1 n1 install 4@2; 2 n1 append 5@2 a; 3 n2 install 4@1; 4 n2 append 5@2 a | In the log of n2 (at 0.004 s) 5@2 follows an entry of term 1, in that of n1 (at 0.002 s) one of term 2.
        leader-completeness  | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n2 install 1@1; 4 n1 commit 1; 5 n2 leader 2 | 1 n1 leader 1; 2 n1 append 1@1 a; 3 n2 install 1@0; 4 n1 commit 1; 5 n2 leader 2 | n2 became leader in term 2 at 0.005 s without the entry 1@1 a, which n1 knew to be committed in term 1 at 0.004 s.
        leader-append-only   | 1 n1 install 4@1; 2 n1 leader 2; 3 n1 append 5@2 a | 1 n1 install 4@1; 2 n1 leader 2; 3 n1 append 4@2 a | n1, leader of term 2, put 4@2 into its log, which ended at 4 at 0.003 s.
        state-machine-safety | 1 n1 install 4@1; 2 n1 apply 5@1 a; 3 n1 install 6@1 | 1 n1 install 4@1; 2 n1 apply 5@1 a; 3 n1 install 4@1 | n1, which had applied index 5, went back to the snapshot of 4@1 at 0.003 s.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n2 install 1@1          | 1 n1 apply 1@1 a; 2 n2 install 1@2          | n2 took over the snapshot of 1@2 at 0.002 s, but n1 had applied 1@1 at that index at 0.001 s.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n2 apply 1@1 a          | 1 n1 apply 1@1 a; 2 n2 apply 1@2 a          | n2 applied 1@2 a at 0.002 s, but n1 had applied 1@1 a at that index at 0.001 s.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n1 apply 2@1 b          | 1 n1 apply 1@1 a; 2 n1 apply 3@1 b          | n1 applied index 3 at 0.002 s, after index 1.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n1 crashed; 3 n1 apply 1@1 a | 1 n1 apply 1@1 a; 2 n1 paused; 3 n1 apply 1@1 a | n1 applied index 1 at 0.003 s, after index 1.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 apply 2@1 b | 1 n1 apply 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 apply 3@1 b | n1 applied index 3 at 0.004 s, after index 1.
        state-machine-safety | 1 n1 apply 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 apply 1@1 a | 1 n1 apply 1@1 a; 2 n1 crashed; 3 n1 recover 1; 4 n1 crashed; 5 n1 apply 2@1 b | n1 applied index 2 at 0.005 s, after index 0.
        state-machine-safety | 1 n1 append 1@1 a; 2 n1 apply 1@1 a; 3 n1 crashed; 4 n1 recover 1; 5 n1 apply 1@1 a | 1 n1 append 1@1 a; 2 n1 apply 1@1 a; 3 n1 crashed; 4 n1 recover 1; 5 n1 apply 2@1 b | n1 applied index 2 at 0.005 s, after index 0.
        state-machine-safety | 1 n1 accepted 1@1 a; 2 n1 apply 1@1 a; 3 n1 crashed; 4 n1 recover 1; 5 n1 apply 1@1 a | 1 n1 accepted 1@1 a; 2 n1 apply 1@1 a; 3 n1 crashed; 4 n1 recover 1; 5 n1 apply 2@1 b | n1 applied index 2 at 0.005 s, after index 0.
        agreement            | 1 n1 chosen 5@21 a; 2 n2 chosen 5@32 a      | 1 n1 chosen 5@21 a; 2 n2 chosen 5@21 b      | n2 decided "b" for instance 5 at 0.002 s, but n1 had decided "a" at 0.001 s.
        agreement            | 1 n1 chosen 5@21 a; 2 n1 chosen 5@21 b      | 1 n1 chosen 5@21 a; 2 n1 chosen 5@21 b; 3 n2 chosen 5@21 b | n2 decided "b" for instance 5 at 0.003 s, but n1 had decided "a" at 0.001 s.
        integrity            | 1 n1 chosen 5@21 a; 2 n1 crashed; 3 n1 chosen 5@32 a | 1 n1 chosen 5@21 a; 2 n1 crashed; 3 n1 chosen 5@21 b | n1 decided "b" for instance 5 at 0.003 s, after it had decided "a" at 0.001 s.
        integrity            | 1 n1 chosen 5@21 a; 2 n2 chosen 5@21 b      | 1 n1 chosen 5@21 a; 2 n1 chosen 5@21 b      | n1 decided "b" for instance 5 at 0.002 s, after it had decided "a" at 0.001 s.
        validity             | 1 c1 asks write x=7; 2 n1 chosen 1@11 write x=7; 3 n1 chosen 2@11 no-op | 1 c1 asks write x=7; 2 n1 chosen 1@11 write x=8 | n1 decided "write x=8" for instance 1 at 0.002 s, which no client had asked for.
        termination          | 1 n1 chosen 1@11 a; 2 n2 chosen 1@11 a; 1002 n1 follower 1 | 1 n1 chosen 1@11 a; 2 n2 follower 1; 1002 n1 follower 1 | n2 never decided instance 1, which n1 had decided at 0.001 s.
        termination          | 1 n1 chosen 1@11 a; 2 n2 crashed; 1002 n1 follower 1 | 1 n1 chosen 1@11 a; 2 n2 chosen 1@11 a; 3 n2 crashed; 4 n2 follower 1; 1004 n1 follower 1 | n2 never decided instance 1, which n1 had decided at 0.001 s.
        termination          | 1 n1 chosen 1@11 a; 2 n2 follower 1; 1000 n1 follower 1 | 1 n1 chosen 1@11 a; 2 n2 follower 1; 1001 n1 follower 1 | n2 never decided instance 1, which n1 had decided at 0.001 s.
        """)
    void keptAndBroken(String invariant, String kept, String broken, String reason) {
        Verdict legal = check(invariant, kept);
        assertThat(legal.status()).as(legal.reason()).isEqualTo(Status.VALID);
        Verdict illegal = check(invariant, broken);
        assertThat(illegal.reason()).isEqualTo(reason);
        assertThat(illegal.status()).isEqualTo(Status.INVALID);
        assertThat(illegal.evidence()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "election-safety, no node became leader",
        "leader-append-only, no node noted a change of its log",
        "log-matching, no node noted an entry of its log",
        "leader-completeness, no node noted a commitment",
        "state-machine-safety, no node noted that it applied an entry",
        "durability, no write was acknowledged",
        "agreement, no node noted a decision",
        "integrity, no node noted a decision",
        "validity, no node noted a decision",
        "termination, no node noted a decision",
    })
    void saysWhenThereIsNothingToJudge(String invariant, String reason) {
        assertThat(check(invariant, ""))
                .isEqualTo(Verdict.untested("Nothing to judge: " + reason + "."));
    }

    /** What was decided right after a fault is judged a second after the fault. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1004 | Nothing to judge: a fault struck in the last second.
        1005 | n2 never decided instance 1, which n1 had decided at 0.005 s.
        """)
    void aFaultExtendsTheDeadline(long endMillis, String reason) {
        String trace = "5 fault ends partition; 5 n1 chosen 1@11 a; 5 n2 follower 1; ";
        assertThat(check("termination", trace + endMillis + " n1 follower 1").reason())
                .isEqualTo(reason);
    }

    /** Two proposers duel, and a client waits until it gives up. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        for a second                    | [10,1010] | invalid | c1 waited for write x=7 for 1s, and no node ever decided it.
        for less                        | [10,1009] | valid   | Nothing to judge: no node noted a decision.
        for a second, faults included   | [4,1004]  | valid   | Nothing to judge: no node noted a decision.
        """)
    void whoWaitsForADecisionGetsOne(String waits, String when, String status, String reason) {
        History history = HistoryText.parse("c1 write x=7 " + when + " info");
        Verdict verdict = new Termination()
                .check(new Dossier(
                        history,
                        TraceText.parse(
                                "5 fault ends partition\n6 n1 proposer 11\n2000 n1 proposer 21")));
        assertThat(verdict.status().text()).as(waits).isEqualTo(status);
        assertThat(verdict.reason()).isEqualTo(reason);
    }

    @Test
    void whoHasADecisionDoesNotWaitForIt() {
        String decided = "6 n1 chosen 1@11 write x=7\n2000 n1 proposer 21";
        Dossier run = new Dossier(
                HistoryText.parse("c1 write x=7 [10,1010] info"), TraceText.parse(decided));
        assertThat(new Termination().check(run).status()).isEqualTo(Status.VALID);
    }

    @Test
    void countsTheDecisionsThatWereAskedFor() {
        String decided =
                "1 c1 asks write x=7; 2 n1 chosen 1@11 write x=7; 3 n2 chosen 1@11 write x=7";
        assertThat(check("validity", decided).reason())
                .isEqualTo("Each of 2 decisions was asked for.");
    }

    /** A proposer that leads has already been elected. */
    @ParameterizedTest
    @CsvSource({
        "candidate, false, true",
        "proposer, false, true",
        "proposer, true, false",
        "follower, false, false"
    })
    void someRolesAreCandidatesForLeadership(String role, boolean leads, boolean stands) {
        assertThat(new Fact.Role(role, "ballot", 1, leads).stands()).isEqualTo(stands);
        RoleKind other = stands ? RoleKind.REPLICA : RoleKind.CANDIDATE;
        assertThat(new Fact.Role(role, "ballot", 1, false, other).stands()).isEqualTo(!stands);
    }

    @ParameterizedTest
    @CsvSource({
        "1 n1 apply 1@1 noop; 2 n1 leader 1, term",
        "1 n1 apply 1@1 noop; 2 n1 backup 1, epoch",
        "1 n1 apply 1@1 noop, term"
    })
    void aReignIsCalledAsTheProtocolCallsIt(String trace, String era) {
        assertThat(Roles.era(TraceText.parse(trace.replace("; ", "\n")))).isEqualTo(era);
    }

    @Test
    void whatNobodyWasToldOfCannotBeLost() {
        History history = HistoryText.parse("""
                c1 write x=1 [0,9] info
                c1 cas x=1/2 → false [10,19] v7@1
                c1 read x → nil [20,29] v7@1
                """);
        assertThat(Losses.writes(new Dossier(history, TraceText.parse("5 n1 apply 1@1 noop"))))
                .isEmpty();
    }
}
