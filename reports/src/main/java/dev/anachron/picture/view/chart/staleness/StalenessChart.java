package dev.anachron.picture.view.chart.staleness;

import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws a mark for each read over time, at the height of its staleness: the time since its value
 * had been overwritten.
 */
public final class StalenessChart extends Chart {
    public StalenessChart() {
        super(
                "staleness",
                "Staleness over time",
                "Each dot is a read, at the moment its client sent it. Its staleness is the time since"
                        + " the value that it returned had been overwritten; fresh reads lie at zero.");
    }

    @Override
    public Figure draw(Judged judged) {
        return drawAmong(judged, List.of(judged));
    }

    @Override
    public Figure drawAmong(Judged judged, List<Judged> variants) {
        ClientGroups groups = ClientGroups.coloured(variants);
        StalenessMarks marks = new StalenessMarks(judged, variants, groups);
        Figure band = marks.band(groups.names(), OverTime.LONGEST_NAME);
        List<Series> series = new ArrayList<>(band.series());
        marks.shares().forEach((group, ofGroup) -> {
            if (ofGroup.stale().count() > 1) {
                Sample median = ofGroup.stale().median();
                String words = groups.prefix(judged, group, OperationKind.READ)
                        + "median of stale reads " + median.text();
                series.add(Series.Labels.single(marks.colour(group), median.millis(), words));
            }
        });
        StaleShare share = StaleShare.of(judged, Staleness.measured(judged.dossier(), ""));
        // Without this lane, reads that got no answer would pass for a time without stale reads.
        List<Double> unanswered = share.unanswered().stream()
                .map(read -> OverTime.seconds(read.invokedNanos()))
                .toList();
        series.addAll(Series.withMarks(new Series.Rug("", Role.MARK, Series.Edge.TOP, unanswered)));
        Figure labelled = band.withSeries(series);
        return OverTime.enlarged(labelled, share.finding(), judged, variants, share.notice());
    }
}
