package dev.anachron.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.Losses;
import dev.anachron.history.History;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Insight;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What is lost of a replicated log: c1 was told at 19 ms that x=2 had been written, as entry 2@1.
 */
class LogDurabilityTest {
    private static final String WRITTEN = """
            5 n1 append 1@1 write x=1; 5 n2 append 1@1 write x=1; 6 n1 apply 1@1 write x=1; 6 n2 apply 1@1 write x=1
            15 n1 append 2@1 write x=2; 16 n1 apply 2@1 write x=2
            """.strip().replace("\n", "; ") + "; ";

    private static final String COPIED =
            WRITTEN + "15 n2 append 2@1 write x=2; 17 n2 apply 2@1 write x=2; ";

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        30 n1 paused                                      | 30 n1 crashed; 31 n1 restarted; 31 n1 recover 1         | the only node that had it still does
        30 n1 crashed; 31 n1 restarted; 31 n1 recover 2   | 30 n1 crashed; 31 n1 restarted                          | its disk gave it back
        30 n1 crashed                                     | 30 n1 crashed; 31 n2 leader 2; 31 n2 append 2@2 noop    | it may return, unless another one leads by then
        30 n3 leader 2; 31 n3 append 1@1 write x=1; 31 n3 append 2@1 write x=2 | 30 n3 leader 2; 31 n3 append 1@1 write x=1; 31 n3 append 2@2 noop | the next leader has it
        30 n1 snapshot 2@1; 31 n2 install 2@1; 32 n1 crashed; 33 n1 restarted  | 30 n1 truncate 2; 31 n1 install 1@1 | it is in a snapshot
        30 n2 follower 2                                  | 30 n2 leader 2                                          | only a leader takes it back
        30 n1 leader 1                                    | 30 n2 leader 1                                          | the leader of its own epoch must have it
        30 n2 follower 2; 31 n2 append 2@2 noop; 32 n1 append 3@2 noop | 30 n2 leader 2; 31 n2 append 2@2 noop; 32 n1 append 3@2 noop | the longest log counts only without a leader
        30 n2 leader 2; 31 n2 append 2@2 noop; 32 n2 append 3@2 write x=2 | 30 n2 leader 2; 31 n2 append 2@2 noop; 32 n2 append 3@2 write x=9 | its client had sent it again
        17 n2 append 2@1 write x=2; 30 n1 crashed; 30 n2 crashed; 31 n1 restarted; 31 n2 restarted; 31 n2 recover 2 | 17 n2 append 2@1 write x=2; 30 n1 crashed; 30 n2 crashed; 31 n1 restarted; 31 n2 restarted; 31 n2 recover 1 | a disk has it, though not executed
        30 n2 append 2@1 write x=2; 31 n2 apply 2@1 write x=2; 32 n2 snapshot 2@1; 33 n1 install 2@1 | 30 n2 append 2@2 noop; 31 n2 apply 2@2 noop; 32 n2 snapshot 2@2; 33 n1 install 2@2 | the snapshot that replaced its log includes it
        30 n1 snapshot 2@1; 31 n1 crashed; 32 n2 append 2@1 noop; 33 n2 apply 2@1 noop; 34 n2 snapshot 2@1; 35 n1 restarted; 36 n1 install 2@1 | 30 n1 snapshot 2@1; 31 n1 crashed; 32 n2 append 2@1 noop; 33 n2 apply 2@1 noop; 34 n2 snapshot 2@1; 35 n1 restarted; 35 n1 apply 1@1 write x=1; 36 n1 install 2@1 | it starts from its own snapshot, not from another one of that number
        """)
    void keptAndLost(String kept, String lost, String why) {
        assertThat(verdict(WRITTEN + kept).status()).as(why).isEqualTo(Status.VALID);
        assertThat(verdict(WRITTEN + lost).status()).as("not " + why).isEqualTo(Status.INVALID);
    }

    /** Some stores save their state and no log, and a number may be given twice. */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        19 n1 apply 2@1 write x=2; 30 n1 crashed; 31 n1 restarted; 31 n1 recover 2 | 19 n1 apply 2@1 write x=2; 30 n1 crashed; 31 n1 restarted; 31 n1 recover 1 | the saved state includes it
        16 n1 apply 2@1 write x=2; 30 n1 crashed; 31 n1 restarted; 32 n1 crashed; 33 n1 restarted; 33 n1 recover 2 | 16 n1 apply 2@1 write x=2; 30 n1 crashed; 31 n1 restarted; 31 n1 recover 1; 32 n1 crashed; 33 n1 restarted; 33 n1 recover 2 | a second crash changes nothing on the disk
        16 n1 apply 2@1 write x=2; 30 n1 install 2@1       | 16 n1 apply 2@1 write x=2; 30 n1 install 1@1 | it went back to an earlier state that includes it
        12 n3 apply 2@1 noop; 16 n1 apply 2@1 write x=2    | 12 n3 apply 2@1 noop; 16 n1 apply 2@1 write x=2; 30 n1 crashed; 31 n1 restarted    | another node executed something else under its number
        12 n3 append 2@1 noop; 16 n1 append 2@1 write x=2  | 12 n3 append 2@1 noop; 16 n1 append 2@1 write x=2; 30 n1 crashed; 31 n1 restarted  | another node appended something else under its number
        """)
    void keptAndLostWithOneKindOfFact(String kept, String lost, String why) {
        assertThat(verdict(kept).status()).as(why).isEqualTo(Status.VALID);
        assertThat(verdict(lost).status()).as("not " + why).isEqualTo(Status.INVALID);
    }

    /**
     * In Paxos, no later epoch takes a decision back, and acceptors keep it even if no node has
     * executed it.
     */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        30 n3 accepted 2@21 noop                     | 30 n1 crashed; 31 n1 restarted; 32 n3 accepted 2@21 noop       | a node has executed it
        30 n1 crashed; 31 n1 restarted               | 30 n1 crashed; 31 n1 restarted; 32 n2 crashed; 33 n2 restarted | an acceptor has it, and the next proposer will find it
        30 n1 crashed; 31 n1 restarted; 32 n3 accepted 2@21 write x=2 | 30 n1 crashed; 31 n1 restarted; 32 n3 accepted 2@21 noop | the highest ballot has it
        30 n1 crashed; 31 n1 restarted; 32 n3 apply 1@21 noop | 30 n1 crashed; 31 n1 restarted; 32 n3 apply 2@21 noop | no node has executed something else in its place
        """)
    void aDecisionIsKeptOrLost(String kept, String lost, String why) {
        String decided = """
                14 n1 accepted 2@11 write x=2; 15 n2 accepted 2@11 write x=2
                16 n1 chosen 2@11 write x=2; 16 n1 apply 2@1 write x=2
                """.strip().replace("\n", "; ") + "; ";
        assertThat(verdict(decided + kept).status()).as(why).isEqualTo(Status.VALID);
        assertThat(verdict(decided + lost).status()).as("not " + why).isEqualTo(Status.INVALID);
    }

    @Test
    void rolesAloneDoNotShowWhatIsLost() {
        assertThat(verdict("1 n1 leader 1; 2 n2 follower 1"))
                .isEqualTo(
                        Verdict.untested(
                                "Nothing to judge: no node noted that it applied an entry, and the reads do not show what survived."));
    }

    /**
     * After a power cut nobody remembers the epoch, and the number of the lost entry is given
     * again.
     */
    @Test
    void whatIsNowInItsPlaceDoesNotMatter() {
        String cut = "30 n1 crashed; 30 n2 crashed; 31 n1 restarted; 31 n2 restarted; ";
        String again = "40 n1 append 2@1 write y=9; 41 n1 apply 2@1 write y=9";
        assertThat(verdict(COPIED + cut + again).reason())
                .isEqualTo("c1 write x=2 was acknowledged at 0.019 s as entry 2@1, and in the end"
                        + " no replica has it.");
    }

    /** Nobody notices when logs differ under one number, and so nobody takes the write back. */
    @Test
    void aWriteIsNotLostBecauseOthersLackIt() {
        String another = "15 n3 append 2@1 noop; 17 n3 apply 2@1 noop; 15 n4 append 2@1 noop; ";
        assertThat(verdict(COPIED + another).status()).isEqualTo(Status.VALID);
        assertThat(verdict(COPIED + another
                                + "30 n4 leader 2; 30 n4 truncate 2; 31 n4 append 2@2 noop")
                        .status())
                .isEqualTo(Status.INVALID);
    }

    /**
     * n3 has the entries up to 2@2 only as a snapshot, and in a snapshot a no-op leaves no trace.
     */
    @ParameterizedTest
    @CsvSource({"noop, INVALID", "write y=9, INVALID", "write x=2, VALID"})
    void aSnapshotOfTheLeaderReplacesTheWrite(String inItsPlace, Status status) {
        String story = """
                30 n2 leader 2; 31 n2 append 2@2 %s; 32 n2 apply 2@2 %s; 33 n2 snapshot 2@2
                34 n3 install 2@2; 40 n2 crashed; 40 n2 restarted; 41 n3 leader 3
                """.strip().replace("\n", "; ").replace("%s", inItsPlace);
        assertThat(verdict(WRITTEN + story).status()).isEqualTo(status);
        assertThat(verdict(WRITTEN + story + "; 42 n3 append 3@3 noop; 50 n3 crashed")
                        .status())
                .as("while the snapshot is on a disk that is down")
                .isEqualTo(Status.VALID);
    }

    @Test
    void aSnapshotIncludesTheFirstAttemptOfARetry() {
        String retried =
                "12 n1 apply 1@1 write x=2; 16 n1 reapply 2@1 write x=2; 20 n1 snapshot 2@1; ";
        assertThat(verdict(retried + "30 n3 install 2@1; 31 n3 leader 2").status())
                .isEqualTo(Status.VALID);
        assertThat(verdict(retried + "30 n1 crashed; 31 n1 restarted; 31 n3 leader 2")
                        .status())
                .isEqualTo(Status.INVALID);
    }

    @Test
    void whatOnlyALiarHasIsLost() {
        String trace = WRITTEN + "15 n2 append 2@1 noop; 17 n2 apply 2@1 noop";
        assertThat(verdict(trace).status()).isEqualTo(Status.VALID);
        SortedSet<NodeId> liars = new TreeSet<>(List.of(new NodeId("n1")));
        assertThat(verdict(trace, new Aftermath(List.of(), liars)).status())
                .isEqualTo(Status.INVALID);
    }

    /** The end of a run finds a node down; what its disk has was looked up. */
    @ParameterizedTest
    @CsvSource({"99 n1 recover 2, VALID", "99 n1 recover 1, INVALID", "99 n1 follower 1, INVALID"})
    void theDiskOfANodeThatIsDownCounts(String found, Status status) {
        List<Insight> onDisks =
                TraceText.parse("99 n1 restarted\n" + found).of(Insight.class).toList();
        Aftermath aftermath = new Aftermath(onDisks, new TreeSet<>());
        assertThat(verdict(WRITTEN + "30 n1 crashed", aftermath).status()).isEqualTo(status);
    }

    @Test
    void everyLostWriteIsCounted() {
        History history = HistoryText.parse("""
                c1 write x=1 [0,9] v1@1
                c1 write x=2 [10,19] v2@1
                c1 write x=3 [20,29] v3@1
                c1 write x=4 [30,39] v4@1
                c1 write x=5 [40,49] v5@1
                c2 write x=7 [50,59] v2@2
                """);
        Trace fork = TraceText.parse("""
                5 n1 apply 1@1 write x=1
                5 n2 apply 1@1 write x=1
                15 n1 apply 2@1 write x=2
                25 n1 apply 3@1 write x=3
                35 n1 apply 4@1 write x=4
                45 n1 apply 5@1 write x=5
                55 n2 apply 2@2 write x=7
                """);
        assertThat(Losses.writes(new Dossier(history, fork)))
                .isEqualTo(history.operations().subList(1, 5));
        Verdict verdict = new Durability().check(new Dossier(history, fork));
        assertThat(verdict.reason())
                .isEqualTo(
                        "c1 write x=2 was acknowledged at 0.019 s as entry 2@1, but n2, whose"
                                + " log the others follow in the end, does not have it. It survives only on n1. 4 such writes were lost.");
        assertThat(verdict.evidence()).hasSize(4);
        assertThat(verdict.evidence().get(3).text()).isEqualTo("and 1 more, 4 in all");
        History three = new History(history.operations().subList(0, 4));
        assertThat(new Durability().check(new Dossier(three, fork)).evidence()).hasSize(3);
    }

    private static Verdict verdict(String trace) {
        return verdict(trace, Aftermath.NONE);
    }

    private static Verdict verdict(String trace, Aftermath aftermath) {
        return new Durability()
                .check(new Dossier(
                        HistoryText.parse("c1 write x=2 [10,19] v2@1"),
                        TraceText.parse(trace.replace("; ", "\n")).with(aftermath)));
    }
}
