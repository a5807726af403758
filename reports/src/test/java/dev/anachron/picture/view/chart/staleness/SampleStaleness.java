package dev.anachron.picture.view.chart.staleness;

import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.SampleRuns;
import dev.anachron.report.Report;

import java.util.Optional;

/** The staleness chart with made-up measurements. */
public final class SampleStaleness {
    private SampleStaleness() {}

    public static Figure busy() {
        return new StalenessChart().draw(SampleRuns.busy());
    }

    public static Figure busyDistribution() {
        return new StalenessDistributionChart().draw(SampleRuns.busy(), SampleRuns.busyStaleness());
    }

    public static Figure smallDistribution() {
        return new StalenessDistributionChart()
                .draw(SampleRuns.small(), SampleRuns.smallStaleness());
    }

    public static Figure small() {
        return new StalenessChart().draw(SampleRuns.oneStaleRead());
    }

    /** The comparison of variants, of which only the first has the stale read of the small run. */
    public static Optional<Figure> byVariant(Report report) {
        return new StalenessComparison()
                .draw(
                        report,
                        (judged, group) -> SampleRuns.smallStaleness().stream()
                                .filter(read -> !read.stale()
                                        || judged.equals(report.variants().get(0)))
                                .toList());
    }
}
