package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.answer.SweepLabels;
import dev.anachron.check.Measures;
import dev.anachron.cli.Ran;
import dev.anachron.load.Source;
import dev.anachron.page.SweepView;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.sweep.Story;
import dev.anachron.sweep.Summary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        return Experiment.of(new Source("e.yaml", yaml)).run("e");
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
        assertThat(page.substring(page.indexOf("<body>"), page.indexOf("<h2>Details")))
                .containsSubsequence(
                        "one round trip",
                        "the median read took",
                        "network latency (ms)",
                        "<table",
                        "read median",
                        "twin: It runs longer.",
                        "Dot plot")
                .containsOnlyOnce("How slow?")
                .doesNotContain("network.latency", "latency.read", "Means of");
        assertThat(page).contains("All requests of 2 seeds.");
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
        assertThat(page.table().parts().get(0).headings())
                .containsExactly(
                        "distance",
                        "reads answered",
                        "read median",
                        "stale reads",
                        "writes answered",
                        "write median");
        assertThat(page.charts().get(0).wide()).contains("distance (ms)", "usual wait (ms)");
        assertThat(SweepRun.of(folder, yaml(DISTANCE + ", labels: { network.latenzy: distance }"))
                        .said())
                .contains("did you mean 'network.latency'");
    }

    @Test
    void aDeadStoreHasOnlyLowerBoundsOfLatency() throws Exception {
        assertThat(SweepView.of(run(yaml("vary: { clients.c.timeout: [1ms, 10ms, 20ms] }")))
                        .table()
                        .parts()
                        .get(0)
                        .rows()
                        .get(0))
                .containsExactly("1ms", "0 %", "> 1 ms", "", "0 %", "> 1 ms");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[1ms, 2ms, 4ms, 8ms, 16ms]",
                "[100us, 1ms, 10ms, 50ms]",
                "[100us, 20ms, 40ms]"
            })
    void linearGrowthIsAStraightLine(String latencies) throws Exception {
        Summary summary = run(yaml("vary: { network.latency: " + latencies + " }"));
        Figure chart = SweepCharts.curves(summary, "").values().iterator().next();
        DoubleBinaryOperator slope =
                (from, to) -> (chart.y().fraction(2 * to) - chart.y().fraction(2 * from))
                        / (chart.x().fraction(to) - chart.x().fraction(from));
        assertThat(slope.applyAsDouble(1, 2)).isCloseTo(slope.applyAsDouble(8, 16), within(1e-9));
        assertThat(chart.subtitle()).isEmpty();
    }

    @Test
    void aLogarithmicAxisEndsAtATickAboveTheHighestValue() throws Exception {
        Summary summary = run(yaml("vary: { network.latency: [500us, 4ms, 32ms] }"));
        Figure chart = SweepCharts.curves(summary, "").values().iterator().next();
        assertThat(chart.y().text()).contains("log").endsWith(".. 100");
    }

    @Test
    void aPointWithoutAMarkPromisesNothing() throws Exception {
        assertThat(SweepView.of(run("""
                        duration: 500ms
                        cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                        network: { latency: 1ms, links: { n1->n3: 200ms } }
                        clients: [{ name: ann, sees: n1 }, { name: bob, sees: n3 }]
                        script:
                          - { at: 100ms, client: ann, write: { x: 1 } }
                          - { at: 200ms, client: bob, read: x }
                        about: latency.read.p50
                        expect: { linearizable: sometimes violated }
                        sweep: { seeds: 1..2, vary: { cluster.settings.read-quorum: [1, 3] } }
                        """)).charts().getFirst().wide())
                .contains("violated linearizability (no mark: none seen)");
    }

    @Test
    void comparedBarsShareAScale() throws Exception {
        Summary bars = run(yaml("also: latency.write.mean")
                + "variants: { slow: { cluster.disk.write: 5ms } }");
        assertThat(SweepCharts.curves(bars, "").values()).hasSize(2);
        assertThat(SweepCharts.curves(bars, "").values().stream()
                        .map(one -> ((Axis.Numbers) one.x()).to())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void thePartsOfAChartShareAScale() throws Exception {
        var charts = SweepCharts.curves(
                run(
                        yaml(
                                "vary: { clients.c.count: [1, 2], network.latency: { from: 1ms, to: 13ms, step: 1ms } }")),
                "");
        assertThat(charts).containsKey("curve-2");
        assertThat(charts.values().stream().limit(2).map(Figure::y).distinct()).hasSize(1);
    }

    @Test
    void everyMeasureHasWords() {
        assertThat(Measures.ALL)
                .extracting(one -> SweepLabels.ofQuantity(one, Map.of()))
                .noneMatch(words -> words.matches(".*[a-z][.-].*"));
    }
}
