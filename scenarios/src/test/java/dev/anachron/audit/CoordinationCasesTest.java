package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.text.Narrator;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.script.Steps;
import dev.anachron.report.story.Stories;
import dev.anachron.report.violation.Proof;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import dev.anachron.trace.FaultType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Stories of locks, sessions, watches, logical clocks, generals and users' protocols, and proofs of
 * {@code check}.
 */
@Tag("long")
class CoordinationCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/coordination");

    @Test
    void noReadComesBeforeACountersInitialValue() {
        Ran ran = Ran.of(
                "check",
                "src/test/resources/dev/anachron/audit/coordination/too-large-sum.edn",
                "--initial",
                "90",
                "--level",
                "read-your-writes");
        assertThat(ran.unwrapped()).contains("read-your-writes violated");
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        held-write           | lost-updates           | the lease of ann had expired
        fenced-write         | refused-writes         | it had already seen token 3
        short-lease          | mutual-exclusion       | 204 ms after it had lost the lock
        clock-ends-lease     | mutual-exclusion       | the clock of n1 was 3 s ahead
        late-release         | mutual-exclusion       | a release from ann with token 1, and freed the lock that bob had
        forgotten-lock       | linearizable           | after its restart locks gave the lock away
        lead-when-told       | mutual-exclusion       | did not list the nodes again
        herd                 | woken-at-once          | c2, c3 and c4 were all told
        hasty-leader         | session-lifetime       | it had led for only 50 ms
        fast-leader-clock    | session-lifetime       | it had heard of c1 only 288 ms before
        server-behind        | single-system-image    | zk1 answered c3 from the state after entry 6
        paused-holder        | unavailable-for        | until its session timeout of 500 ms
        create-again         | unavailable-for        | c2 created a second node
        forget-release       | unavailable-for        | c1 regarded the lock as released
        watch-once           | linearizable           | had last read without a watch
        count-events         | stale-reads            | did not put the service's last answer into its copy
        three-generals       | agreement              | 1 of the 3 generals altered
        obedient-generals    | agreement              | against the majority of its reports
        short-round          | agreement              | only after its time for waiting was over
        two-of-five-generals | agreement              | fewer than a third
        letters-unread       | clock-condition        | beyond the time of the message
        sending-uncounted    | clock-condition        | did not advance its clock for sending
        one-counter          | strong-clock-condition | a single counter
        left-behind          | behind-for             | from n1 to n3 were lost
        same-id              | unique-ids             | n2 had heard from no other node
        exception            | no-exceptions          | IllegalStateException in Careless.java
        ping-pong            | no-storms              | led to the message Ping at n2 again
        """)
    void aStoryIsTrueAndNamesTheMechanism(String name, String subject, String cause)
            throws Exception {
        Judged judged = judged(name);
        Finding finding = finding(subject, judged);
        List<Claim> story = new Stories(judged).claims(finding);

        assertThat(story)
                .allMatch(claim -> Auditor.of(claim, finding, judged.dossier()).isTrue(claim));
        assertThat(ShortAnswer.outcome(story)).isPresent();
        assertThat(new Narrator(judged.dossier())
                        .paragraph(Stream.concat(
                                        ShortAnswer.outcome(story).stream(),
                                        ShortAnswer.reasons(story).stream())
                                .toList()))
                .contains(cause);
    }

    @Test
    void theVerdictSaysWhoReleasedALock() throws Exception {
        assertThat(judged("late-release").verdict("mutual-exclusion").toString())
                .contains("a release by ann had freed its lock");
    }

    @Test
    void aHoldIsNoJam() throws Exception {
        Judged judged = judged("held-answer");

        assertThat(new Stories(judged).steps(finding("linearizable", judged)).toString())
                .contains("the hold at 3.800 s")
                .doesNotContain("jam");
        assertThat(Stream.of(FaultType.values()).map(FaultType::noun)).doesNotHaveDuplicates();
    }

    @Test
    void noChronicleFollowsTheStoryOfAWait() throws Exception {
        Judged judged = judged("paused-holder");
        List<Steps.StepResult> story =
                List.of(new Steps.StepResult(0, -1, "", "So it ended.", List.of()));

        assertThat(new Stories(judged).chronicle()).isNotEmpty();
        assertThat(Steps.among(story, judged)).isEqualTo(story);
    }

    @Test
    void readYourWritesCitesTheWriteThatIsMissing() throws Exception {
        Judged judged = judged("order-reversed");

        assertThat(new Proof(judged, finding("read-your-writes", judged))
                        .operations()
                        .get(0)
                        .text())
                .contains("milk");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        failed-addition-read | line 2      p6 add & fits p6's addition of 3 to x & :info, not :fail
        failed-write-read    | line 3      p1 write & line 5 & :info, not :fail
        too-large-sum        | at 0.004 s, but only 19 can have been added
        """)
    void aProofCitesTheOperationThatMatters(String name, String said) {
        assertThat(Ran.of("check", CASES.resolve(name + ".edn").toString()).unwrapped())
                .contains(said.split(" & "))
                .doesNotContain("--initial", "no client had asked");
    }

    private static Judged judged(String name) throws Exception {
        Source source = new Source(name, Files.readString(CASES.resolve(name + ".yaml")));
        Scenario scenario =
                ScenarioLoader.load(source, Overrides.NONE, new Careless()).scenario();
        Scenario.Variant variant = scenario.variants().get(0);
        return StoryCauses.of(Judgement.check(List.of(
                        new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()))))
                .get(0));
    }

    private static Finding finding(String subject, Judged judged) {
        return Stream.concat(judged.findings().stream(), Limits.brokenIn(judged).stream())
                .filter(one -> one.subject().key().equals(subject))
                .findFirst()
                .orElseThrow();
    }
}
