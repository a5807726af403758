package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small scenarios, with what their stories have to say and what they must not say. */
@Tag("long")
class StoryCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/stories");

    @TempDir
    private Path out;

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        still-has-it            |   | n1 lost power. & its disk did not have write x=1 & no node has it          | still has it
        forgot-not-concurrent   |   | When n1 started again, its disk did not have add likes=5.                  | each was answered
        power-cut-told-as-crash |   | n1 lost power. & T1's write x=110 was lost after the commit             | crashed
        outage-sleeping-voter   |   | n3 refused the RequestVote of n2 (its own log was more up to date          | had no majority
        story-no-clock          |   | The wall clock of q jumped back by 200 ms. & The cause is the clock fault  | not known
        story-no-invalidate     |   | One Invalidate message from origin to near was lost in the partition.      | not known
        names-swap              |   | T1 (c3) read a1=99. & T2 (c1) read a1=99.                                  | T1 (c1)
        paused-nodes-hear       |   | (n2 and n3) were paused, which left no majority & The cause is the pause              | hearing
        nemesis-raft            | 9 | (n1 and n3) were paused, which left no majority & The cause is the pause              | hearing
        nemesis-raft            | 7 | VoteReply messages from n1 and n2 to n3 were held back & The cause is the jam             | did not stand
        paxos-minority          |   | 1.159 s  n3 became distinguished proposer & the loss of messages at 1.000 s | no node led for 3
        discovery               |   | went to s1, which was paused & 3.813 s  caller was told                    | told of none
        2pc-powercut            |   | n2 lost power. & T1's write a1=89 was lost after the commit             | dirty write
        2pc-partition           |   | waited for n2 to execute a statement & The cause is the partition          | not known
        cache-layers-stale      |   | why staleness.max is 4.18 s & Fetch messages from mid to origin were lost  | not known
        watchers-down           |   | s1 and s2 paused. & a majority of the watchers & with s1 and s2 paused | not known
        nemesis-zab             | 7 | Messages from n1 and n2 were held back from here on. & jam at 1.400 s  | not known
        nemesis-quorum          | 8 | c1 had asked only n1, but n1 was down & and then gave up                    | does not show why
        nemesis-quorum          | 3 | So c1 got no answer                                                        | does not show why
        long-after-a-failover   |   | The causes are the disk fault at 1.000 s and the power cut at 1.200 s      | not known
        short-outage            |   | So c2 got no answer for 253 ms & no node led                                | not known
        late-writer             |   | So c1 wrote while c2 held the lock.                                        | both wrote
            patient-deadlock        |   | So there was a deadlock & before a client gave up | n1 waited
        acceptors-forget        |   | n1, n2 and n3 had write x=2801 then.                                       | did not.
        paxos-without-leader    |   | each waited & for a majority of the acceptors to choose the command          | no node led
        impatient-client        |   | a round trip of 40 ms was longer than the time-out of c1                    | did not answer
            altered-answer          |   | by an altered message & The cause is the corruption                        | n1 answered
            hidden-crash            |   | (n2 and n3) were down or paused | , but n3 was paused
            lost-put-not-told       |   | Put message from proxy to n3 was lost | Get message
            repaired-later          |   | 1 of 1 expectations met | durability violated
            nemesis-quorum          | 7 | So c1 got no answer                                                        | does not show why
        """)
    void aRun(String scenario, @Nullable String seed, String said, String unsaid) {
        Ran ran = seed == null
                ? ran("run", scenario, "--details", "--no-report")
                : ran("run", scenario, "--details", "--no-report", "--seed", seed);

        assertThat(ran.out()).contains(said.split(" & ")).doesNotContain(unsaid);
    }

    @Test
    void aLeaderThatHasCrashedIsNoLeader() {
        String told = ran(
                        "run",
                        "outage-sleeping-voter",
                        "--details",
                        "--no-report",
                        "--set",
                        "faults.3={ at: 1100ms, crash: n1 }")
                .out();

        assertThat(told.substring(told.indexOf("n1 crashed.")))
                .contains("no node led")
                .doesNotContain("the leader");
    }

    /** The first verdict that is printed is not the first that named a transaction. */
    @Test
    void aVerdictAndItsStoryUseTheSameNumbers() {
        assertThat(ran("run", "two-anomalies", "--details", "--no-report").out())
                .contains(
                        "T4 saw T3's write a2=104",
                        "T3 (c1) wrote a2=104.",
                        "T1 and T2 both read a1",
                        "T1 (c1) read a1=87.");
    }

    @Test
    void anItemThatCameBackIsFollowedToItsMerge() {
        assertThat(Ran.of(
                                "run",
                                "merged-cart",
                                "--variant",
                                "union-of-sets",
                                "--no-report",
                                "--out",
                                out.toString())
                        .out())
                .contains(
                        "0.554 s  n3 got the copy of n2, which still had \"eggs\".",
                        "So \"eggs\" came back");
    }

    @Test
    void aStepIsToldOnce() {
        assertThat(ran("run", "discovery", "--details", "--no-report").out())
                .containsOnlyOnce("s1 paused.");
    }

    @Test
    void faultsOfWhichEachIsEnoughAreNotCalledNeeded() {
        assertThat(Ran.of("blame", CASES.resolve("blame-either.yaml").toString())
                        .out())
                .contains("one of    network cut", "one of    messages of type Invalidate lost")
                .doesNotContain("    needed");
    }

    @Test
    void shrinkingKeepsTheExpectationThatFailed() {
        assertThat(ran("shrink", "cache-layers-stale", "--runs", "150").out())
                .contains("staleness.max", "partition");
    }

    @Test
    void shrinkingDropsAQuestionThatNoLongerFits() throws IOException {
        ran("shrink", "gossip-partition", "--runs", "100");

        try (Stream<Path> files = Files.walk(out)) {
            Path smallest = files.filter(file -> file.toString().endsWith(".yaml"))
                    .min(Comparator.comparingInt(Path::getNameCount))
                    .orElseThrow();
            assertThat(smallest)
                    .content()
                    .contains("cluster:")
                    .doesNotContain("Do all replicas agree");
        }
    }

    private Ran ran(String command, String scenario, String... more) {
        return Ran.of(Stream.concat(
                        Stream.of(
                                command,
                                CASES.resolve(scenario + ".yaml").toString(),
                                "--out",
                                out.toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow-gossip", "slow-gossip-mirrored"})
    void checkAgreesWithTheRunWhicheverReplicaLacksTheItem(String scenario) {
        assertThat(Ran.of(
                                "run",
                                CASES.resolve(scenario + ".yaml").toString(),
                                "--details",
                                "--no-report",
                                "--out",
                                out.toString())
                        .out())
                .contains("nothing-lost violated", "lost-items to be 0, but it is 1");
        assertThat(Ran.of("check", out.toString()).code()).isEqualTo(1);
    }

    @Test
    void aFinalReadNeedNotShowAnAdditionThatIsStillUnderWay() {
        assertThat(Ran.of("check", CASES.resolve("counter-overlap.edn").toString())
                        .code())
                .isZero();
    }
}
