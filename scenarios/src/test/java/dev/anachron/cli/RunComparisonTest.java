package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Heading;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.picture.model.Text;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A run with variants and a fault compares them by phase: in its answer, in its page, and on a
 * slide.
 */
class RunComparisonTest {
    private static final String SCENARIO = """
            question: Who waits for the slow replica?
            duration: 3s
            cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2 } }
            network: { latency: 2ms }
            clients: [{ name: app, workload: { register: { reads: 100% } }, think: 50ms, sees: [n1] }]
            faults: [{ at: 1s, for: 900ms, delay: { by: 40ms, from: n3 } }]
            variants:
              r3: { cluster.settings.read-quorum: 3 }
            """;

    private static final String FASTER = "  r1: { cluster.settings.read-quorum: 1 }\n";

    @TempDir
    Path folder;

    @Test
    void theAnswerTellsApartWhatTheWholeRunDoesNot() throws Exception {
        assertThat(answer(SCENARIO))
                .contains(
                        "In ‘r3’, the median read took 8.1 ms. During the delay, the median read took 48 ms, instead of 8.1 ms.");
    }

    @Test
    void aFaultThatSlowsAllAlikeAddsNothing() throws Exception {
        assertThat(answer(SCENARIO.replace("from: n3", "to: n1")))
                .doesNotContainIgnoringCase("during");
    }

    @Test
    void thePageHasThePlotBelowTheTablesOfItsNumbers() throws Exception {
        assertThat(ReportPage.body(PageView.of(report(SCENARIO), film -> "")))
                .containsSubsequence(
                        "id=\"numbers\"",
                        "<table",
                        "48",
                        "data-picture=\"comparison\"",
                        "</section>",
                        "id=\"variant-1\"");
    }

    @Test
    void thePlotPrintsTheNumbersOfTheTerminalsTable() throws Exception {
        Report report = report(SCENARIO + "about: latency.read.p50\n");
        Table table =
                RunTable.of(report, Room.ofTerminal(false, _ -> true)).parts().getFirst();
        List<String> words = PageView.of(report, film -> "").dotPlots().getFirst().texts().stream()
                .map(Text::words)
                .toList();
        assertThat(table.headings()).endsWith("read median", "stale reads");
        assertThat(words)
                .contains("read median")
                .as("no read was stale, so that panel would say nothing")
                .doesNotContain("stale reads")
                .containsSubsequence(table.rows().stream()
                        .flatMap(List::stream)
                        .filter(cell -> !cell.equals("0 %"))
                        .filter(cell -> !cell.isEmpty() && !cell.contains("much as before"))
                        .toList())
                .contains("During the delay", "48 ms");
    }

    @Test
    void aLineBreakInTheQuestionIsASpaceInEveryTitle() throws Exception {
        String broken = SCENARIO.replace("Who waits for", "|\n  Who waits\n  for");
        String question = "Who waits for the slow replica?";
        assertThat(report(broken).title()).isEqualTo(question);
        assertThat(Heading.of(new Source("own", broken)).question()).isEqualTo(question);
    }

    @Test
    void aSweepWithoutAVariedNumberPointsToThePlotThatHasItsAnswer() throws Exception {
        String sweep =
                "about: latency.read.p50\nsweep: { seeds: 1..1, vary: { clients.app.routing: [sticky, spread] } }";
        Ran ran = Ran.of("sweep", file(sweep), "--out", folder.resolve("out").toString());
        assertThat(ran.out()).contains("overview.png").doesNotContain("curve.png");
    }

    @Test
    void aRunWithoutAFaultHasNeither() throws Exception {
        Report report =
                report(SCENARIO.replaceAll("faults: .*", "slides: [{ chart: comparison }]"));
        assertThat(PageView.of(report, film -> "").dotPlots()).isEmpty();
        assertThat(SlideContent.of(report).get(0).drawn()).isFalse();
        assertThat(SlideContent.of(report).get(0).notices())
                .singleElement()
                .asString()
                .contains("needs two variants, a fault");
    }

    @Test
    void aSlideShowsAllVariantsOrThoseThatItNames() throws Exception {
        Report report = report(
                SCENARIO + FASTER
                        + "slides: [{ chart: comparison, title: All }, { chart: comparison, variants: [r1, base], bare: true }]");
        List<String> words = PageView.of(report, film -> "").slides().aimed().stream()
                .map(one -> one.slide().drawing().texts().stream()
                        .map(Text::words)
                        .collect(Collectors.joining("|")))
                .toList();
        assertThat(words.get(0)).contains("All", "base", "r1", "r3").containsOnlyOnce("Anachron");
        assertThat(words.get(1))
                .contains("base", "r1")
                .doesNotContain("r3", "Anachron", "Who waits");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            { chart: latency }                    | cannot show the chart 'latency'; expected chart: comparison
            { chart: comparison, state: 1s }      | one kind of picture
            { chart: comparison, arrows: app 1s } | one kind of picture
            { chart: comparison, reveal: true }   | 'reveal' needs 'arrows', not 'chart'
            """)
    void aMistakenSlideIsRefused(String slide, String text) throws Exception {
        Ran ran = Ran.of("validate", file("slides: [" + slide + "]"));
        assertThat(ran.out() + ran.err()).contains(text);
    }

    @Test
    @Tag("long")
    void theChartIsDrawnOnRequestWithoutANewRun() throws Exception {
        Path out = folder.resolve("out");
        Ran.of("run", file(""), "--out", out.toString());
        assertThat(out.resolve("charts/comparison.png")).doesNotExist();
        Ran.of("report", out.toString(), "--charts", "comparison", "--svg");
        assertThat(out.resolve("charts/comparison.svg"))
                .content()
                .contains("During the delay", "r3");
    }

    private String file(String more) throws Exception {
        return Files.writeString(folder.resolve("s.yaml"), SCENARIO + more).toString();
    }

    private static String answer(String yaml) throws Exception {
        return Answer.of(report(yaml)).text();
    }

    private static Report report(String yaml) throws Exception {
        return Runs.report(
                ScenarioLoader.load(new Source("own", yaml), Overrides.NONE).scenario(),
                Simulation::run,
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker("", ""));
    }
}
