package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Overview.Column;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Palette;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.OverviewChart;
import dev.anachron.picture.view.chart.latency.LatencyChart;
import dev.anachron.picture.view.chart.staleness.StalenessComparison;
import dev.anachron.picture.view.chart.tradeoff.LatencyStalenessComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The charts over time show who was slow or stale, and when. */
@Tag("slow")
class OverviewTest {
    @Test
    void levelsAndRegionsGetColumnsOnSharedAxes() throws Exception {
        List<Column> levels = OverviewChart.of(report("summary/levels")).columns();
        assertThat(levels)
                .extracting(Column::name)
                .containsExactly("strong", "bounded", "eventual", "writer");
        assertThat(levels.stream().map(one -> one.figures().get(0).y()).distinct())
                .hasSize(1);
        assertThat(points(levels.get(1).figures().get(0), "read"))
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
        assertThat(chart.legend())
                .extracting(Series::name)
                .contains("strong: read", "bounded: read");
        assertThat(chart.title()).isEqualTo("Latency over time · base");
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
        assertThat(new StalenessComparison().draw(report).orElseThrow().text())
                .containsPattern("0 of 2\\d\\d stale")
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
    void aDenseChartHasPercentilesAndKeepsItsSlowMarks() throws Exception {
        Figure chart = new LatencyChart().draw(report("overview/long").main());
        assertThat(chart.legend())
                .extracting(Series::name)
                .contains("reader: read median", "reader: read p99");
        assertThat(points(chart, "reader: read"))
                .hasSizeLessThan(200)
                .anyMatch(at -> at.y() > 100 && Math.abs(at.x() - 200) < 1);
    }

    @Test
    void onlyTheFailureHasReadsThatWentBackwards() throws Exception {
        assertThat(OverviewChart.of(report("monotonic-reads")).columns())
                .extracting(
                        one -> points(one.figures().get(1), "went backwards").size())
                .containsExactly(10, 0, 0);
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
        assertThat(ran.out()).contains("Overview: ");
        assertThat(ran.err()).containsOnlyOnce("was not drawn").contains("three variants");
    }

    private static double grey(Role role) {
        int rgb = Palette.rgb(role);
        return 0.299 * (rgb >> 16) + 0.587 * ((rgb >> 8) & 255) + 0.114 * (rgb & 255);
    }

    private static List<Series.Vertex> points(Figure figure, String name) {
        return figure.series().stream()
                .filter(one -> one.name().equals(name))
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
        return new Report(
                scenario,
                1,
                "",
                "",
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)));
    }
}
