package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.browser.Request;
import dev.anachron.browser.Workbench;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.ScenarioText;
import dev.anachron.load.Source;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers, cards, notes and questions say nothing that the run contradicts. */
class HonestAnswersTest {
    private static final Path OWN = Path.of("src/test/resources/dev/anachron/answers");

    private static final String NOTED = """
            name: noted
            question: What does the reader get?
            answer: It gets the 1 that was written.
            duration: 1s
            cluster: { protocol: primary-backup, nodes: [db] }
            clients: [ { name: c1 } ]
            script:
              - { at: 100ms, client: c1, write: { x: 1 }, note: c1 stores a one }
              - { at: 200ms, client: c1, read: x }
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            sentinel-split     | 27 acknowledged writes were lost.
            read-committed-bank | The total rose by 23.
            election-cut       | Two clients believed that they led. c2 took over at 2.939 s, and c1 heard only at 5.037 s that its session had ended.
            wall-clock-lease   | In ‘base’, no update was lost, but two clients acted as holders of one lock.
            variant-after-noun | Readers got 0 old values.
            """)
    void theAnswerIsWhatHappened(String name, String answer) throws Exception {
        assertThat(answer(own(name))).contains(answer);
    }

    @Test
    void anUntestedPromiseDoesNotHideGraveHarm() throws Exception {
        assertThat(answer(own("sentinel-split"), "expect={ linearizable: holds }"))
                .isEqualTo(
                        "Nothing tested linearizability. Also, 27 acknowledged writes were lost.");
    }

    @Test
    void anOutageIsAnAnswerButAPausedClientIsNot() throws Exception {
        Source quiet = new Source("quiet", """
                name: quiet
                about: linearizable
                duration: 3s
                cluster: { protocol: primary-backup, nodes: [db] }
                clients: [ { name: c1, workload: register, timeout: 5s } ]
                """);
        assertThat(answer(quiet, "faults=[{ at: 500ms, for: 2s, pause: db }]"))
                .startsWith("The store was linearizable. But the longest outage took 2");
        assertThat(answer(quiet, "faults=[{ at: 500ms, for: 2s, pause: c1 }]"))
                .isEqualTo("The store was linearizable.");
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource(delimiter = '|', textBlock = """
            ephemeral-election | lead-when-told        | warning | 1 client woken at once, but two clients acted as holders of one lock
            bank-transfer      | computed-by-the-store | warning | no money was lost, but an account was overdrawn
            """)
    void aCardShowsABrokenPromise(String name, String variant, String style, String text)
            throws Exception {
        Report report =
                report(new Library().find(name), new Overrides(List.of(), null, List.of(variant)));
        VariantHeadline mark = VariantHeadline.of(report.variants().get(0), report.summary());
        assertThat(mark.style() + ": " + mark.text()).isEqualTo(style + ": " + text);
    }

    @Test
    void aCardDoesNotLeadWithACountOfZero() throws Exception {
        Report report = report(own("wall-clock-lease"), Overrides.NONE);
        assertThat(VariantHeadline.of(report.variants().get(0), report.summary())
                        .text())
                .isEqualTo("two clients acted as holders of one lock");
    }

    /** The simulator of a page writes the same page as the command line. */
    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            replicated-branches | raft-groups        | faults.1=none                             | A new leader in Bern found
            write-skew          | snapshot-isolation | cluster.settings.isolation=read-committed | under snapshot isolation neither saw
            ephemeral-election  | recipe             | faults.1.pause=c2                         | The next candidate, c2
            ephemeral-election  | recipe             | faults.1.pause=c2                         | c1 stops at 2 s
            fencing-33-34       | tokens             | cluster.settings.first-token=7            | has seen token 34
            blocked-coordinator | coordinator-alone  | faults.1.crash=rome                       | locked until the coordinator was back
            dethroned-t0-t5     | local              | faults.2=none                             | A has returned stale data
            fencing-33-34       | tokens             | faults.1.for=300ms                        | A wakes up, thinks it has the lock
            """)
    void aChangeWithholdsTheAuthorsText(String name, String variant, String set, String text)
            throws Exception {
        Source source = new Library().find(name);
        assertThat(page(source.text(), List.of(), variant)).contains(text);
        assertThat(page(source.text(), List.of(set), variant)).doesNotContain(text);
    }

    @Test
    void anEditedCopyOfTheCatalogueLosesItsText() throws Exception {
        String copy = new Library()
                .find("fencing-33-34")
                .text()
                .replace("first-token: 33", "first-token: 7");
        assertThat(page(copy, List.of(), "tokens"))
                .doesNotContain("has seen token 34", "Now A wakes up and writes")
                .contains("answer is left out", "for the original run: The example");
        assertThat(page(copy.replaceFirst("written-for:.*\n", ""), List.of(), "tokens"))
                .contains("has seen token 34");
    }

    @Test
    void anOwnScenarioKeepsItsTextOnlyForItsOwnSetUp() throws Exception {
        Source source = new Source("noted", NOTED);
        assertThat(page(NOTED, List.of(), "base")).contains("gets the 1", "stores a one");
        Loaded changed = ScenarioLoader.load(
                source, new Overrides(List.of("script.1.write.x=2"), null, List.of()));
        String edited = ScenarioText.forEditing(source).replace("x: 1", "x: 2");
        for (String again : List.of(changed.resolvedYaml(), changed.variantYaml("base"), edited)) {
            assertThat(page(again, List.of(), "base")).doesNotContain("gets the 1", "stores a one");
        }
        assertThat(answer(new Source("again", ScenarioText.forEditing(source))))
                .contains("gets the 1");
    }

    @Test
    void anAnswerSurvivesOnlyTheChangesThatItNames() throws Exception {
        Source source = new Source("noted", NOTED + "answer-survives: [seed, script.2.at]\n");
        assertThat(answer(source, "script.2.at=300ms")).contains("gets the 1");
        assertThat(answer(source, "script.1.at=300ms")).doesNotContain("gets the 1");
    }

    @Test
    void anAddedVariantLeavesTheTextOfTheOthers() throws Exception {
        Overrides added =
                new Overrides(List.of("variants.two={ script.1.write.x: 2 }"), null, List.of());
        assertThat(ScenarioLoader.load(new Source("noted", NOTED), added)
                        .scenario()
                        .variants())
                .extracting(variant -> variant.captions().size())
                .containsExactly(1, 0);
    }

    @Test
    void aMisspeltVariantAfterTheNounIsNoticed() throws Exception {
        String text = own("variant-after-noun").text().replace("of careful}", "of carefull}");
        assertThat(ScenarioLoader.load(new Source("own", text), Overrides.NONE).notices())
                .singleElement()
                .asString()
                .contains("write {stale-reads of careful}");
    }

    private static Source own(String name) throws Exception {
        return new Source(name, Files.readString(OWN.resolve(name + ".yaml")));
    }

    private static String page(String yaml, List<String> sets, String variant) throws Exception {
        Request request = new Request(yaml, "", "", sets, null, List.of(variant));
        return new Workbench(Workbench.EVENTS_AT_MOST).page(request).html();
    }

    private static String answer(Source source, String... sets) throws Exception {
        Report report = report(source, new Overrides(List.of(sets), null, List.of()));
        return Answer.of(report).text();
    }

    private static Report report(Source source, Overrides overrides) throws Exception {
        Scenario scenario = ScenarioLoader.load(source, overrides).scenario();
        List<Simulated> runs = Runs.simulate(scenario, Simulation::run, Progress.NONE);
        return Reports.of(scenario, scenario.seed(), "", "", Judgement.check(runs));
    }
}
