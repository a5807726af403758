package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Action;
import dev.anachron.base.Action.Kind;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.Aborts;
import dev.anachron.check.measure.MissingMoney;
import dev.anachron.explain.Stories;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values that clients were told decide; writers and versions only tell equal values apart. */
class RecordedTransactionsTest {
    private static final List<Statement> SALE =
            List.of(new Statement.Read("x"), new Statement.Write("x", 1));

    private final List<Operation> operations = new ArrayList<>();
    private final List<TraceEvent> events = new ArrayList<>();

    @Test
    void equalValuesOfTwoWritersAreTwoWrites() {
        did("ann", 1, 5, SALE, read("x", 0, 0, ""), write("x", 1, 1, "ann#1"));
        did("bob", 2, 6, SALE, read("x", 0, 0, ""), write("x", 1, 2, "bob#1"));

        assertThat(told("cursor-stability"))
                .containsExactly(
                        "lost update: T1 and T2 both read x → 0 and then wrote x: the one that came second had not seen the other one's write.",
                        "T1, ann: read x → 0, write x=1",
                        "T2, bob: read x → 0, write x=1");
    }

    @Test
    void thatOneSawTheOtherIsKnown() {
        did("ann", 1, 5, SALE, read("x", 0, 0, ""), write("x", 1, 1, "ann#1"));
        did("bob", 2, 6, SALE, read("x", 1, 1, "ann#1"), write("x", 1, 2, "bob#1"));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    @Test
    void aLookForObjectsMissesThoseThatAreNotThere() {
        List<Statement> booking = List.of(new Statement.ReadAll("r"), new Statement.Write("r1", 1));
        did("ann", 1, 5, booking, looked("r*", 0), write("r1", 1, 1, "ann#1"));
        did("bob", 2, 6, booking, looked("r*", 0), write("r2", 1, 1, "bob#1"));

        assertThat(status("repeatable-read")).isEqualTo(Status.VALID);
        assertThat(told("serializable"))
                .containsExactly(
                        "phantom (G2): T1 missed T2's write r2=1, and T2 missed T1's write r1=1; so each has to come before the other.",
                        "T1, ann: look for r1 → nil, look for r2 → nil, write r1=1",
                        "T2, bob: look for r1 → nil, look for r2 → nil, write r2=1");
    }

    @Test
    void aLookForObjectsSeesThoseThatItFound() {
        List<Statement> booking = List.of(new Statement.ReadAll("r"), new Statement.Write("r1", 1));
        did("ann", 1, 5, booking, looked("r*", 0), write("r1", 1, 1, "ann#1"));
        did(
                "bob",
                2,
                6,
                booking,
                looked("r*", 1),
                found("r1", 1, 1, "ann#1"),
                write("r2", 1, 1, "bob#1"));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    @Test
    void whatOthersSawTookEffect() {
        open("ann", 1, SALE);
        did("bob", 2, 6, SALE, read("x", 1, 1, "ann#1"), read("y", 0, 0, ""));
        did("eve", 3, 7, SALE, read("x", 0, 0, ""), write("y", 1, 1, "eve#1"));

        assertThat(told("serializable"))
                .containsExactly(
                        "It includes repeatable-read, which is violated: anti-dependency cycle (G2-item): T2 saw T1's write x=1, T2 missed T3's write y=1, and T3 missed T1's write x=1; so each has to come before the next, and the last before the first.",
                        "T1, ann: write x=1 (outcome unknown, but seen)",
                        "T2, bob: read x → 1, read y → 0",
                        "T3, eve: read x → 0, write y=1");
    }

    @Test
    void whatDidNotCommitWasAborted() {
        open("ann", 1, SALE);
        did("bob", 2, 6, SALE, read("x", 1, 1, "ann#1"));
        progress(5, "bob", 1, "committed", Stage.COMMITTED);

        assertThat(told("read-committed"))
                .containsExactly(
                        "aborted read (G1a): T2 read x → 1, which T1 had written, but T1 aborted.",
                        "T1, ann: write x=1 (aborted)",
                        "T2, bob: read x → 1");
    }

    @Test
    void anAttemptThatWasTriedAgainWasAborted() {
        did("ann", 1, 5, SALE, read("x", 0, 0, ""), write("x", 1, 2, "ann#1 2"));
        did("bob", 2, 6, SALE, read("x", 1, 1, "ann#1 1"));

        assertThat(told("read-committed"))
                .containsExactly(
                        "aborted read (G1a): T2 read x → 1, which T1 had written, but T1 aborted.",
                        "T1, ann: write x=1 (aborted)",
                        "T2, bob: read x → 1");
    }

    @Test
    void aBankFindsTheUpdateThatWasLost() {
        List<Statement> pay = List.of(new Statement.Change("a", -1), new Statement.Change("b", 1));
        List<Statement> look = List.of(new Statement.Read("a"), new Statement.Read("b"));
        did("eve", 0, 1, look, read("a", 10, 0, ""), read("b", 10, 0, ""));
        did(
                "ann",
                1,
                5,
                pay,
                read("a", 10, 0, ""),
                write("a", 9, 1, "ann#1"),
                read("b", 10, 0, ""),
                write("b", 11, 1, "ann#1"));
        did(
                "bob",
                2,
                6,
                pay,
                read("a", 10, 0, ""),
                write("a", 9, 2, "bob#1"),
                read("b", 11, 1, "ann#1"),
                write("b", 12, 2, "bob#1"));
        did("eve", 7, 8, look, read("a", 9, 2, "bob#1"), read("b", 12, 2, "bob#1"));

        assertThat(told(BankChecker.ALL.get(0)))
                .containsExactly(
                        "The total is wrong: 21 in a read of all accounts, but 2 accounts began with 10 each; 1 of 2 reads"
                                + " are wrong. T1 and T2 both read a=10, and T2's write of a=9 replaced"
                                + " T1's of a=9.",
                        "T1, ann: a=10 wrote a=9 b=10 wrote b=11",
                        "T2, bob: a=10 wrote a=9 b=11 wrote b=12",
                        "eve read a: 9, b: 12; in all 21");
        assertThat(BankChecker.ALL.get(1).check(dossier()).status()).isEqualTo(Status.VALID);
        assertThat(new MissingMoney().measure(dossier())).isEqualTo(-1);
    }

    @Test
    void moneyIsNotMissingIfOnlyOneHalfOfATransferWasSeen() {
        List<Statement> look = List.of(new Statement.Read("a"), new Statement.Read("b"));
        did("eve", 0, 1, look, read("a", 10, 0, ""), read("b", 10, 0, ""));
        open("ann", 2, List.of(new Statement.Change("a", -5), new Statement.Add("b", 5)));
        assertThat(new MissingMoney().measure(dossier())).isZero();
        did("eve", 7, 8, List.of(new Statement.Read("a")), read("a", 5, 1, "ann#1"));
        assertThat(new MissingMoney().measure(dossier())).isZero();
        did("eve", 9, 10, SALE);
        assertThat(new MissingMoney().measure(dossier())).isNaN();
    }

    /**
     * A branch that forgot its vote counts on from an older version: the last of two equal ones is
     * what is there.
     */
    @Test
    void moneyIsMissingIfAVersionWasGivenTwice() {
        List<Statement> pay = List.of(new Statement.Change("a", -5), new Statement.Change("b", 5));
        did("eve", 0, 1, pay, read("a", 10, 0, ""), read("b", 10, 0, ""));
        did("ann", 2, 3, pay, write("a", 5, 1, "ann#1"), write("b", 15, 1, "ann#1"));
        did("bob", 4, 5, pay, write("a", 2, 1, "bob#1"), write("b", 15, 2, "bob#1"));
        assertThat(new MissingMoney().measure(dossier())).isEqualTo(3);
    }

    @Test
    void aBankFindsTheTransferThatWasSeenInPart() {
        List<Statement> pay =
                List.of(new Statement.Change("a", -11), new Statement.Change("b", 11));
        List<Statement> look = List.of(new Statement.Read("a"), new Statement.Read("b"));
        did("eve", 0, 1, look, read("a", 10, 0, ""), read("b", 10, 0, ""));
        did(
                "ann",
                1,
                5,
                pay,
                read("a", 10, 0, ""),
                write("a", -1, 1, "ann#1"),
                read("b", 10, 0, ""),
                write("b", 21, 1, "ann#1"));
        did("eve", 3, 4, look, read("a", -1, 1, "ann#1"), read("b", 10, 0, ""));

        assertThat(told(BankChecker.ALL.get(0)))
                .containsExactly(
                        "The total is wrong: 9 in a read of all accounts, but 2 accounts began with 10 each; 1 of 2 reads"
                                + " are wrong. T2 read all accounts while T1 committed: it saw T1's write"
                                + " of a=-1 and missed that of b=21.",
                        "T1, ann: a=10 wrote a=-1 b=10 wrote b=21",
                        "eve read a: -1, b: 10; in all 9");
        assertThat(told(BankChecker.ALL.get(1)))
                .containsExactly("Account a held -1.", "eve read a: -1, b: 10; in all 9");
    }

    /** The total of the first read may be the wrong one. */
    @Test
    void aBankFindsTheTransferThatTheFirstReadSawInPart() {
        List<Statement> pay = List.of(new Statement.Change("a", -3), new Statement.Change("b", 3));
        List<Statement> look = List.of(new Statement.Read("a"), new Statement.Read("b"));
        did("ann", 1, 5, pay, write("a", 7, 1, "ann#1"), write("b", 13, 1, "ann#1"));
        did("eve", 3, 4, look, read("a", 7, 1, "ann#1"), read("b", 10, 0, ""));
        assertThat(BankChecker.ALL.get(0).judge(dossier()).status()).isEqualTo(Status.INVALID);
        did("eve", 6, 7, look, read("a", 7, 1, "ann#1"), read("b", 13, 1, "ann#1"));
        assertThat(told(BankChecker.ALL.get(0)))
                .containsExactly(
                        "The total is wrong: 17 in a read of all accounts, but 2 accounts began with 10 each; 1 of 2 reads"
                                + " are wrong. T2 read all accounts while T1 committed: it saw T1's write"
                                + " of a=7 and missed that of b=13.",
                        "T1, ann: wrote a=7 wrote b=13",
                        "eve read a: 7, b: 10; in all 17");
        operations.remove(1);
        did("eve", 8, 9, look, read("a", 20, 2, ""), read("b", 0, 2, ""));
        assertThat(BankChecker.ALL.get(0).judge(dossier()).reason()).contains("showed 20 in all");
        assertThat(BankChecker.ALL.get(1).judge(dossier()).status()).isEqualTo(Status.VALID);
    }

    @Test
    void aBankOnlyMovesWhatThereIs() {
        assertThat(BankChecker.ALL)
                .extracting(Checker::promise)
                .containsExactly(Promise.CONSTANT_TOTAL, Promise.NO_OVERDRAFT);
        Checker total = BankChecker.ALL.get(0);
        did("eve", 0, 1, List.of(new Statement.Read("a")), read("a", 10, 0, ""));
        assertThat(total.concerns(dossier().history())).isFalse(); // nothing moved
        did("ann", 1, 2, List.of(new Statement.Add("a", -3), new Statement.Add("b", 3)));
        assertThat(total.concerns(dossier().history())).isTrue();
        did("ann", 3, 4, List.of(new Statement.Change("a", -3), new Statement.Add("b", 2)));
        assertThat(total.concerns(dossier().history())).isFalse();
        assertThat(total.judge(dossier()).reason())
                .isEqualTo(
                        "This is a promise about transactions that only move something, and others were made.");
        operations.remove(2);
        did("ann", 3, 4, SALE);
        assertThat(total.concerns(dossier().history())).isFalse();
    }

    @Test
    void aLookReadsWhatItDidNotFind() {
        List<Statement> look = List.of(new Statement.ReadAll("r"));
        did("ann", 1, 2, SALE, write("r1", 1, 1, "ann#1"), write("s", 1, 1, "ann#1"));
        did("bob", 3, 4, SALE, write("r2", 1, 1, "bob#1"), write("q", 1, 1, "bob#1"));
        did("eve", 5, 6, look, looked("r*", 1), found("r2", 1, 1, "bob#1"));

        assertThat(micros().get(2))
                .containsExactly("READ_BY_CONDITION r1 nil", "READ_BY_CONDITION r2 1");
    }

    @Test
    void eachLookCountsAlsoIfItFindsNothing() {
        List<Statement> twice = List.of(new Statement.ReadAll("p"), new Statement.ReadAll("p"));
        did("ann", 1, 9, twice, looked("p*", 0), looked("p*", 1), found("p1", 30, 1, "bob#1"));
        did("bob", 3, 4, SALE, write("p1", 30, 1, "bob#1"));

        assertThat(status("repeatable-read")).isEqualTo(Status.VALID);
        assertThat(told("read-atomic"))
                .containsExactly(
                        "phantom (PMP): T1 did not find p1 by a condition, and later read p1 → 30, without a write of its own in between.",
                        "T1, ann: look for p1 → nil, look for p1 → 30");
    }

    @Test
    void theAnswersOfSeveralNodesAreOneLook() {
        List<Statement> once = List.of(
                new Statement.ReadAll("p"),
                new Statement.OnlyIf(false, 0),
                new Statement.ReadAll("p"));
        did("bob", 1, 2, SALE, write("p1", 30, 1, "bob#1"));
        did("ann", 3, 9, once, looked("p*", 0), looked("p*", 1), found("p1", 30, 1, "bob#1"));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    @Test
    void aLookFindsOnlyWhatWasWritten() {
        did("ann", 1, 9, SALE, read("x", 10, 0, ""), looked("p*", 1), found("p1", 10, 0, ""));
        did("bob", 3, 4, SALE, write("p1", 30, 1, "bob#1"));

        assertThat(told("read-uncommitted").get(0))
                .isEqualTo(
                        "a value that was never written: T1 read p1 → 10, but no transaction wrote that.");
    }

    @Test
    void aVersionDoesNotExplainAnotherValue() {
        did("ann", 1, 2, SALE, write("x", 1, 1, "ann#1"));
        did("bob", 3, 4, SALE, read("x", 2, 1, "ann#1"));

        assertThat(told("read-uncommitted").get(0)).startsWith("a value that was never written");
    }

    @Test
    void anObjectHasOneInitialValue() {
        did("ann", 1, 2, SALE, read("x", 10, 0, ""));
        did("bob", 3, 4, SALE, read("x", 7, 0, ""));

        assertThat(told("read-uncommitted").get(0)).startsWith("a value that was never written");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aListThatLacksACommittedItemIsAViolationWhateverItsVersion(int version) {
        did("ann", 1, 2, SALE, append("x", 1, 1, "ann#1"));
        did("ann", 3, 4, SALE, append("x", 2, version, "ann#2"));
        did("ann", 5, 6, SALE, list("x", version, "ann#2", 2));

        assertThat(status("strict-serializable")).isEqualTo(Status.INVALID);
        // A later version shows that the first item was lost; one that is used again shows nothing.
        assertThat(status("serializable")).isEqualTo(version == 2 ? Status.INVALID : Status.VALID);
    }

    @Test
    void anItemThatWasAppendedOnceIsThereOnce() {
        did("ann", 1, 2, SALE, append("x", 1, 2, "ann#1"));
        did("bob", 3, 4, SALE, list("x", 2, "ann#1", 1, 1));

        assertThat(told("read-uncommitted").get(0)).startsWith("duplicate elements");
    }

    @Test
    void equalItemsOfSeveralWritersAreToldApart() {
        did("ann", 1, 2, SALE, append("x", 1, 1, "ann#1"));
        open("dan", 3, List.of(new Statement.Append("x", 1)));
        did("ann", 4, 5, SALE, append("x", 1, 3, "ann#2"));
        did("bob", 6, 7, SALE, list("x", 3, "ann#2", 1, 1, 1));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    /** After a disk has lost its records, a retry can run a transaction again. */
    @Test
    void aValueOfAFinishedTransactionIsItsOwnWhicheverAttemptTheStoreNames() {
        did("ann", 1, 2, SALE, write("x", 7, 1, "ann#1"));
        did("bob", 3, 4, SALE, read("x", 7, 1, "ann#1 attempt 3"));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    /** Ann's item came first, but the list does not say so. */
    @Test
    void aGuessAmongEqualItemsWithoutAnswersShowsNoViolation() {
        open("ann", 1, List.of(new Statement.Append("x", 1)));
        did("bob", 2, 9, SALE, append("x", 1, 2, "bob#1"), list("x", 2, "bob#1", 1, 1));
        open("dan", 3, List.of(new Statement.Append("x", 1), new Statement.Append("x", 1)));

        assertThat(status("read-uncommitted")).isNotEqualTo(Status.INVALID);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void writesThatNoClientReadProveNothing(int version) {
        did("ann", 1, 2, SALE, write("x", 2, 1, "ann#1"), write("y", 2, 2, "ann#1"));
        did("ann", 3, 4, SALE, write("x", 3, version, "ann#2"), write("y", 3, 1, "ann#2"));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    @Test
    void theVersionsProveNoViolationIfTheSearchHasNoBudget() {
        did("ann", 1, 4, SALE, write("x", 2, 1, "ann#1"), write("y", 2, 2, "ann#1"));
        did("bob", 2, 3, SALE, write("x", 3, 2, "bob#1"), write("y", 3, 1, "bob#1"));

        assertThat(IsolationJudge.judge(Recorded.of(dossier().history()), List.of(), 0)
                        .values())
                .extracting(Verdict::status)
                .contains(Status.UNKNOWN)
                .doesNotContain(Status.INVALID);
    }

    @Test
    void aTransactionWithoutAnAnswerTakesEffectAsAWhole() {
        open("ann", 1, List.of(new Statement.Add("a", -5), new Statement.Add("b", 5)));
        did("eve", 7, 8, SALE, read("a", 5, 1, "ann#1"), read("b", 10, 0, ""));

        assertThat(told("read-atomic"))
                .contains("T1, ann: write a=5, write b=? (outcome unknown, but seen)");
    }

    @Test
    void aComputedValueShowsWhatATransactionWithoutAnAnswerHadRead() {
        did("bob", 1, 2, SALE, read("a", 10, 0, ""), write("a", 20, 1, "bob#1"));
        open("ann", 3, List.of(new Statement.Add("a", 5)));
        did("eve", 7, 8, SALE, read("a", 15, 1, "ann#1"));

        assertThat(told("cursor-stability"))
                .contains(
                        "T2, ann: read a → 10, write a=15 (outcome unknown, but seen; its reads follow from its writes)",
                        "T3, eve: read a → 15");
    }

    @Test
    void aConditionMayHaveEndedATransactionWithoutAnAnswer() {
        open(
                "ann",
                1,
                List.of(
                        new Statement.Add("a", -5),
                        new Statement.OnlyIf(true, 9),
                        new Statement.Add("b", 5)));
        did("eve", 7, 8, SALE, read("a", 5, 1, "ann#1"), read("b", 10, 0, ""));

        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);
    }

    @Test
    void aSessionGoesOnAfterATransactionWithoutAnAnswer() {
        did("ann", 1, 2, SALE, read("x", 0, 0, ""), write("x", 1, 1, "ann#1"));
        open("ann", 3, List.of(new Statement.Add("x", 5)));
        did("ann", 5, 6, SALE, read("x", 1, 1, "ann#1"));
        did("bob", 7, 8, SALE, read("x", 6, 2, "ann#2"));
        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);

        did("ann", 9, 10, SALE, read("x", 0, 0, ""));
        assertThat(status("strong-session-serializable")).isEqualTo(Status.INVALID);
    }

    @Test
    void aWriteEmptiesAList() {
        did("ann", 1, 2, SALE, append("x", 1, 1, "ann#1"));
        did("ann", 3, 4, SALE, write("x", 5, 2, "ann#2"));
        did("ann", 5, 6, SALE, append("x", 2, 3, "ann#3"));
        did("ann", 7, 8, SALE, list("x", 3, "ann#3", 2));
        assertThat(status("strict-serializable")).isEqualTo(Status.VALID);

        did("ann", 9, 10, SALE, append("x", 3, 4, "ann#5"));
        did("ann", 11, 12, SALE, list("x", 4, "ann#5", 3));
        assertThat(status("strict-serializable")).isNotEqualTo(Status.VALID);
    }

    @Test
    void theStepsOfTheLastAttemptsAreTold() {
        did("ann", 1, 5, SALE, read("x", 0, 0, ""), write("x", 1, 1, "ann#1"));
        did("bob", 2, 6, SALE, read("x", 0, 0, ""), write("x", 1, 2, "bob#1"));
        progress(1, "ann", 1, "read x=0", Stage.RUNS);
        progress(2, "ann", 1, "aborted", Stage.ABORTED);
        progress(3, "ann", 1, "read x=0", Stage.RUNS);
        events.add(new ProcessChanged(
                SimTime.millis(3), new NodeId("n1"), ProcessChanged.Change.CRASHED));
        progress(4, "bob", 1, "read x=0", Stage.RUNS);
        events.add(new ProcessChanged(
                SimTime.millis(4), new NodeId("n1"), ProcessChanged.Change.RESTARTED));
        progress(5, "ann", 1, "committed", Stage.COMMITTED);
        progress(6, "bob", 1, "committed", Stage.COMMITTED);
        progress(7, "bob", 2, "read x=0", Stage.RUNS);

        assertThat(new Aborts().measure(dossier())).isEqualTo(1);
        Verdict broken = checker("cursor-stability").check(dossier());
        assertThat(Stories.of(broken, dossier()).stream()
                        .map(step -> step.atNanos() / SimTime.MILLI + " " + step.text()))
                .containsExactly(
                        "3 T1 (ann) read x=0.",
                        "4 T2 (bob) read x=0.",
                        "5 T1 (ann) committed.",
                        "6 T2 (bob) committed.");
    }

    /** Others saw the first attempt, so the one that succeeded later is left out. */
    @Test
    void theStepsOfAnAbortedAttemptAreToldIfOthersSawIt() {
        did("ann", 1, 9, SALE, read("x", 0, 0, ""), write("x", 1, 2, "ann#1 2"));
        did("bob", 2, 6, SALE, read("x", 1, 1, "ann#1 1"));
        progress(1, "ann", 1, "wrote x=1", Stage.RUNS);
        progress(2, "bob", 1, "read x=1", Stage.RUNS);
        progress(3, "ann", 1, "aborted", Stage.ABORTED);
        progress(4, "bob", 1, "committed", Stage.COMMITTED);
        progress(7, "ann", 1, "wrote x=1", Stage.RUNS);
        progress(8, "ann", 1, "committed", Stage.COMMITTED);

        Verdict broken = checker("read-committed").check(dossier());
        assertThat(Stories.of(broken, dossier()).stream()
                        .map(step -> step.atNanos() / SimTime.MILLI + " " + step.text()))
                .containsExactly(
                        "1 T1 (ann) wrote x=1.",
                        "2 T2 (bob) read x=1.",
                        "3 T1 (ann) aborted.",
                        "4 T2 (bob) committed.");
    }

    /** A read shows that an account is overdrawn, but not who took too much. */
    @Test
    void theTransferThatOverdrewAnAccountIsTold() {
        List<Statement> pay = List.of(new Statement.Add("a", -4), new Statement.Add("b", 4));
        List<Statement> look = List.of(new Statement.Read("a"), new Statement.Read("b"));
        did("ann", 1, 4, pay, write("a", -1, 2, "ann#1"), write("b", 9, 1, "ann#1"));
        did("eve", 5, 6, look, read("a", -1, 2, "ann#1"), read("b", 9, 1, "ann#1"));
        did("bob", 7, 8, pay, write("a", -5, 3, "bob#1"), write("b", 13, 2, "bob#1"));
        progress(1, "ann", 1, "read a=5", Stage.RUNS);
        progress(2, "ann", 1, "read a=3 wrote a=-1", Stage.RUNS);
        progress(5, "eve", 1, "read a=-1", Stage.RUNS);
        progress(7, "bob", 1, "aborted", Stage.ABORTED);

        Verdict broken = BankChecker.ALL.get(1).check(dossier());
        assertThat(Stories.of(broken, dossier()).stream().map(Evidence::text))
                .containsExactly(
                        "T2 (ann) read a=5.",
                        "T2 (ann) read a=3 wrote a=-1.",
                        "T1 (eve) read a=-1.");
    }

    /** A transaction without an answer keeps its place, whatever others saw of it. */
    @Test
    void othersReadWhatAnAbortedTransactionWrote() {
        open("ann", 1, SALE);
        did("bob", 2, 6, SALE, read("x", 1, 1, "ann#1"));
        did("eve", 7, 8, SALE, read("x", 0, 0, ""), write("x", 5, 1, "eve#1"));
        progress(5, "bob", 1, "committed", Stage.COMMITTED);
        progress(8, "eve", 1, "committed", Stage.COMMITTED);

        assertThat(micros())
                .containsExactly(
                        List.of("WRITE x 1"),
                        List.of("READ x 1"),
                        List.of("READ x 0", "WRITE x 5"));
    }

    private List<List<String>> micros() {
        return Recorded.of(dossier()).attempts().stream()
                .map(attempt -> attempt.micros().stream()
                        .map(micro -> micro.kind() + " " + micro.key() + " "
                                + micro.value().text())
                        .toList())
                .toList();
    }

    private void progress(long atMillis, String client, long serial, String what, Stage stage) {
        events.add(new Noted(
                SimTime.millis(atMillis),
                new NodeId("n1"),
                new Fact.Progress(new NodeId(client), serial, to -> to.word(what), stage)));
    }

    private void did(
            String client, long fromMillis, long toMillis, List<Statement> asked, Action... done) {
        add(
                client,
                fromMillis,
                toMillis,
                Outcome.OK,
                asked,
                new Value.Actions(Arrays.asList(done)));
    }

    /** A transaction without an answer. */
    private void open(String client, long fromMillis, List<Statement> asked) {
        add(client, fromMillis, fromMillis, Outcome.INFO, asked, Value.NIL);
    }

    private void add(
            String client,
            long fromMillis,
            long toMillis,
            Outcome outcome,
            List<Statement> asked,
            Value value) {
        operations.add(new Operation(
                operations.size(),
                new NodeId(client),
                operations.size(),
                new Command.Transaction(asked),
                SimTime.millis(fromMillis),
                SimTime.millis(toMillis),
                outcome,
                value,
                Version.NONE,
                Version.NONE,
                null));
    }

    private static Action read(String key, long value, long version, String writer) {
        return new Action(Kind.READ, key, Value.of(value), version, writer);
    }

    private static Action write(String key, long value, long version, String writer) {
        return new Action(Kind.WRITE, key, Value.of(value), version, writer);
    }

    private static Action append(String key, long item, long version, String writer) {
        return new Action(Kind.APPEND, key, Value.of(item), version, writer);
    }

    private static Action list(String key, long version, String writer, long... items) {
        Value list = new Value.Listing(Arrays.stream(items).mapToObj(Value::of).toList());
        return new Action(Kind.READ, key, list, version, writer);
    }

    private static Action looked(String key, long count) {
        return new Action(Kind.LOOKED, key, Value.of(count), 0, "");
    }

    private static Action found(String key, long value, long version, String writer) {
        return new Action(Kind.FOUND, key, Value.of(value), version, writer);
    }

    private Dossier dossier() {
        return new Dossier(new History(operations), new Trace(events, ""));
    }

    private static Checker checker(String level) {
        return IsolationChecker.ALL.stream()
                .filter(one -> one.promise().key().equals(level))
                .findFirst()
                .orElseThrow();
    }

    private Status status(String level) {
        return checker(level).check(dossier()).status();
    }

    private List<String> told(String level) {
        return told(checker(level));
    }

    private List<String> told(Checker checker) {
        Verdict verdict = checker.check(dossier());
        assertThat(verdict.status()).isEqualTo(Status.INVALID);
        return Stream.concat(
                        Stream.of(verdict.reason()),
                        verdict.evidence().stream().map(Evidence::text))
                .toList();
    }
}
