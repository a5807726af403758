package dev.anachron.picture.view.chart.staleness;

import dev.anachron.base.SimTime;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.PercentileLines;
import dev.anachron.picture.view.chart.Thinning;
import dev.anachron.picture.view.chart.Unit;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;

/** A mark for each read, at the height of the time since its value had been overwritten. */
public final class StalenessChart extends AbstractChart implements Chart {
    public StalenessChart() {
        super(
                "staleness",
                "Staleness over time",
                "Each mark is a read, at the moment its client sent it. Its staleness is the time since"
                        + " the value that it returned had been overwritten; fresh reads lie at zero. The"
                        + " lines are the median and the 99th percentile (p99) of the stale reads.");
    }

    @Override
    public Figure draw(Judged judged) {
        return draw(judged, Staleness.of(judged.dossier()));
    }

    /** Draws measured reads. */
    Figure draw(Judged judged, List<ReadStaleness> reads) {
        StaleShare share = StaleShare.of(judged, reads);
        long mostNanos = share.anyStale() ? share.stale().max().nanos() : 0;
        Unit unit = Unit.suiting(mostNanos);
        // Without stale reads, the axis still has some height.
        double top = 1.3 * unit.of(mostNanos == 0 ? SimTime.millis(8) : mostNanos);
        Axis.Numbers x = OverTime.axis(judged.run());
        Axis.Numbers scale =
                new Axis.Numbers(StaleShare.AXIS, unit.text(), Scale.LINEAR, -0.06 * top, top);
        // Beside the numbers of an empty scale, reads without an answer would look stale.
        Axis y = share.anyStale() || share.unanswered().isEmpty()
                ? scale
                : new Axis.Ticked(scale, List.of(0.0));
        List<Series> series = new ArrayList<>(marks(reads, share, unit, x, y));
        if (!share.unanswered().isEmpty()) {
            List<Double> at = share.unanswered().stream()
                    .map(read -> OverTime.seconds(read.invokedNanos()))
                    .toList();
            series.add(new Series.Rug(share.fate(), Role.READ, Series.Edge.TOP, at));
        }
        if (share.stale().count() > 1) {
            series.addAll(
                    PercentileLines.across(x, share.stale(), "stale reads:", Role.VIOLATION, unit));
        }
        return OverTime.figure(
                judged.run(),
                findingHeading(
                        judged,
                        share.finding() + Staleness.inWholeRun(judged.dossier()),
                        share.details(),
                        share.notice()),
                y,
                series);
    }

    private static List<Series> marks(
            List<ReadStaleness> reads, StaleShare share, Unit unit, Axis x, Axis y) {
        List<Series.Point> fresh = new ArrayList<>();
        List<Series.Point> stale = new ArrayList<>();
        for (ReadStaleness read : reads) {
            Vertex at = OverTime.at(read.read().invokedNanos(), unit.of(read.staleNanos()));
            (read.stale() ? stale : fresh)
                    .add(new Series.Point(
                            at, read.stale() && share.stale().count() <= Thinning.FEW, ""));
        }
        return Series.withMarks(
                new Series.Points(
                        "fresh read", Role.FRESH, Shape.CIRCLE, Thinning.visible(fresh, x, y)),
                new Series.Points(
                        "stale read",
                        Role.VIOLATION,
                        Shape.DIAMOND,
                        Thinning.visible(stale, x, y)));
    }
}
