package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Overview;
import dev.anachron.picture.figure.Overview.Column;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Palette;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.chart.Charts;
import dev.anachron.picture.view.chart.OverviewChart;
import dev.anachron.picture.view.chart.latency.LatencyChart;
import dev.anachron.picture.view.chart.latency.MedianToTailComparison;
import dev.anachron.picture.view.chart.throughput.ThroughputChart;
import dev.anachron.picture.view.chart.tradeoff.LatencyStalenessComparison;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Reports;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.trace.States;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The charts over time show who was slow or stale, and when. */
@Tag("long")
class OverviewTest {
    @Test
    void levelsAndRegionsGetColumnsOnSharedAxes() throws Exception {
        List<Column> levels = OverviewChart.of(report("summary/levels")).columns();
        assertThat(levels)
                .extracting(Column::name)
                .containsExactly("strong", "bounded", "eventual", "writer");
        assertThat(levels.stream().map(one -> one.figures().get(0).y()).distinct())
                .hasSize(1);
        assertThat(points(levels.get(1).figures().get(0), "request"))
                .filteredOn(at -> at.x() > 5 && at.x() < 6.9)
                .isNotEmpty()
                .allMatch(at -> at.y() > 80);
        assertThat(levels.get(2).figures().get(1).title()).contains("up to 3.4");
        assertThat(OverviewChart.of(report("overview/regions")).columns())
                .extracting(Column::name)
                .anyMatch(name -> name.contains("tokyo"));
    }

    @Test
    void aWindowZoomsAndGroupsAreSeries() throws Exception {
        Figure chart = new LatencyChart()
                .draw(report("summary/levels", "measure={ from: 3s, until: 6s }")
                        .main());
        assertThat(List.of(chart.x().fraction(3), chart.x().fraction(6))).containsExactly(0.0, 1.0);
        assertThat(chart.legend()).extracting(Series::name).contains("strong", "bounded");
        assertThat(chart.title()).isEqualTo("Read latency over time");
    }

    @Test
    void variantsShareTheirAxesAndNoLineCoversMarks() throws Exception {
        List<Judged> variants = report("overview/delay").variants();
        List<Figure> charts = variants.stream()
                .map(one -> new LatencyChart().drawAmong(one, variants))
                .toList();
        assertThat(charts.stream().map(Figure::y).distinct()).hasSize(1);
        assertThat(charts).flatMap(Figure::series).noneMatch(Series.Line.class::isInstance);
    }

    @Test
    void ofEightVariantsTwoAreNamedAsLeftOut() throws Exception {
        Report report = report("summary/eight");
        assertThat(OverviewChart.of(report).note()).isEqualTo("Left out: r3-w1, r3-w3.");
        assertThat(OverviewChart.of(report).columns())
                .extracting(Column::settings)
                .containsExactly(
                        "R=1, W=1", "R=1, W=2", "R=1, W=3", "R=2, W=1", "R=2, W=2", "R=2, W=3");
        assertThat(MedianToTailComparison.STALENESS.draw(report).orElseThrow().toString())
                .contains("words=0 % stale")
                .doesNotContain("never");
        assertThat(new LatencyStalenessComparison().draw(report)).isPresent();
    }

    @Test
    void shortAndManyFaultsGetLanes() throws Exception {
        assertThat(new LatencyChart()
                        .draw(report("overview/gc").variants().get(0))
                        .bands())
                .hasSize(13)
                .allMatch(band -> band.to() - band.from() < 0.081);
        Drawing nemesis =
                new LatencyChart().draw(report("overview/nemesis").main()).drawing();
        assertThat(nemesis.texts().stream().map(text -> text.words()))
                .containsOnlyOnce("Partition", "Crash", "Delay", "Pause")
                .noneMatch(words -> words.contains("without a label"));
    }

    @Test
    void aDenseChartKeepsItsSlowMarks() throws Exception {
        Figure chart = new LatencyChart().draw(report("overview/long").main());
        assertThat(chart.legend()).allMatch(Series.Points.class::isInstance);
        assertThat(points(chart, "reader"))
                .anyMatch(at -> at.y() > 100 && Math.abs(at.x() - 200) < 1);
    }

    @Test
    void denseReadsAreDrawnLikeSparseWrites() throws Exception {
        Judged run = report("overview/dense-reads").main();
        List<Figure> charts = new LatencyChart().parts(run, List.of(run));
        assertThat(RequestAccount.of(run.dossier(), true, "").answered()).hasSizeGreaterThan(2000);
        for (RequestAccount kind : RequestAccount.of(run.dossier())) {
            List<Series.Vertex> marks = charts.stream()
                    .filter(chart -> chart.y().label().equals(kind.kind().noun() + " latency"))
                    .flatMap(chart -> points(chart, "request").stream())
                    .toList();
            assertThat(kind.answered())
                    .filteredOn(one -> one.latencyNanos() > 100e6)
                    .isNotEmpty()
                    .allMatch(one -> marks.stream()
                            .anyMatch(at -> Math.abs(at.x() - one.invokedNanos() / 1e9) < 0.2
                                    && Math.abs(at.y() * 1e6 / one.latencyNanos() - 1) < 0.05));
        }
    }

    @Test
    void lostWritesAreMarkedAndCounted() throws Exception {
        Report report = report("overview/lost-writes");
        Overview overview = OverviewChart.of(report);
        String count = (long) report.variants().get(0).measure("lost-writes") + " lost writes";
        assertThat(overview.columns())
                .extracting(Column::harm)
                .containsExactly("✗\u00a0durability, " + count, "");
        assertThat(overview.columns().get(0).figures().stream()
                        .flatMap(band -> points(band, "acknowledged, then lost").stream()))
                .hasSizeGreaterThan(10)
                .allMatch(at -> at.x() > 1.9 && at.x() < 3);
        assertThat(words(overview.drawing(""))).contains("✗\u00a0durability, " + count);
        assertThat(OverviewChart.of(report("overview/lost-writes", "measure.from=4s"))
                        .columns()
                        .get(0)
                        .harm())
                .startsWith("✗\u00a0durability, " + count)
                .endsWith("outside this time)");
    }

    @Test
    void eachVariantHasItsVerdictAndOnlyVariantsAreNamedInTitles() throws Exception {
        Report report = report("overview/own-writes");
        assertThat(String.join(" ", words(OverviewChart.of(report).drawing(""))))
                .containsSubsequence("✗\u00a0read-your-writes", "✓\u00a0read-your-writes");
        Judged base = report.variants().get(0);
        assertThat(new ThroughputChart().drawAmong(base, report.variants()).toString())
                .contains("· base");
        assertThat(Charts.of(base))
                .noneMatch(chart ->
                        chart.drawAmong(base, List.of(base)).toString().contains("· base"));
    }

    @Test
    void aHealthyRunNamesItsRowsAndRaisesNoAlarm() throws Exception {
        Report report = report("overview/healthy-read");
        Overview overview = OverviewChart.of(report);
        for (Drawing one : List.of(
                overview.drawing(""), overview.wide(), overview.stacked().get(0))) {
            assertThat(words(one))
                    .contains("read latency", "all 19 answered", "staleness", "0 of 19 stale");
        }
        assertThat(overview.columns().get(0).figures())
                .flatMap(Figure::legend)
                .map(one -> Palette.rgb(one.role()))
                .doesNotHaveDuplicates();
        Drawing why = why(report);
        assertThat(words(why)).contains("read x → 601 (7.4 ms)");
        assertThat(Svg.render(why)).doesNotContain(Palette.hex(Role.VIOLATION));
    }

    /** The table does not count a refusal as an answer. */
    @Test
    void refusedRequestsAreNotCalledAnswered() throws Exception {
        assertThat(OverviewChart.of(report("merged-cart")).drawing("").description())
                .contains("alice: 14 of 63 refused; bob: 12 of 73 refused")
                .doesNotContain("unanswered");
    }

    @Test
    void anOpenClientHasAllItsAnswersAndItsTimeOutsAreCounted() throws Exception {
        Report report = report("overview/open-client");
        Drawing overview = OverviewChart.of(report).drawing("");
        assertThat(words(overview)).contains("233 of 2,366 unanswered", "283 of 2,422 unanswered");
        Mark.Plot plot = (Mark.Plot) overview.marks().stream()
                .filter(Mark.Plot.class::isInstance)
                .findFirst()
                .orElseThrow();
        assertThat(plot.yTicks().get(0).at())
                .as("a tick below all marks")
                .isEqualTo(plot.area().bottom());
        Drawing why = why(report);
        assertThat(words(why)).contains("api", "outage for 3.2 s");
        assertThat(why.marks())
                .anyMatch(
                        one -> one instanceof Mark.Lines ticks && ticks.lines().size() > 20);
        assertThat(words(StoryDiagram.ofWholeRun(report.main().dossier(), States.NONE)
                        .wide()))
                .anyMatch(one -> one.startsWith("outage for 3."))
                .noneMatch(one -> one.startsWith("no answer") || one.startsWith("no success"));
    }

    @Test
    void missingAnswersLieInTheLaneOfTheirOwnKind() throws Exception {
        Report report = report("overview/open-client");
        List<Figure> bands = OverviewChart.of(report).columns().getFirst().figures();

        for (RequestAccount kind : RequestAccount.of(report.main().dossier())) {
            Figure band = bands.get(kind.kind() == OperationKind.READ ? 0 : 1);
            double slowest = kind.sent().answered().max().millis();
            assertThat(points(band, "request")).allMatch(at -> at.y() <= slowest);
            assertThat(band.series())
                    .flatMap(series -> series instanceof Series.Rug rug ? rug.at() : List.of())
                    .hasSize(kind.unanswered().size() + kind.refused().size());
        }
    }

    @Test
    void sharedFaultsAreNamedOnceAndOthersAboveTheirColumn() throws Exception {
        Overview overview = OverviewChart.of(report("dethroned-leader"));

        assertThat(words(overview.drawing("")))
                .containsOnlyOnce(
                        "Partition of n2 and c1 from c2, n1 and n3",
                        "Clock of n2 running 60% slow",
                        "Pause of n2");
        assertThat(overview.columns().getFirst().figures())
                .extracting(band -> band.y().label())
                .containsExactly("read latency", "staleness");
    }

    @Test
    void aViolationWithoutAStaleReadIsMarkedAndShowsItsValue() throws Exception {
        Overview overview = OverviewChart.of(report("bank-balance"));

        assertThat(overview.columns())
                .extracting(column -> points(column.figures().getFirst(), "example of a violation")
                        .size())
                .containsExactly(0, 1, 0);
        assertThat(words(overview.drawing(""))).contains("C read balance → 100");
    }

    @Test
    void writesThatAreFarSlowerThanReadsKeepTheirBand() throws Exception {
        assertThat(OverviewChart.of(report("consistency-levels"))
                        .columns()
                        .getFirst()
                        .figures())
                .extracting(band -> band.y().label())
                .containsExactly("read latency", "write latency", "staleness");
    }

    @Test
    void aPureWriterJoinsTheOnlyReader() throws Exception {
        assertThat(OverviewChart.of(report("overview/lagging-reader")).columns())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"measure.until=2s", "measure.from=2s"})
    void thePictureCountsTheStaleReadsOfTheWindow(String window) throws Exception {
        Report report = report("overview/lagging-reader", window);
        assertThat(words(why(report)))
                .contains("only measured answers")
                .anyMatch(one -> one.startsWith((long) report.main().measure("stale-reads") + " "));
    }

    @Test
    void captionsHaveTheOrderOfTheStory() throws Exception {
        assertThat(why(report("overview/leader-pauses", "clients.1.arrivals=open"))
                        .description())
                .containsSubsequence("n2 and n3 answered \"ask n1\"", "app2 asked n1 and n2:");
    }

    @Test
    void repeatedPausesAreLabelledWithOneDuration() throws Exception {
        assertThat(words(why(report(
                        "overview/leader-pauses",
                        "faults.1.gc.on=follower",
                        "faults.1.gc.pause=20ms",
                        "faults.1.gc.every=500ms",
                        "clients.app.consistency=eventual"))))
                .anyMatch(one -> one.endsWith("each for 20 ms"));
    }

    @Test
    void noCurveCrossesAPanel() throws Exception {
        assertThat(why(report("monotonic-reads")).marks())
                .isNotEmpty()
                .noneMatch(Mark.Curve.class::isInstance);
    }

    private static Drawing why(Report report) {
        return PageView.of(report).shown().glance().drawing();
    }

    private static List<String> words(Drawing drawing) {
        return drawing.texts().stream().map(text -> text.words()).toList();
    }

    @Test
    void onlyTheFailureHasReadsThatWentBackwards() throws Exception {
        assertThat(OverviewChart.of(report("monotonic-reads")).columns())
                .extracting(
                        one -> points(one.figures().get(1), "read went back").size())
                .containsExactly(7, 0, 0);
    }

    @Test
    void readStaleAndWriteDifferInGrey() {
        assertThat(grey(Role.VIOLATION)).isBetween(grey(Role.READ) + 40, grey(Role.WRITE) - 40);
    }

    @Test
    void aChartThatCannotBeDrawnGetsAReason(@TempDir Path out) {
        Ran ran = Ran.of(
                "run",
                "src/test/resources/dev/anachron/summary/how-stale.yaml",
                "--charts",
                "overview,latency-staleness",
                "--out",
                out.toString());
        assertThat(ran.out()).contains("(1 picture in charts/)");
        assertThat(ran.err()).containsOnlyOnce("was not drawn").contains("three variants");
    }

    private static double grey(Role role) {
        int rgb = Palette.rgb(role);
        return 0.299 * (rgb >> 16) + 0.587 * ((rgb >> 8) & 255) + 0.114 * (rgb & 255);
    }

    private static List<Series.Vertex> points(Figure figure, String name) {
        return figure.series().stream()
                .filter(one -> one instanceof Series.Points && one.name().equals(name))
                .flatMap(one -> ((Series.Points) one).points().stream())
                .map(Series.Point::at)
                .toList();
    }

    private static Report report(String name, String... sets) throws Exception {
        Source source = new Library()
                .find(
                        name.contains("/")
                                ? "src/test/resources/dev/anachron/" + name + ".yaml"
                                : name);
        Scenario scenario = ScenarioLoader.load(
                        source, new Overrides(List.of(sets), null, List.of()))
                .scenario();
        return Reports.of(
                scenario,
                1,
                "",
                "",
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)));
    }
}
