package dev.anachron.picture.view.chart;

import dev.anachron.check.staleness.Staleness;
import dev.anachron.picture.view.chart.availability.AvailabilityChart;
import dev.anachron.picture.view.chart.clock.ClockErrorChart;
import dev.anachron.picture.view.chart.clock.LeasesChart;
import dev.anachron.picture.view.chart.cluster.ClusterChart;
import dev.anachron.picture.view.chart.elections.ElectionsChart;
import dev.anachron.picture.view.chart.latency.LatencyChart;
import dev.anachron.picture.view.chart.latency.LatencyDistributionChart;
import dev.anachron.picture.view.chart.leaders.LeadersChart;
import dev.anachron.picture.view.chart.map.ConsistencyMapChart;
import dev.anachron.picture.view.chart.odds.OddsChart;
import dev.anachron.picture.view.chart.operations.NodesChart;
import dev.anachron.picture.view.chart.operations.OperationsChart;
import dev.anachron.picture.view.chart.queue.QueueChart;
import dev.anachron.picture.view.chart.staleness.StalenessChart;
import dev.anachron.picture.view.chart.staleness.StalenessDistributionChart;
import dev.anachron.picture.view.chart.state.StateChart;
import dev.anachron.picture.view.chart.throughput.ThroughputChart;
import dev.anachron.report.Judged;
import dev.anachron.report.content.HistoryReport;

import java.util.ArrayList;
import java.util.List;

/** The catalogue of charts, in the order in which a report shows them. */
public final class Charts {
    public static final List<Chart> ALL = List.of(
            new ConsistencyMapChart(),
            new OddsChart(),
            new LeadersChart(),
            new ElectionsChart(),
            new StalenessChart(),
            new StalenessDistributionChart(),
            new LatencyChart(),
            new LatencyDistributionChart(),
            new ThroughputChart(),
            new AvailabilityChart(),
            new QueueChart(),
            new ClockErrorChart(),
            new LeasesChart(),
            new OperationsChart(),
            new ClusterChart(),
            new StateChart());

    static final List<Chart> OF_TIMED_HISTORIES = List.of(
            new LatencyChart(),
            new LatencyDistributionChart(),
            new ThroughputChart(),
            new NodesChart(),
            new OperationsChart());

    /**
     * The charts with data for this variant. A run that kept only an excerpt gets no charts over
     * time, which would mislead.
     */
    public static List<Chart> of(Judged judged) {
        return ALL.stream()
                .filter(chart -> chart instanceof ConsistencyMapChart
                        || !judged.dossier().isExcerpt())
                .filter(chart -> chart.applies(judged))
                .toList();
    }

    /** The charts that a recorded history has the data for. */
    public static List<Chart> of(HistoryReport report) {
        Judged judged = report.judged();
        List<Chart> charts = new ArrayList<>(List.of(new ConsistencyMapChart()));
        if (report.source().timed()) {
            if (Staleness.isKnown(judged.dossier())) {
                charts.addAll(List.of(new StalenessChart(), new StalenessDistributionChart()));
            }
            charts.addAll(OF_TIMED_HISTORIES);
        }
        return charts.stream().filter(chart -> chart.applies(judged)).toList();
    }

    private Charts() {}
}
