package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.browser.Request;
import dev.anachron.browser.Workbench;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.knob.Knob;
import dev.anachron.page.Distinction;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportSummary;
import dev.anachron.report.Report;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first screen of a scenario without an author's text says what happened and why, in words. */
@Tag("slow")
class DerivedAnswersTest {

    private static final Path OWN = Path.of("src/test/resources/dev/anachron/answers");

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            deadlock    |                                | There was a deadlock: T1 waited for T2's lock on b, and .*
            deadlock    | expect={}                      | There was a deadlock: T1 waited for T2's lock on b, and .*
            geo-ryw     |                                | .*Replicate .*au.*400 ms.* mia got .*
            skewed-lww  |                                | With n1's clock 500 ms ahead, .*by its clock.* With exact clocks, no read .*
            slow-tail   |                                | With R=1 and W=3, .*network between n1 and n3.*94.7 ms .clients skipped 57 of 153 writes., against 18.7 ms with R=2 and W=2.
            two-of-five |                                | .*majority, but n1, n2 and n3 were down.*no answer for 3.16.*
            two-of-five | expect={}                      | .*majority, but n1, n2 and n3 were down.*no answer for 3.16.*
            two-of-five | expect={ linearizable: holds } | The store answered like a single copy, despite .*no answer for 3.16.*
            """)
    void theAnswerNamesTheCauseInFewSentences(String name, @Nullable String set, String pattern)
            throws Exception {
        String answer = new ReportSummary(set == null ? report(name) : report(name, set))
                .answer()
                .text();

        assertThat(answer).matches(pattern);
        assertThat(answer.split("\\. ", -1)).hasSizeLessThanOrEqualTo(3);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cluster.settings.isolation: read-committed | serializable isolation  | read committed
            cluster.settings.deadlock-timeout: 50ms    | deadlock timeout 100 ms | deadlock timeout 50 ms
            faults: [{ at: 500ms, crash: n1 }]         | no faults               | the crash of n1
            clients.bob.retry: 30ms                    | a retry after 20 ms for bob | a retry after 30 ms for bob
            """)
    void bothCardsNameWhatDiffers(String change, String base, String variant) throws Exception {
        Report report = report("deadlock", "variants.other={ " + change + " }");

        assertThat(report.variants())
                .extracting(one -> Distinction.of(one, report).text())
                .containsExactly(base, variant);
    }

    @Test
    void anExpectedNumberIsNoFailure() throws Exception {
        assertThat(page("deadlock"))
                .contains(
                        "<h3>What happened</h3>",
                        "1 attempt at a transaction was aborted.",
                        "aborted attempts: at least 1")
                .doesNotContain("Why it broke", "aborts &lt; 1", "(aborts)");
    }

    @Test
    void captionsStayWordsAfterAKnob() throws Exception {
        assertThat(page("skewed-lww", "network.latency=6ms"))
                .contains("With exact clocks.")
                .doesNotContain("With cluster.");
    }

    @Test
    void thePictureIsOfTheVariantThatTheAnswerTells() throws Exception {
        PageView page = PageView.of(report(
                "geo-ryw",
                "expect={ latency.write.p50: '< 9s' }",
                "variants.sync={ cluster.settings.replication: sync }"));

        assertThat(page.answer()).startsWith("With sync replication, ");
        assertThat(page.shown().row().name()).isEqualTo("sync");
    }

    @Test
    void knobsAreThoseOfTheScenariosProtocol() throws Exception {
        assertThat(ScenarioLoader.knobs(source("geo-ryw"), Overrides.NONE))
                .extracting(Knob::label)
                .containsExactly("How writes are replicated", "Latency of the network");
    }

    private static Source source(String name) throws IOException {
        return new Source(name, Files.readString(OWN.resolve(name + ".yaml")));
    }

    private static String page(String name, String... sets) throws Exception {
        Request request = new Request(source(name).text(), "", "", List.of(sets), null, List.of());
        return new Workbench(Workbench.EVENTS_AT_MOST).page(request).html();
    }

    private static Report report(String name, String... sets) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        source(name), new Overrides(List.of(sets), null, List.of()))
                .scenario();
        return Runs.report(
                scenario, Simulation::run, Progress.NONE, judged -> judged, new Runs.Maker("", ""));
    }
}
