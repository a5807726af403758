package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.text.Narrator;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stories of transactions are true, name their mechanism, and are drawn without overlaps. */
class TransactionStoriesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/transactions");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                cross-deadlock           | No node saw the whole cycle                   | T1 (a) waited at q & T2 (b) waited at p & T2 (b) was aborted & a gave up on T1
                tx-short-locks           | released its read lock right after   | T1 (c2) began again, after 1 abort & T1 (c2) read a3=
                clock-beyond-uncertainty | a clock that was 300 ms behind       | timestamp 0.806 s & respects real time
                long-holder              | its own wait of 2 s                  | for the lock on x, which T1 held
                deadlock                 | T2 waited for T1's lock on a         | found a deadlock, and aborted T1 (ann) & T1 (ann) began again
                three-in-a-cycle         | T2 waited for T3's lock on c         | aborted T3 (eve)
                first-committer          | not in T3's snapshot                 | The run had 3 aborts
                participant-restarts     | no longer had its earlier statements | q crashed
                dirty-read               | read uncommitted                     | aborted T1 (bob) & never committed
                intermediate-read        | read uncommitted                     | changed again before its commit
                read-skew                | a read takes no lock                 | T1 missed T2's write a=90
                fuzzy-read               | a read takes no lock                 | T1 saw T2's write a=5
                phantom                  | locks only the objects that it finds | searched for r* and found nothing
                unchecked-append         | did not check for changes            | T2 missed T1's append of 2
                split-snapshot           | no common snapshot                   | took a snapshot of q alone
                coordinator-down         | the coordinator p had crashed        | to prepare & q voted & told q to abort
                decision-cut-off         | decision of p did not reach q    | p decided to commit
                orphaned-lock            | coordinator p, which had crashed     | q dropped T1
                chain-of-waits           | blocked for 1.5 s by the locks of T1 | So eve was blocked
                own-wait                 | one of its own statements            | So ann waited 2 s
                unflushed-half           | lost power before it had flushed     | another of its writes took effect
                committed-twice          | had not logged its first decision    | committed twice
                replayed-request         | had not logged its first decision    | committed twice
                lost-votes               | needs every vote                     | The vote of n2 did not reach n1 & 4 attempts of c1
                read-beside-write        | did not wait for T1 to commit        | T2 missed T1's write a1=87
                write-skew               | snapshot isolation checks only       | T1 missed T2's write bob=0 & T2 missed T1's write alice=0
                blocked-coordinator      | the coordinator bern had crashed     | The vote of rome did not reach bern
                long-fork                | T1 had no common snapshot            | T3 missed T4's write rome-y=1
                """)
    void aStory(String name, String cause, String saidOnce) throws Exception {
        Judged judged = judged(name, 0, run -> run);
        List<Claim> story =
                new Stories(judged).claims(new Stories(judged).explained().get(0));

        assertThat(new Narrator(judged.dossier())
                        .paragraph(Stream.concat(
                                        ShortAnswer.outcome(story).stream(),
                                        ShortAnswer.reasons(story).stream())
                                .toList()))
                .contains(cause);
        String told = audited(judged, story);
        assertThat(saidOnce.split(" & "))
                .allSatisfy(words -> assertThat(told).containsOnlyOnce(words));
    }

    @Test
    void aVariantInWhichAllHeldShowsWhatKeptThePromise() throws Exception {
        Judged judged = judged("write-skew", 1, run -> run);

        assertThat(audited(judged, TransactionStories.ofScript(judged.dossier())))
                .contains("found a deadlock", "found 1, and skipped the rest");
    }

    @Test
    void withoutAJournalTheFactsAreTold() throws Exception {
        Judged judged = judged("read-skew", 0, TransactionStoriesTest::withoutJournal);

        assertThat(audited(
                        judged,
                        new Stories(judged)
                                .claims(new Stories(judged).explained().get(0))))
                .contains("T1 (eve) read b=110.");
    }

    /** As the protocol of a user would leave it. */
    private static Run withoutJournal(Run run) {
        return new Run(
                run.seed(),
                run.simulatedNanos(),
                run.events(),
                run.history(),
                run.trace().withJournal(List.of()),
                run.messages(),
                run.faults(),
                run.draws(),
                run.states());
    }

    private static String audited(Judged judged, List<Claim> story) {
        assertThat(story)
                .allMatch(new Auditor(judged.dossier())::isTrue)
                .isSortedAccordingTo(Comparator.comparingLong(Claim::atNanos));
        StoryDiagram diagram = StoryDiagram.of(judged, story).orElseThrow();
        assertThat(diagram.wide().height()).isLessThan(385);
        for (Drawing drawing : List.of(diagram.wide(), diagram.narrow())) {
            assertThat(drawing.omitted()).isEmpty();
            assertThat(drawing.texts())
                    .allMatch(text -> drawing.texts().stream()
                                    .filter(other -> other.box().overlaps(text.box()))
                                    .count()
                            == 1);
        }
        return new Narrator(judged.dossier())
                .sentences(story).stream().map(Evidence::text).collect(Collectors.joining("\n"));
    }

    private static Judged judged(String name, int number, UnaryOperator<Run> change)
            throws Exception {
        Path file = CASES.resolve(name + ".yaml");
        Scenario scenario = ScenarioLoader.load(
                        Files.exists(file)
                                ? new Source(name, Files.readString(file))
                                : new Library().find(name),
                        Overrides.NONE)
                .scenario();
        Scenario.Variant variant = scenario.variants().get(number);
        return Judgement.within(
                10_000,
                new Simulated(
                        variant, change.apply(Simulation.run(variant.setup(), scenario.seed()))));
    }
}
