package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.browser.Request;
import dev.anachron.browser.Workbench;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioKnobs;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.knob.Knob;
import dev.anachron.page.PageView;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first screen of a scenario without an author's text says what happened and why, in words. */
class DerivedAnswersTest {

    private static final Path OWN = Path.of("src/test/resources/dev/anachron/answers");

    @Test
    void anExpectedNumberIsNoFailure() throws Exception {
        assertThat(page("deadlock"))
                .contains(
                        "<h3>What happened</h3>",
                        "1 attempt at a transaction was aborted.",
                        "aborted attempts: at least 1")
                .doesNotContain("Why it was violated", "aborts &lt; 1", "(aborts)");
    }

    @Test
    void thePictureIsOfTheVariantThatTheAnswerTells() throws Exception {
        PageView page = PageView.of(report(
                "geo-ryw",
                "about=latency.write.p50",
                "variants.sync={ cluster.settings.replication: sync }"));

        assertThat(page.answer()).startsWith("In ‘sync’, the median write took 701 ms.");
        assertThat(page.shown().row().name()).isEqualTo("sync");
    }

    @Test
    void knobsAreThoseOfTheScenariosProtocol() throws Exception {
        assertThat(ScenarioKnobs.of(source("geo-ryw"), Overrides.NONE))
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
