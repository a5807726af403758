package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Measures;
import dev.anachron.cli.Ran;
import dev.anachron.load.Source;
import dev.anachron.page.SweepView;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Story;
import dev.anachron.sweep.Summary;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentPageTest {
    private static final String SERVER = """
            name: e
            question: How slow?
            story: A read takes one round trip.
            duration: 500ms
            cluster: { protocol: gossip, nodes: 1, handler-time: 0ms }
            network: { latency: 1ms }
            clients: [ { name: c, workload: register, rate: 80/s, arrivals: open } ]
            about: latency.read.p50
            """;
    private static final String DISTANCE = "vary: { network.latency: [1ms, 4ms] }";

    @TempDir
    private Path folder;

    private static String yaml(String sweep) {
        return SERVER + "sweep: { seeds: 1..2, " + sweep + " }\n";
    }

    private Summary run(String yaml) throws Exception {
        return Experiment.of(new Source("e.yaml", yaml)).run("e", folder);
    }

    @Test
    void storyAnswerAndCurveComeOnceAndTheRestIsFoldedAlsoAfterAMerge() throws Exception {
        Path part = SweepRun.of(
                        folder,
                        yaml(DISTANCE)
                                + "variants: { twin: { story: It runs longer., duration: 600ms } }")
                .out();
        Ran.of("merge", part.toString(), "--out", folder + "/merged");
        String page = Files.readString(folder.resolve("merged/report.html"));
        assertThat(page.substring(page.indexOf("<body>"), page.indexOf("id=\"answer\"><summary>")))
                .containsSubsequence(
                        "one round trip",
                        "No setting clearly",
                        "network latency (ms)",
                        "twin: It runs longer.")
                .containsOnlyOnce("How slow?")
                .containsOnlyOnce("No setting clearly")
                .containsOnlyOnce("<figure")
                .doesNotContain("<table", "network.latency", "latency.read");
        assertThat(page).contains("by percentile").doesNotContain("<section id=");
    }

    @Test
    void aChangedExperimentHasNoStory() throws Exception {
        assertThat(run(yaml(DISTANCE) + "written-for: other").design().story())
                .isEqualTo(Story.NONE);
        Path out =
                SweepRun.of(folder, yaml(DISTANCE), "--set", "cluster.nodes=2").out();
        assertThat(out.resolve("report.html")).content().doesNotContain("A read takes");
    }

    @Test
    void anAuthorNamesBothAxes() throws Exception {
        SweepView page = SweepView.of(run(yaml(DISTANCE
                + ", labels: { network.latency: distance, latency.read.p50: usual wait }")));
        assertThat(page.answer()).startsWith("The usual wait was lowest with distance = 1ms");
        assertThat(page.charts().get(0).wide()).contains("distance (ms)", "usual wait (ms)");
        assertThat(SweepRun.of(folder, yaml(DISTANCE + ", labels: { network.latenzy: distance }"))
                        .said())
                .contains("did you mean 'network.latency'");
    }

    @Test
    void aFindingDoesNotCoverFailingSettings() throws Exception {
        assertThat(SweepView.of(run(yaml("vary: { clients.c.timeout: [1ms, 10ms, 20ms] }")))
                        .answer())
                .contains(
                        "was lowest with timeout of client c = 10ms",
                        "Failing: timeout of client c = 1ms");
    }

    @Test
    void comparedBarsShareAScale() throws Exception {
        Summary bars = run(yaml("also: latency.write.mean")
                + "variants: { slow: { cluster.disk.write: 5ms } }");
        assertThat(SweepCharts.belowAnswer(bars).values()).hasSize(2);
        assertThat(SweepCharts.belowAnswer(bars).values().stream()
                        .map(one -> ((Axis.Numbers) one.x()).to())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void thePartsOfAChartShareAScale() throws Exception {
        var charts = SweepCharts.of(
                run(
                        yaml(
                                "vary: { clients.c.count: [1, 2], network.latency: { from: 1ms, to: 13ms, step: 1ms } }")));
        assertThat(charts).containsKey("curve-2");
        assertThat(charts.values().stream().limit(2).map(Figure::y).distinct()).hasSize(1);
    }

    @Test
    void everyMeasureHasWords() {
        assertThat(Measures.ALL)
                .extracting(one -> Quantity.of(one.name()).words())
                .noneMatch(words -> words.matches(".*[a-z][.-].*"));
    }
}
