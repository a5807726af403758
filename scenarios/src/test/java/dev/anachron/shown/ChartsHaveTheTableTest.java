package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.comparison.Amount;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.chart.latency.LatencyDistributionChart;
import dev.anachron.picture.view.chart.latency.MedianToTailComparison;
import dev.anachron.picture.view.chart.latency.TimeSpentComparison;
import dev.anachron.picture.view.chart.tradeoff.LatencyStalenessComparison;
import dev.anachron.report.content.Report;
import dev.anachron.report.text.Texts;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each number and mark of the charts that compare variants is a cell of the table of requests. */
class ChartsHaveTheTableTest {
    private static final String REGIONS = """
            duration: 8s
            base: one
            cluster: { system: cassandra, nodes: 3 }
            network: { latency: 1ms, regions: { us: [n1, n2, ann], eu: [n3, bob] }, between: { us-eu: 40ms } }
            clients:
              - { name: ann, workload: { register: { keys: 1, reads: 70% } }, rate: 80/s, consistency: ONE, sees: [n1], timeout: 300ms }
              - { name: bob, workload: { register: { keys: 1, reads: 70% } }, rate: 80/s, consistency: ONE, sees: [n3], timeout: 300ms }
            faults: [{ at: 2s, for: 2s, partition: [[n1, n2, ann], [n3, bob]] }, { at: 6s, for: 1s, pause: n2 }]
            variants:
              quorum: { clients.ann.consistency: QUORUM, clients.bob.consistency: QUORUM }
              all: { clients.ann.consistency: ALL, clients.bob.consistency: ALL }
            """;

    /** The coordinator knows that n3 is down, and refuses every read of 'all' at once. */
    private static final String REFUSED = """
            duration: 30s
            base: quorum
            cluster: { system: cassandra, nodes: 3 }
            network: { latency: 20ms, clients: 500us }
            clients: [{ name: app, workload: { register: { reads: 100% } }, rate: 30/s, consistency: QUORUM, sees: [n1] }]
            faults: [{ at: 1s, crash: n3 }]
            measure: { from: 25s }
            variants:
              all: { clients.app.consistency: ALL }
            """;

    /** A text beside a plot, with the row that the names of the lanes give it. */
    private record Printed(int lane, String words, Row row) {
        Row.Requests requests() {
            return words.startsWith("write") ? row.writes() : row.reads();
        }

        String withAnswers(String numbers) {
            double percent = requests().answeredPercent();
            return Texts.joined(
                    "; ", numbers, percent < 100 ? Row.percent(percent) + " answered" : "");
        }

        String median() {
            return (words.startsWith("write") ? "write" : "read") + " median "
                    + requests().median().text();
        }
    }

    private static Report report(String yaml, String... sets) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source("case.yaml", yaml),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario();
        return Runs.compose(
                scenario,
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)),
                new Runs.Maker("", ""));
    }

    static Stream<Named<Report>> reports() throws Exception {
        return Stream.of(
                Named.of("two faults", report(REGIONS)),
                Named.of("no fault", report(REGIONS, "faults=[]", "duration=3s")),
                Named.of(
                        "a dethroned leader",
                        report(Files.readString(Path.of("catalogue/raft/dethroned-leader.yaml")))));
    }

    @ParameterizedTest
    @MethodSource("reports")
    void everyNumberIsThatOfItsRow(Report report) {
        assertLatencies(report);
        assertStaleness(report);
        assertTimeSpent(report);
        assertTradeOff(report);
    }

    private static void assertLatencies(Report report) {
        Figure figure = MedianToTailComparison.LATENCY.draw(report).orElseThrow();
        assertThat(printed(figure, report)).isNotEmpty().allSatisfy(line -> {
            Amount median = line.requests().median();
            Amount p99 = median.isExact() ? line.requests().p99() : Amount.NONE;
            assertThat(line.words)
                    .isEqualTo(line.withAnswers(
                            line.median() + (p99.text().isEmpty() ? "" : ", p99 " + p99.text())));
            assertMarks(figure, line.lane, median, p99);
        });
    }

    private static void assertStaleness(Report report) {
        Figure figure = MedianToTailComparison.STALENESS.draw(report).orElseThrow();
        assertThat(printed(figure, report)).isNotEmpty().allSatisfy(line -> {
            Row.Stale stale = line.row.stale();
            Amount median = Amount.millis(stale.medianMillis(), false);
            Amount most = stale.any() ? Amount.millis(stale.maxMillis(), false) : Amount.NONE;
            String share =
                    Double.isNaN(stale.percent()) ? "" : Row.percent(stale.percent()) + " stale";
            assertThat(line.words)
                    .isEqualTo(line.withAnswers(share
                            + (stale.any()
                                    ? ": median " + median.text() + ", up to " + most.text()
                                    : "")));
            assertMarks(figure, line.lane, median, most);
        });
    }

    private static void assertTimeSpent(Report report) {
        Figure figure = new TimeSpentComparison().draw(report).orElseThrow();
        double unit = ((Axis.Numbers) figure.x()).unit().equals("s") ? 1000 : 1;
        assertThat(printed(figure, report)).isNotEmpty().allSatisfy(line -> {
            Amount median = line.requests().median();
            double bar = all(figure, Series.Spans.class)
                    .flatMap(spans -> spans.spans().stream())
                    .filter(span -> span.lane() == line.lane)
                    .mapToDouble(span -> unit * (span.to() - span.from()))
                    .sum();
            assertThat(line.words).isEqualTo(line.withAnswers(line.median()));
            double expected = median.isExact() ? median.value() : 0;
            assertThat(bar).as(line.toString()).isBetween(0.9 * expected, 1.1 * expected);
        });
    }

    private static void assertTradeOff(Report report) {
        Figure figure = new LatencyStalenessComparison().draw(report).orElseThrow();
        ComparisonTable table = ResultTables.of(report).requests().distinct();
        Phase phase = table.phases().stream()
                .filter(some -> figure.title().endsWith(table.when(some)))
                .findFirst()
                .orElseThrow();
        assertThat(points(figure).filter(Series.Point::emphasised))
                .isNotEmpty()
                .allSatisfy(point -> {
                    Row row = row(table, phase, point.note().replaceAll(": .*", ""));
                    assertThat(point.at())
                            .isEqualTo(new Series.Vertex(
                                    row.reads().median().value(), row.stale().maxMillis()));
                });
    }

    @Test
    void twoVariantsShowNoTradeOff() throws Exception {
        Report two = report(REGIONS.replaceAll("  all: .*", ""), "faults=[]", "duration=1s");
        assertThat(MedianToTailComparison.STALENESS.draw(two)).isPresent();
        assertThat(new LatencyStalenessComparison().draw(two)).isEmpty();
    }

    @Test
    void aChartSaysWhichRowsDoNotFit() throws Exception {
        Figure figure = MedianToTailComparison.LATENCY.draw(report(REGIONS)).orElseThrow();
        List<String> lanes = ((Axis.Lanes) figure.y()).names();
        assertThat(figure.subtitle()).isEqualTo("The table has more phases and kinds of requests.");
        assertThat(lanes)
                .contains("Before the faults:", "During the partition:", "During the pause:");
        assertThat(Svg.render(figure.drawing())).contains(lanes);
    }

    @Test
    void aRefusalIsNoLatency() throws Exception {
        Report report = report(REFUSED);
        assertLatencies(report);
        assertTimeSpent(report);
        assertThat(printed(MedianToTailComparison.LATENCY.draw(report).orElseThrow(), report))
                .extracting(Printed::words)
                .contains("read median refused; 0 % answered");
        Figure refused = distribution(report, 1);
        assertThat(refused.series()).allMatch(Series.Labels.class::isInstance);
        assertThat(labels(refused).map(Series.Label::words)).containsExactly("reads: 0 % answered");
    }

    @Test
    void theLineOfADistributionEndsWithTheAnswers() throws Exception {
        // The crash comes after a sixth of the run.
        Figure figure = distribution(report(REFUSED, "measure.from=0s", "faults.1.at=5s"), 1);
        assertThat(figure.subtitle()).contains("All phases together");
        assertThat(all(figure, Series.Line.class))
                .singleElement()
                .satisfies(line -> assertThat(line.vertices().getLast().x()).isBetween(16.0, 17.0));
        assertThat(points(figure)).isEmpty();
    }

    @Test
    void withoutPhasesADistributionHasTheNumbersOfTheTable() throws Exception {
        Report report = report(REGIONS, "faults=[]");
        List<Row> rows = ResultTables.of(report).requests().rows();
        for (int variant : List.of(0, 1, 2)) {
            Figure figure = distribution(report, variant);
            assertThat(figure.subtitle()).doesNotContain("phases");
            assertThat(labels(figure)
                            .map(label -> List.of(
                                    label.y(), label.words().replaceAll(".*(median|p99) ", ""))))
                    .containsExactlyElementsOf(rows.stream()
                            .filter(row -> row.setting().index() == variant)
                            .flatMap(row -> Stream.of(row.reads(), row.writes()))
                            .flatMap(requests -> Stream.of(requests.median(), requests.p99()))
                            .map(amount -> List.of(amount.value(), amount.text()))
                            .toList());
        }
    }

    private static Figure distribution(Report report, int variant) {
        return new LatencyDistributionChart()
                .drawAmong(report.variants().get(variant), report.variants());
    }

    private static void assertMarks(Figure figure, int lane, Amount... amounts) {
        assertThat(points(figure)
                        .filter(point -> point.at().y() == lane)
                        .map(point -> point.at().x()))
                .containsExactlyElementsOf(Stream.of(amounts)
                        .filter(Amount::exists)
                        .map(Amount::value)
                        .toList());
    }

    /** Reads the chart as a person does: the phase of a lane is the nearest heading above it. */
    private static List<Printed> printed(Figure figure, Report report) {
        ComparisonTable table = ResultTables.of(report).requests().distinct();
        List<String> lanes = ((Axis.Lanes) figure.y()).names();
        return labels(figure)
                .filter(label -> !label.words().isEmpty())
                .map(label -> {
                    int lane = (int) label.y();
                    Phase phase = lanes.subList(0, lane).reversed().stream()
                            .flatMap(name -> table.phases().stream()
                                    .filter(some -> name.equals(table.heading(some) + ":")))
                            .findFirst()
                            .orElse(Phase.ALL);
                    return new Printed(lane, label.words(), row(table, phase, lanes.get(lane)));
                })
                .toList();
    }

    private static Row row(ComparisonTable table, Phase phase, String name) {
        return table.in(phase).stream()
                .filter(row ->
                        name.equals(Texts.joined(", ", row.setting().variant(), row.clients())))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Series.Label> labels(Figure figure) {
        return all(figure, Series.Labels.class).flatMap(labels -> labels.labels().stream());
    }

    private static Stream<Series.Point> points(Figure figure) {
        return all(figure, Series.Points.class).flatMap(points -> points.points().stream());
    }

    private static <S extends Series> Stream<S> all(Figure figure, Class<S> kind) {
        return figure.series().stream().filter(kind::isInstance).map(kind::cast);
    }
}
