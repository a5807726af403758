package dev.anachron.picture.view.chart.cluster;

import dev.anachron.base.NodeId;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.Decisive;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws nodes, clients and links at the one or two decisive moments of a run, side by side, for
 * slides.
 */
public final class ClusterChart extends Chart {
    /** More nodes would overlap. */
    private static final int NODES_AT_MOST = 12;

    /** Two pictures side by side have space for this number of nodes. */
    private static final int MAX_NODES_SIDE_BY_SIDE = 5;

    private static final double WIDTH = 880;
    private static final double HEIGHT = 370;
    private static final double GAP = 16;

    public ClusterChart() {
        super(
                Section.FILE,
                "cluster",
                "The cluster when it mattered",
                "Nodes and clients before it went wrong and when it had. A strong frame: the node"
                        + " believes that it leads. A dashed line with a cross carries nothing. A diamond"
                        + " is a message on its way.");
    }

    @Override
    public boolean applies(Judged judged) {
        return !judged.run().states().isEmpty()
                && judged.setup().cluster().nodes().size() <= NODES_AT_MOST;
    }

    @Override
    public Figure draw(Judged judged) {
        List<Decisive> moments = Decisive.of(judged);
        Painted painted = new Painted(judged, width(moments), HEIGHT);
        boolean many = judged.setup().cluster().nodes().size() > MAX_NODES_SIDE_BY_SIDE;
        if (moments.size() > 1 && (many || painted.crowded())) {
            moments = moments.subList(moments.size() - 1, moments.size());
            painted = new Painted(judged, width(moments), HEIGHT);
        }
        List<Long> times = moments.stream().map(Decisive::atNanos).toList();
        List<StatesAtMoment> all = Decisive.states(judged);
        List<StatesAtMoment> stills = all.subList(all.size() - moments.size(), all.size());
        List<List<UnderWay>> messages = UnderWay.at(times, judged.run());
        double width = width(moments);
        List<Figure.Band> bands = new ArrayList<>();
        for (int i = 0; i < moments.size(); i++) {
            double left = i * (width + GAP);
            painted.add(left + width / 2, stills.get(i), messages.get(i));
            bands.add(new Figure.Band(left, left + width, moments.get(i).text()));
        }
        return new Figure(
                heading(judged, moments, stills),
                new Axis.Bare(0, WIDTH),
                new Axis.Bare(-HEIGHT / 2, HEIGHT / 2),
                painted.series(),
                bands,
                List.of());
    }

    private static double width(List<Decisive> moments) {
        return (WIDTH - GAP * (moments.size() - 1)) / moments.size();
    }

    private Figure.Heading heading(
            Judged judged, List<Decisive> moments, List<StatesAtMoment> stills) {
        List<NodeId> nodes = judged.setup().cluster().nodes();
        StatesAtMoment last = stills.getLast();
        List<String> leaders =
                nodes.stream().filter(last::leads).map(NodeId::name).toList();
        String rivalLeaders = leaders.size() < 2
                ? ""
                : String.join(" and ", leaders) + " each believed that it led";
        String nodeTexts = nodes.stream()
                .map(node -> node + " " + Painted.words(last, node))
                .collect(Collectors.joining("; "));
        return TitleWords.summary(
                title(judged),
                List.of(Decisive.broken(judged), rivalLeaders),
                "The cluster at " + moments.getLast().text() + ". " + nodeTexts + ".",
                "");
    }
}
