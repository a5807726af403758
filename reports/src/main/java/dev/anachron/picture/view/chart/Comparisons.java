package dev.anachron.picture.view.chart;

import dev.anachron.picture.view.chart.elections.ElectionTimesComparison;
import dev.anachron.picture.view.chart.latency.MedianToTailComparison;
import dev.anachron.picture.view.chart.latency.TimeSpentComparison;
import dev.anachron.picture.view.chart.operations.SameMomentComparison;
import dev.anachron.picture.view.chart.tradeoff.LatencyStalenessComparison;
import dev.anachron.picture.view.chart.visibility.VisibilityComparison;

import java.util.List;

/** The catalogue of pictures that compare variants, in the order in which a report shows them. */
public final class Comparisons {
    public static final List<Comparison> ALL = List.of(
            ElectionTimesComparison.whole(),
            ElectionTimesComparison.near(),
            new LatencyStalenessComparison(),
            new VisibilityComparison(),
            MedianToTailComparison.LATENCY,
            new TimeSpentComparison(),
            MedianToTailComparison.STALENESS,
            new SameMomentComparison());

    private Comparisons() {}
}
