package dev.anachron.picture.view.chart.operations;

import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.stream.Stream;

/**
 * Draws a lane for each node of a recorded history, with a bar for each operation that it answered.
 */
public final class NodesChart extends Chart {
    private static final int NODES_AT_MOST = 24;

    public NodesChart() {
        super(
                "nodes",
                "Which node answered",
                "Each node has a lane, with a bar for each operation that the history records for it.");
    }

    @Override
    public boolean applies(Judged judged) {
        int nodes = nodes(judged).size();
        return nodes > 0 && nodes <= NODES_AT_MOST;
    }

    @Override
    public Figure draw(Judged judged) {
        List<String> lanes = nodes(judged);
        return OverTime.figure(
                judged.run(),
                findingHeading(
                        judged,
                        "Operations at " + Counts.grouped(lanes.size(), "node"),
                        List.of(),
                        ""),
                new Axis.Lanes("", lanes),
                OperationsChart.series(
                        judged,
                        operation -> operation.servedBy() == null
                                ? -1
                                : lanes.indexOf(operation.servedBy().name()),
                        OperationsChart.stale(judged)));
    }

    private static List<String> nodes(Judged judged) {
        return judged.operations().stream()
                .flatMap(operation -> Stream.ofNullable(operation.servedBy()))
                .map(NodeId::name)
                .distinct()
                .sorted()
                .toList();
    }
}
