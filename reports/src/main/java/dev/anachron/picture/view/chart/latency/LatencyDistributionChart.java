package dev.anachron.picture.view.chart.latency;

import dev.anachron.check.measure.Waits;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.PercentileLines;
import dev.anachron.picture.view.chart.Unit;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;

/** A line for each kind of operation, with the percentiles of its latency. */
public final class LatencyDistributionChart extends AbstractChart implements Chart {
    private static final double LAST_PERCENTILE = 99.9;

    /** The distance between the crosses on a line, in nines. */
    private static final double CROSS_STEP = 0.1;

    public LatencyDistributionChart() {
        super(
                "latency-distribution",
                "Latency by percentile",
                "The height at 99 is the latency that 99 of 100 operations did not exceed. Operations"
                        + " without a result count as the slowest, and have crosses. A dashed line also"
                        + " counts the requests that waiting clients never sent (coordinated omission).");
    }

    @Override
    public Figure draw(Judged judged) {
        List<RequestAccount> kinds = RequestAccount.of(judged.dossier());
        List<Series> series = new ArrayList<>();
        kinds.stream().filter(RequestAccount::measured).forEach(one -> add(series, one));

        return new Figure(
                heading(
                        judged,
                        Waits::isLatency,
                        new LatencyDetails(judged, kinds).details(),
                        series.isEmpty() ? "no operation returned" : ""),
                new Axis.Numbers("percentile of operations", "", Scale.NINES, 0, LAST_PERCENTILE),
                LatencyMarks.axis(List.of(judged)),
                series,
                List.of(),
                series.isEmpty()
                        ? List.of()
                        : List.of(new Figure.Guide(50, "median"), new Figure.Guide(99, "p99")));
    }

    private static void add(List<Series> series, RequestAccount one) {
        OperationKind kind = one.kind();
        Role role = KindStyles.role(kind);
        Quantiles sent = one.sent();
        List<Series.Point> marks = List.of(
                Series.Point.emphasised(50, sent.median().millis()),
                Series.Point.emphasised(99, sent.p99().millis()));
        List<Series.Link> toLabels = marks.stream()
                .map(mark -> new Series.Link(
                        mark.at(), new Vertex(LAST_PERCENTILE, mark.at().y())))
                .toList();
        series.add(new Series.Ways("", role, Series.Pen.THIN, toLabels));
        series.add(new Series.Line(
                kind.noun(), role, true, false, PercentileLines.steps(sent, LAST_PERCENTILE)));
        if (one.omissionMatters()) {
            series.add(new Series.Line(
                    kind.plural() + " if clients had kept sending",
                    role,
                    true,
                    true,
                    PercentileLines.steps(one.due(), LAST_PERCENTILE)));
        }
        List<Series.Point> crosses = crosses(sent);
        if (!crosses.isEmpty()) {
            series.add(new Series.Points(one.fate(), role, Shape.CROSS, crosses));
        }
        series.add(new Series.Points("", role, KindStyles.shape(kind), marks));
        series.add(PercentileLines.labels(sent, kind.noun(), role, Unit.MILLIS));
    }

    /** Marks the percentiles that fall among the operations without an answer. */
    private static List<Series.Point> crosses(Quantiles sent) {
        List<Series.Point> crosses = new ArrayList<>();
        double last = Scale.NINES.position(LAST_PERCENTILE);
        for (int i = 0; (i + 0.5) * CROSS_STEP < last; i++) {
            double percentile = 100 * (1 - StrictMath.pow(10, -(i + 0.5) * CROSS_STEP));
            Sample sample = sent.at(percentile);
            if (sample.over()) {
                crosses.add(Series.Point.of(percentile, sample.millis()));
            }
        }
        return crosses;
    }
}
