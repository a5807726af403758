package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Story;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.view.chart.Decisive;
import dev.anachron.report.content.Report;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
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
        two-liars               |   | Only n2 had accepted it & but n1 and n4 could lie about their votes.       | No node had
        still-has-it            |   | n1 lost power. & its disk did not have write x=1 & no node has it          | still has it
        redis-master-returns-empty | | while it had it only in memory, and later lost it in its crash at 2.000 s | did not wait for a backup
        buffer-of-a-replica     |   | had not yet flushed & to disk when the crash came                          | power
        buffer-of-a-database    |   | n1 crashed before it had flushed the commit                                | power
        forgot-not-concurrent   |   | When n1 restarted, its disk did not have the addition of 5 to likes.                  | each was answered
        power-cut-told-as-crash |   | n1 lost power. & T1's write x=110 was lost after the commit             | crashed
        outage-sleeping-voter   |   | n3 refused n2 12 times & than that of          | had no majority
        story-no-clock          |   | The wall clock of q jumped back by 200 ms. & Rerun without the clock fault  | not known
        story-no-invalidate     |   | One Invalidate message from origin to near was lost in the partition.      | not known
        names-swap              |   | T1 (c3) read a1=99. & T2 (c1) read a1=99.                                  | T1 .c1.
        paused-nodes-hear       |   | but n2 and n3 were paused & Rerun without the pause              | hearing
        nemesis-raft            | 9 | n1 and n3 were paused & Rerun without the pause              | hearing
        nemesis-raft            | 7 | no answer had come & Rerun without the jam             | did not stand
        paxos-minority          |   | 1.159 s  n3 became distinguished proposer & the message loss at 1.000 s | No node led for 3
        discovery               |   | s1 was paused & an answer from s1 & 3.813 s  caller was told                    | told of none
        2pc-powercut            |   | n2 lost power. & T1's write a1=89 was lost after the commit             | dirty write
        2pc-partition           |   | waited for n2 to execute a statement & Rerun without the partition          | not known
        cache-layers-stale      |   | why reads were stale by up to 4.2 s & it had stopped waiting for mid after 500 ms  | not known
        watchers-down           |   | s1 and s2 paused. & a majority of the watchers & s1 and s2 were paused | not known
        nemesis-zab             | 7 | Messages from n1 and n2 were held back from here on. & jam at 1.400 s  | not known
        nemesis-quorum          | 8 | c1 asked n1 and n2: n1 was down | does not show why
        nemesis-quorum          | 3 | So c1 got no answer                                                        | does not show why
        long-after-a-failover   |   | the disk fault at 1.000 s & the power cut at 1.200 s      | not known
        short-outage            |   | So c1's write x=2001 took 215 ms & No node led                                      | not known
        late-writer             |   | So c1's write arrived after c2 had been given the lock.                                        | both wrote
            patient-deadlock        |   | So there was a deadlock & before a client gave up | n1 waited
        acceptors-forget        |   | n1, n2 and n3 had write x=2801 then.                                       | did not[.]
        paxos-without-leader    |   | for a majority of the acceptors to choose the command          | No node led
        impatient-client        |   | (40 ms on the network)                    | did not answer
            altered-answer          |   | by an altered message & Rerun without the corruption | s n1 answered
            hidden-crash            |   | but n2 was down, and n3 was paused | , but n3 was paused
            retry-voids-no-answer   |   | but n2 was down; n3 answered | n2 was down, and n3 was paused
            lost-while-down         |   | but n1 was down, and the answer of n3 was lost | Accept to n1 was lost
            first-missed-write      |   | it kept the value that it had first & 2.984 s So ray got a stale read: write x=201 had been | stale read: write x=[34]01
            leader-out-of-sight     |   | since it saw only n1 | ended. n4 stood
            later-versions-lost     |   | 5 Push messages from n1 to n2 were lost | One Push message from n1 to n2 was lost
            ordered-already         |   | n2 waited for 3 of the 4 replicas to commit | to order
            another-timed-out       |   | n1 timed out when it had gone 200 ms | waited for [^;.]*, but
            deposed-in-an-outage    |   | n3 stepped down on receiving n4's AppendReply | waited for [^;.]*, but
            costliest-deadlock      |   | No node saw the whole cycle | found a deadlock
            leader-no-more          |   | n1 was still down | without a message
            two-short-lock-waits    |   | n2 was down | was blocked for 1.21 s
            restart-is-no-election  |   | 2 elections within 1.3 s | within 1.8 s
            winner-that-was-read    |   | write x=402 ranked above | x=502 ranked above c1's write x=601
            paused-before-its-crash |   | uma asked n1: n1 was paused | 1.242 s uma asked n1: n1 was down
            later-round-is-no-refusal | | n2 was down | but n1 refused
            answer-that-was-taken   |   | 2.156 s n2 answered | 2.256 s n2 answered
            lost-put-not-told       |   | Put message from proxy to n3 was lost | Get message
            without-any-fault       |   | 1 stale read instead of 2 | without any fault
            redis-split             |   | n1 removed entry 45@1 & Its own additions alone come to | overwritten
            rejoin                  |   | n1 stepped down on receiving n3's AppendReply, and became follower in term 9 | waited for [^;.]*, but
            duel                    |   | n1 and n5 began 271 ballots & higher ballot | No node led
            heartbeat-chooses-nothing | | the Accept messages to n1 and n3 were lost | but the Heartbeat
            paused-timeout         |   | paused | timeout of 741 ms
            carried-over-wait       |   | and n5 yet (132 ms each | choose the command; n2
            own-lock-again          |   | arrived after c2 had been given the lock | while c2 held
            ballot-begun-before     |   | ballot | began 3 ballots
            pre-votes-begin-no-term |   | pre-votes of a majority | made 6 attempts
            read-cost               |   | 60 ms on the network between n1 and n2 | no term had two leaders.
            overlap-holds           |   | Held in this run: linearizability | did not overlap
            riak-siblings           |   | without having read ann's write | neither
            slow-traitor            |   | with a timeout of at least 200 ms & 151 ms on the network | waited for [^;.]*, but
            three-generals          |   | s brutus had got | not known
            kept-but-missing        |   | although additions of 21 in all & r3 read likes = 20 from n3 & No acknowledged write was lost from all replicas & (still on another replica) | missing in the end
            repaired-and-read       |   | the copies differed too long | nothing repaired
            no-further-request      |   | 1 ms on the network between c and n1 | no further request
            far-leader              |   | 20 ms on the network between c and n4, 20 ms on the network between n1 and n4 | waited for [^;.]*, but
            routine-commit          |   | I know no leader | to store the entry
            unread-wall-clock       |   | the lease of c1 had expired | By then the clock
            unasked-pause           |   | for writing to disk | n3 was paused
            never-offered           |   | ranked above | n1 kept
            short-wait              |   | 0.649 s n2 waited | ms. n2 waited
            successor-only-read     |   | storage handled c2's Request, which had been on its way since 1.309 s, before c1's Request | write arrived after
            successor-only-read     | 8 | c1's write arrived after c2 | both wrote
            replaced-before-crash   |   | n2 replaced c2's addition of 1 to likes | its disk
            paused-primary          |   | n2 and n3 were still paused | waited for [^;.]*, but
            paused-afterwards       |   | on the network | were paused
            needless-message        |   | the greater timestamp wins | from n2 to n3 was still on its way
            unasked-node            |   | c2 asked n2: n2 was paused | n1 was down
            refused-follower        |   | than that of | already in a later term
            other-timeout          |   | 2.058 s n1 lowered | 1.637 s n1 lowered
            falling-sum             |   | So c2 read likes = 12 after it had read 13 | 1.902 s So c2 got a stale read
            earlier-heartbeat       |   | the answer of n1 was lost | n1 sent messages
            election-after-answer   |   | c1 was paused | stood for election
            slow-answer             |   | 351 ms on the network between c1 and n1 | n1 sent messages
            other-put               |   | neither had write y=1103 | 1.351 s One Put
            get-beside-put          |   | each answered by a node | One Get message
            repeated-answer         |   | n3 got the request, but sent nothing back | the answer of n4 was lost
            stalled-answer          |   | 1.063 s n1 did not wait for a backup | 1.063 s n1 answered
            slow-gossip             |   | nothing-lost violated | has no effect
            repaired-later          |   | 1 of 1 expectations of the scenario met | durability violated
            nemesis-quorum          | 7 | So c1 got no answer                                                        | does not show why
        """)
    void aRun(String scenario, @Nullable String seed, String said, String unsaid) {
        Ran ran = seed == null
                ? ran("run", scenario, "--details", "--no-report")
                : ran("run", scenario, "--details", "--no-report", "--seed", seed);

        assertThat((ran.out() + ran.err()).replaceAll("\\s+", " "))
                .contains(said.replaceAll(" +", " ").split(" & "))
                .doesNotContainPattern(unsaid);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            crash-in-stretches      | b asked n1: n1 was down | on the network
            wait-after-answer       | the Propose to n2 was lost | the Forward to n3
            harmless-heartbeat      | the request to n3 was lost | n2 sent messages
            """)
    void aMinorStepStaysOutOfTheAnswer(String scenario, String said, String unsaid) {
        String all = ran("run", scenario, "--no-report").out().strip();
        assertThat(all.replaceAll("\\s+", " ")).contains(said);
        assertThat(all.substring(all.lastIndexOf("\n\n")).replaceAll("\\s+", " "))
                .doesNotContain(unsaid);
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
                .contains("No node led")
                .doesNotContain("the leader");
    }

    /** The first verdict that is printed is not the first that named a transaction. */
    @Test
    void aVerdictAndItsStoryUseTheSameNumbers() {
        assertThat(ran("run", "two-anomalies", "--details", "--no-report").unwrapped())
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
                        .unwrapped())
                .contains(
                        "0.554 s  n3 got the copy of n2, which still had \"eggs\".",
                        "So \"eggs\" came back");
    }

    @Test
    void aStorySaysWhoLedBeforeItsFault() {
        assertThat(lesson("dethroned-leader", "local"))
                .containsPattern(
                        "n2 had been the leader in term 1 since 0.253 s. +2.000 s +A network partition")
                .containsOnlyOnce("had been the leader");
    }

    @Test
    void anAdditionReadsAsOneWithItsResult() {
        assertThat(lesson("monotonic-reads", "roaming"))
                .contains("its addition of 1 to likes, which made it 3.", "c2 read likes = 3")
                .doesNotContain("likes=1", "had been the leader");
    }

    private String lesson(String name, String variant) {
        return Ran.of(
                        "run",
                        name,
                        "--variant",
                        variant,
                        "--details",
                        "--no-report",
                        "--out",
                        out.toString())
                .unwrapped();
    }

    @Test
    void aStepIsToldOnce() {
        assertThat(ran("run", "discovery", "--details", "--no-report").unwrapped())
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
        assertThat(ran("shrink", "cache-layers-stale", "--runs", "150").unwrapped())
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
                        .unwrapped())
                .contains("nothing-lost violated", "lost-items to be 0, but it is 1");
        assertThat(Ran.of("check", out.toString()).code()).isEqualTo(1);
    }

    @Test
    void aFinalReadNeedNotShowAnAdditionThatIsStillUnderWay() {
        assertThat(Ran.of("check", CASES.resolve("counter-overlap.edn").toString())
                        .code())
                .isZero();
    }

    @Test
    void anItemThatIsThereTooOftenIsNamed() {
        assertThat(Ran.of("check", CASES.resolve("repeated-append.edn").toString())
                        .unwrapped())
                .contains("1 was appended once, and is there 4 times");
    }

    @Test
    void convergenceDoesNotPassOverReadsThatDiffer() {
        assertThat(ran("run", "converged-apart", "--no-report", "--json").out())
                .contains("only a change of unknown outcome can explain that");
    }

    @Test
    void theSlidesShowTheIncidentOfTheAnswer() throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source(
                                "two-subjects",
                                Files.readString(CASES.resolve("two-subjects.yaml"))),
                        Overrides.NONE)
                .scenario();
        Report report = Runs.report(
                scenario, Simulation::run, Progress.NONE, judged -> judged, new Runs.Maker("", ""));
        assertThat(Story.of(report.main(), report).toString()).contains("without write x=5702");
        assertThat(Decisive.of(report.variants().get(0)).stream().map(Decisive::text))
                .satisfiesExactly(
                        first -> assertThat(first).contains("x=5702"),
                        last -> assertThat(last).contains("gone from n1"));
    }
}
