package dev.anachron.picture.view.chart.staleness;

import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.SampleRuns;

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
}
