package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.Row;
import dev.anachron.load.Source;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.subject.Promise;
import dev.anachron.sweep.Summary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each point and each printed number of a sweep's curves is one of its tables. */
@Tag("long")
class CurveNumbersTest {
    /** Small quorums read stale values, and large ones time out during the crash. */
    private static final String QUORUMS = """
            duration: 1500ms
            cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
            network: { latency: { exponential: { mean: 8ms } } }
            clients:
              - { name: a, workload: register, rate: 60/s, arrivals: open, timeout: 200ms, sees: [n1] }
              - { name: b, workload: register, rate: 60/s, arrivals: open, timeout: 200ms, sees: [n2] }
            faults: [{ at: 500ms, for: 500ms, crash: n3 }]
            variants: { all-writes: { cluster.settings.write-quorum: 3 } }
            """;

    private static final String READ_QUORUMS = "vary: { cluster.settings.read-quorum: 1..3 }";

    /** With a replica down, ALL is refused at once. */
    private static final String REFUSALS = """
            duration: 30s
            measure: { from: 25s }
            cluster: { system: cassandra, nodes: 3 }
            network: { latency: 20ms }
            clients: [{ name: c, workload: { register: { reads: 100% } }, rate: 5/s, consistency: QUORUM, sees: n1 }]
            faults: [{ at: 1s, crash: n3 }]
            variants: { all: { clients.c.consistency: ALL } }
            """;

    @TempDir
    private Path folder;

    private static Summary sweep(String scenario, String about, String sweep) throws Exception {
        String yaml = scenario + "about: " + about + "\nsweep: { seeds: 1..3, " + sweep + " }\n";
        return Experiment.of(new Source("e.yaml", yaml)).run("e");
    }

    private static Figure chart(Summary summary, String name) {
        return Objects.requireNonNull(SweepCharts.curves(summary, "").get(name));
    }

    private static <T extends Series> Stream<T> series(Figure chart, Class<T> kind) {
        return chart.series().stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The marks that stand for values, in the order of the table's rows. */
    private static List<Series.Point> dots(Figure chart) {
        return series(chart, Series.Points.class)
                .filter(points -> points.name().isEmpty() && points.shape() != Shape.CROSS)
                .flatMap(points -> points.points().stream())
                .toList();
    }

    private static List<String> sideLabels(Figure chart) {
        return series(chart, Series.Labels.class)
                .flatMap(labels -> labels.labels().stream())
                .map(Series.Label::words)
                .toList();
    }

    private static List<Double> column(Summary summary, String measure) {
        return summary.tables().outcomes().stream()
                .map(outcome -> outcome.number(SubjectNames.parse(measure)).value())
                .toList();
    }

    /** What the rows of a setting add up to, in the words of a label. */
    private static String answered(
            Summary summary, Outcome outcome, Function<Row, Row.Requests> kind, String noun) {
        List<Row.Requests> rows = summary.table().rows().stream()
                .filter(row -> row.setting().equals(outcome.setting()))
                .map(kind)
                .filter(requests -> requests.count() > 0)
                .toList();
        double percent = rows.stream()
                        .mapToDouble(requests -> requests.count() * requests.answeredPercent())
                        .sum()
                / rows.stream().mapToLong(Row.Requests::count).sum();
        return percent > 95 ? "" : Row.percent(percent) + " of " + noun + " answered";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latency.read.p50    | median read latency
            latency.write.p99   | p99 write latency
            latency.read.p95@b  | p95 read latency (b only)
            latency.read.mean   | mean read latency, mean of 3 runs
            stale-share         | share of stale reads
            stale-reads         | stale reads, sum of 3 runs
            staleness.max       | max staleness
            unavailable-for     | longest outage, mean of 3 runs
            """)
    void aLineHasTheColumnOfTheTable(String about, String axis) throws Exception {
        Summary summary = sweep(QUORUMS, about, READ_QUORUMS);
        Figure chart = chart(summary, SweepCharts.CURVE);

        assertThat(dots(chart)).map(dot -> dot.at().y()).isEqualTo(column(summary, about));
        assertThat(dots(chart))
                .map(dot -> dot.at().x())
                .containsExactly(1.0, 2.0, 3.0, 1.0, 2.0, 3.0);
        assertThat(series(chart, Series.Line.class)
                        .filter(line -> !line.name().isEmpty())
                        .flatMap(line -> line.vertices().stream()))
                .containsExactlyElementsOf(
                        dots(chart).stream().map(Series.Point::at).toList());
        assertThat(((Axis.Numbers) chart.y()).label()).isEqualTo(axis);
        assertThat(chart.subtitle().contains("95 %")).isEqualTo(axis.contains("mean of"));
    }

    @Test
    void labelsNameTimeoutsAndUnansweredRequestsOfEitherKind() throws Exception {
        Summary summary = sweep(QUORUMS, "latency.read.p95", READ_QUORUMS);
        List<Outcome> rows = summary.tables().outcomes();

        assertThat(dots(chart(summary, SweepCharts.CURVE)))
                .map(Series.Point::note)
                .containsExactly(
                        "",
                        "",
                        "base: > 200 ms, " + answered(summary, rows.get(2), Row::reads, "reads"),
                        "all-writes: " + answered(summary, rows.get(3), Row::writes, "writes"),
                        "",
                        "all-writes: > 200 ms, "
                                + answered(summary, rows.get(5), Row::reads, "reads"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"latency.read.p50", "latency.read.p95", "latency.read.mean"})
    void aRowPrintsItsNumberAndWhatThatHides(String about) throws Exception {
        Summary summary = sweep(
                QUORUMS.replace(
                        "variants: {",
                        "variants: { all-reads: { cluster.settings.read-quorum: 3 },"),
                about,
                "");
        Figure chart = chart(summary, SweepCharts.CURVE);

        List<String> expected = new ArrayList<>();
        for (Outcome outcome : summary.tables().outcomes()) {
            double stale = outcome.number(Measures.STALE_SHARE).value();
            expected.add(String.join(
                    ", ",
                    Stream.of(
                                    outcome.number(SubjectNames.parse(about)).text(),
                                    answered(summary, outcome, Row::reads, "reads"),
                                    answered(summary, outcome, Row::writes, "writes"),
                                    stale > 0 ? Row.percent(stale) + " stale" : "")
                            .filter(part -> !part.isEmpty())
                            .toList()));
        }
        assertThat(String.join(";", expected))
                .contains("stale", "reads answered", "writes answered");
        assertThat(sideLabels(chart)).isEqualTo(expected);
        assertThat(dots(chart)).map(dot -> dot.at().x()).isEqualTo(column(summary, about));
    }

    @Test
    void theCurvesOfClientsAndTheTradeOffHaveTheSameNumbers() throws Exception {
        Summary summary = sweep(
                QUORUMS,
                "latency.read.p95",
                READ_QUORUMS + ", also: [throughput, latency.write.p50@a, latency.write.p50@b]");
        Figure tradeOff = chart(summary, "latency-throughput");

        assertThat(dots(tradeOff))
                .map(dot -> dot.at().x())
                .isEqualTo(column(summary, "throughput"));
        assertThat(dots(tradeOff))
                .map(dot -> dot.at().y())
                .isEqualTo(column(summary, "latency.read.p95"));
        assertThat(((Axis.Numbers) tradeOff.x()).label()).isEqualTo("throughput, mean of 3 runs");
        assertThat(dots(chart(summary, "curve-latency.write.p50")))
                .map(dot -> dot.at().y())
                .isEqualTo(Stream.of("a", "b")
                        .flatMap(client -> column(summary, "latency.write.p50@" + client).stream())
                        .toList());
    }

    @Test
    void aChanceIsTheShareOfRunsThatTheTableCounts() throws Exception {
        Summary summary = sweep(QUORUMS, "linearizable", READ_QUORUMS);

        assertThat(dots(chart(summary, SweepCharts.CURVE)))
                .map(dot -> dot.at().y())
                .anyMatch(percent -> percent > 0)
                .isEqualTo(summary.tables().outcomes().stream()
                        .map(outcome -> 100
                                * ((double) Objects.requireNonNull(outcome.promises()
                                                        .get(Promise.LINEARIZABLE))
                                                .violated()
                                        / outcome.runs()))
                        .toList());
    }

    /** Most runs have no pause, so the mean of their p99 is below that of the slow link. */
    @Test
    void rarePausesLoseAgainstASlowLink() throws Exception {
        Summary summary = Experiment.of(new Source("e.yaml", """
                duration: 4s
                cluster: { protocol: primary-backup, nodes: 1 }
                network: { latency: 1ms }
                clients: [{ name: c, workload: { register: { reads: 100% } }, rate: 50/s, arrivals: open }]
                faults: [{ at: 0s, gc: { on: n1, every: { exponential: { mean: 10s } }, pause: 800ms } }]
                variants: { slow-link: { network.latency: 150ms, faults: [] } }
                about: latency.read.p99
                sweep: { seeds: 1..12 }
                """)).run("e");
        Figure chart = chart(summary, SweepCharts.CURVE);

        assertThat(summary.tallies().getFirst().mean(Measures.READ_P99)).isLessThan(300);
        assertThat(dots(chart).getFirst().at().x())
                .isGreaterThan(dots(chart).getLast().at().x());
        assertThat(sideLabels(chart))
                .isEqualTo(summary.table().rows().stream()
                        .map(Row::reads)
                        .map(Row.Requests::p99)
                        .map(Amount::text)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"latency.read.p50, refused", "latency.read.offered.p99, no result"})
    void aRefusalHasNoDot(String about, String words) throws Exception {
        Figure rows = chart(sweep(REFUSALS, about, ""), SweepCharts.CURVE);
        Figure lines = chart(
                sweep(REFUSALS, about, "vary: { clients.c.rate: [5/s, 6/s] }"), SweepCharts.CURVE);

        assertThat(dots(rows)).hasSize(1);
        assertThat(sideLabels(rows)).last().isEqualTo(words + ", 0 % of reads answered");
        assertThat(dots(lines)).hasSize(2);
        assertThat(series(lines, Series.Line.class).filter(line -> line.name().equals("all")))
                .isNotEmpty()
                .allMatch(line -> line.vertices().isEmpty());
    }

    @Test
    void aMeanOfRunsDoesNotTakeTheTimeOfRefusals() throws Exception {
        Summary summary = sweep(
                REFUSALS.replace("crash: n3", "for: 27s, crash: n3"),
                "latency.read.offered.p99",
                "");

        assertThat(dots(chart(summary, SweepCharts.CURVE)))
                .map(dot -> dot.at().x())
                .isSorted();
        assertThat(column(summary, "latency.read.offered.p99").getLast()).isInfinite();
    }

    @Test
    void aCureIsNamedWithItsVerdict() throws IOException {
        SweepRun cured = SweepRun.of(
                folder,
                QUORUMS + "about: stale-reads",
                "--seeds",
                "1..2",
                "--variant",
                "all-writes",
                "--set",
                "cluster.settings.read-quorum=3");

        assertThat(cured.out().resolve("charts/curve.svg"))
                .content()
                .contains("With cluster.settings.read-quorum=3. No violation was seen");
    }
}
