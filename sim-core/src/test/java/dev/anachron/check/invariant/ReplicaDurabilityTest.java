package dev.anachron.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict.Status;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.TraceEvent.Insight;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write of version 5@1 that was acknowledged, where nobody orders writes: kept, and lost. */
class ReplicaDurabilityTest {
    private static final String WRITE = "1 n1 written 5@1 write x=7; ";

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        2 n2 taken 5@1; !                                            | 2 n2 paused; !                                               | a replica took it
        2 n2 taken 5@1; !; 20 n3 written 6@3 write x=8; 30 n2 taken 6@3 | 2 n3 written 4@3 write x=8; 3 n2 taken 5@1; !; 30 n2 taken 4@3  | what took its place is newer
        2 n2 hinted 5@1; !                                           | 2 n2 hinted 5@1; !; 30 n2 discarded 5@1                       | somebody keeps it for a replica
        2 n2 hinted 5@1; 3 n2 hinted 5@1; !; 30 n2 discarded 5@1     | 2 n2 hinted 5@1; 3 n2 hinted 5@1; !; 30 n2 discarded 5@1; 31 n2 discarded 5@1 | it keeps it for two, and one has it
        2 n2 hinted 5@1; !; 29 n3 taken 5@1; 30 n2 discarded 5@1     | 2 n2 hinted 5@1; !; 29 n3 paused; 30 n2 discarded 5@1         | it was handed over
        2 n3 written 6@3 write x=8; 3 n2 taken 6@3; !                | 2 n3 written 4@3 write x=8; 3 n2 taken 4@3; !                 | a newer one came first
        2 n2 taken 5@1; !                                            | 2 n2 paused; !; 20 n3 written 6@3 write x=8; 30 n2 taken 6@3  | it was there before something newer was
        2 n2 taken 5@1; !; 30 n2 beside 6@3                          | 2 n2 taken 5@1; !; 29 n2 beside 4@3; 30 n2 dropped 5@1        | a sibling does not replace it
        2 n2 taken 5@1; !; 20 n3 written 6@3 delete x; 30 n2 taken 6@3; 31 n2 dropped 6@3 | 2 n2 taken 5@1; !; 30 n2 dropped 5@1     | it was deleted, and that was forgotten
        2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted; 30 n2 taken 5@1  | 2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted                | its disk gave it back
        2 n2 hinted 5@1; !; 20 n2 crashed; 30 n2 restarted; 30 n2 hinted 5@1 | 2 n2 hinted 5@1; !; 20 n2 crashed; 30 n2 restarted               | and what it keeps for another
        2 n2 taken 5@1; 2 n3 taken 5@1; !; 20 n2 crashed; 30 n2 restarted   | 2 n2 taken 5@1; 2 n3 taken 4@3; !; 20 n2 crashed; 30 n2 restarted | somebody else has it
        2 n2 taken 5@1; !; 20 n2 crashed                              | 2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted                | it may be on a disk that is down
        2 n2 taken 5@1; !; 20 n3 written 6@3 write x=8; 30 n2 dropped 5@1; 30 n2 taken 6@3 | 2 n2 taken 5@1; !; 20 n3 written 6@3 write x=8; 30 n2 dropped 5@1; 31 n2 taken 6@3 | a newer one took its place at once
        2 n2 taken 5@1; !; 30 n2 dropped 5@1; 40 n3 taken 5@1         | 2 n2 taken 5@1; !; 30 n2 dropped 5@1; 40 n3 taken 4@3            | a late message brought it back
        2 n2 taken 5@1; !; 30 n2 dropped 5@1; 40 n3 beside 5@1        | 2 n2 taken 5@1; !; 30 n2 dropped 5@1; 40 n3 beside 4@3           | a late message brought it back beside others
        !; 9 n2 taken 5@1                                             | !; 9 n2 taken 4@3                                                | it came at the moment of the answer
        2 n2 taken 5@1; !; 20 n2 crashed; 21 n2 restarted; 22 n2 crashed; 30 n2 restarted; 30 n2 taken 5@1 | 2 n2 taken 5@1; !; 20 n2 crashed; 21 n2 restarted; 22 n2 crashed; 30 n2 restarted; 30 n2 taken 4@3 | its disk gave it back after a second crash
        2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted with 5@1    | 2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted empty          | its disk gave it back, and it did not note that
        2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted with 5@1; 40 n2 paused | 2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted with 5@1; 40 n2 dropped 5@1 | it did not drop it afterwards
        2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted empty; 40 n2 taken 5@1 | 2 n2 taken 5@1; !; 20 n2 crashed; 30 n2 restarted empty; 40 n2 written 5@1 write x=8; 40 n2 taken 5@1 | it came back, and not another write with its number
        2 n2 hinted 5@1; 3 n2 hinted 5@1; !; 20 n2 crashed; 30 n2 restarted; 30 n2 hinted 5@1; 30 n2 hinted 5@1; 40 n2 discarded 5@1 | 2 n2 hinted 5@1; !; 20 n2 crashed; 30 n2 restarted; 30 n2 hinted 5@1; 40 n2 discarded 5@1 | after a crash it still keeps it for as many as before
        2 n2 taken 5@1; !; 20 n3 written 6@3 write x=8; 20 n2 taken 6@3; 20 n2 crashed; 30 n2 restarted; 30 n2 taken 6@3 | 2 n2 taken 5@1; !; 20 n3 written 6@3 write x=8; 20 n2 taken 6@3; 20 n2 crashed; 30 n2 restarted | the disk has a newer one, written at the moment of the crash
        """)
    void keptAndLost(String kept, String lost, String why) {
        assertThat(status(kept)).as(why).isEqualTo(Status.VALID);
        assertThat(status(lost)).as("not " + why).isEqualTo(Status.INVALID);
    }

    /** n2 had taken it, and later takes a version that a coordinator made of others. */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        20 n3 written 6@3 add x=1 of 4@3,5@1; 30 n2 taken 6@3         | 20 n3 written 6@3 add x=1 of 4@3; 30 n2 taken 6@3         | the sum includes it
        20 n3 written 6@3 cas x=6/8 → 8 of 4@3; 30 n2 taken 6@3       | 20 n3 written 6@3 cas x=6/8 → 7 of 4@3; 30 n2 taken 6@3   | a successful compare-and-set overwrote it
        20 n3 written 6@3 put-if-absent x=8 → 8 of none; 30 n2 taken 6@3 | 20 n3 written 6@3 put-if-absent x=8 → 7 of 4@3; 30 n2 taken 6@3 | a successful put-if-absent overwrote it
        20 n3 written 6@3 delete x of 4@3; 30 n2 taken 6@3            | 20 n3 written 6@3 add x=1 of none; 30 n2 taken 6@3        | a deletion overwrote it
        20 n3 written 6@3 add x=1 of 5@1; 21 n3 written 7@3 add x=1 of 6@3; 30 n2 taken 7@3 | 20 n3 written 6@3 add x=1 of 4@3; 21 n3 written 7@3 add x=1 of 6@3; 30 n2 taken 7@3 | a sum of sums includes it
        20 n3 written 6@3 write x=8; 21 n3 written 7@3 add x=1 of 6@3; 30 n2 taken 7@3 | 20 n3 written 6@3 add x=8 of none; 21 n3 written 7@3 add x=1 of 6@3; 30 n2 taken 7@3 | the sum includes a write that overwrote it
        """)
    void aSumKeepsOnlyItsParts(String kept, String lost, String why) {
        String taken = "2 n2 taken 5@1; !; ";
        assertThat(status(taken + kept)).as(why).isEqualTo(Status.VALID);
        assertThat(status(taken + lost)).as("not " + why).isEqualTo(Status.INVALID);
        String without = "; 40 n3 written 8@3 add x=1 of 4@3; 41 n3 written 9@3 add x=1 of 8@3";
        assertThat(status(taken + kept + without + "; 50 n2 beside 9@3"))
                .as(why + ", beside a sum without it")
                .isEqualTo(Status.VALID);
        assertThat(status(taken + kept + without + "; 50 n2 taken 9@3"))
                .as(why + ", until a sum without it took its place")
                .isEqualTo(Status.INVALID);
    }

    /** The end of a run finds n2 down, and its disk is read. */
    @ParameterizedTest
    @CsvSource({"taken 5@1, VALID", "taken 4@3, INVALID"})
    void theDiskOfAReplicaThatIsDownCounts(String found, Status status) {
        List<Insight> onDisks = TraceText.parse("99 n2 restarted\n99 n2 " + found)
                .of(Insight.class)
                .toList();
        Aftermath aftermath = new Aftermath(onDisks, new TreeSet<>());
        assertThat(status("2 n2 taken 5@1; !; 20 n2 crashed", aftermath)).isEqualTo(status);
    }

    private static Status status(String trace) {
        return status(trace, Aftermath.NONE);
    }

    private static Status status(String trace, Aftermath aftermath) {
        String events = WRITE + trace.replace("!", "9 n1 acknowledged 5@1");
        return new Durability()
                .check(new Dossier(
                        HistoryText.parse("c1 write x=7 [0,9] v5@1"),
                        TraceText.parse(events.replace("; ", "\n")).with(aftermath)))
                .status();
    }

    /**
     * The deletion 6@3 of a write 5@1: nothing of it need be left, but nothing older may be,
     * either.
     */
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        12 n2 taken 6@3; 30 n2 dropped 6@3                     | VALID   | forgotten everywhere
        12 n2 taken 6@3; 30 n2 dropped 6@3; 31 n3 dropped 5@1  | VALID   | the last older one is gone as well
        12 n2 taken 6@3; 30 n2 dropped 6@3; 31 n2 taken 5@1    | INVALID | what was deleted came back
        12 n2 taken 6@3; 13 n3 taken 5@1; 14 n3 crashed; 30 n2 dropped 6@3  | VALID   | nobody sees what is on a disk that is down
        12 n2 taken 6@3; 13 n3 taken 5@1; 14 n3 crashed; 30 n2 dropped 6@3; 40 n3 restarted; 40 n3 taken 5@1 | INVALID | it is up again
        12 n2 taken 6@3; 23 n3 hinted 5@1; 24 n3 crashed; 30 n2 dropped 6@3 | VALID   | nor what such a node keeps for others
        12 n2 taken 6@3; 23 n3 hinted 5@1; 24 n3 paused; 30 n2 dropped 6@3  | INVALID | it can still hand the older one over
        12 n2 taken 6@3; 30 n2 dropped 6@3; 31 n3 written 7@3 add x=1 of none; 32 n3 taken 7@3 | VALID | a new sum starts from nothing
        """)
    void aDeletionStandsAsLongAsNothingComesBack(String trace, Status status, String why) {
        String story = WRITE + "2 n2 taken 5@1; 9 n1 acknowledged 5@1; 11 n1 written 6@3 delete x; "
                + trace.replaceFirst("; ", "; 19 n1 acknowledged 6@3; ");
        assertThat(new Durability()
                        .check(new Dossier(
                                HistoryText.parse("c1 delete x [10,20] v6@3"),
                                TraceText.parse(story.replace("; ", "\n"))))
                        .status())
                .as(why)
                .isEqualTo(status);
    }
}
