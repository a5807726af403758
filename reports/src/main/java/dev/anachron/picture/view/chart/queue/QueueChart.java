package dev.anachron.picture.view.chart.queue;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.LongestQueue;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.Windows;
import dev.anachron.report.Judged;
import dev.anachron.trace.WaitingRequests;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Draws the number of waiting requests over time, with a line for each of the nodes with the
 * longest queues.
 */
public final class QueueChart extends Chart {
    /** A queue that is never longer than this is not worth a picture. */
    private static final int SHORT_QUEUE = 20;

    private static final List<Role> ROLES = List.of(Role.FIRST, Role.SECOND, Role.PLAIN);

    public QueueChart() {
        super(
                "queue",
                "Requests that wait",
                "Each step is as high as the most requests that a node had not taken up in that window of"
                        + " time. A queue that does not get shorter after the fault is over keeps the service down.");
    }

    /** The longest queue of one node in each window. */
    private static final class Queue {
        final NodeId node;
        final int[] longest;
        private int length;
        private int window;

        Queue(NodeId node, int windows) {
            this.node = node;
            this.longest = new int[windows];
        }

        void advance(int toWindow) {
            while (window < toWindow) {
                window++;
                longest[window] = length;
            }
        }

        void change(int atWindow, int newLength) {
            advance(atWindow);
            length = newLength;
            longest[window] = Math.max(longest[window], newLength);
        }

        int most() {
            return Arrays.stream(longest).max().orElse(0);
        }
    }

    /** The key under which the dossier caches the long queues. */
    private record Queues(Windows windows) implements Dossier.Question<List<Queue>> {
        @Override
        public List<Queue> answer(Dossier run) {
            return LongestQueue.of(run) > SHORT_QUEUE ? queues(run, windows) : List.of();
        }
    }

    /** The long queues, the longest first. */
    private static List<Queue> queues(Dossier run, Windows windows) {
        Map<NodeId, Queue> queues = new TreeMap<>();
        WaitingRequests.follow(
                run.trace().events(),
                (node, atNanos, length) -> queues.computeIfAbsent(
                                node, _ -> new Queue(node, windows.count()))
                        .change(windows.at(atNanos), length));
        queues.values().forEach(queue -> queue.advance(windows.count() - 1));
        return queues.values().stream()
                .filter(queue -> queue.most() > SHORT_QUEUE)
                .sorted(Comparator.comparingInt(queue -> -queue.most()))
                .toList();
    }

    @Override
    public boolean applies(Judged judged) {
        return !judged.dossier().answer(new Queues(Windows.of(judged.run()))).isEmpty();
    }

    @Override
    public Figure draw(Judged judged) {
        Windows windows = Windows.of(judged.run());
        List<Queue> queues = judged.dossier().answer(new Queues(windows));
        List<Series> series = new ArrayList<>();
        for (Queue queue : queues.subList(0, Math.min(ROLES.size(), queues.size()))) {
            List<Series.Vertex> steps = windows.steps(window -> queue.longest[window]);
            series.add(Series.Line.steps(queue.node.name(), ROLES.get(series.size()), steps));
        }
        int most = queues.isEmpty() ? 0 : queues.getFirst().most();
        return OverTime.figure(
                judged.run(),
                heading(judged, queues),
                Axis.Numbers.fromZero("requests", "", Math.max(1, 1.2 * most)),
                series);
    }

    private Figure.Heading heading(Judged judged, List<Queue> queues) {
        String words = queues.isEmpty()
                ? "no request had to wait long"
                : "at most " + queues.getFirst().most() + " at " + queues.getFirst().node
                        + ", in windows of "
                        + SimTime.span(Windows.of(judged.run()).lengthNanos());
        return summaryHeading(
                judged,
                "Requests of clients that a node had not taken up, over time",
                words,
                queues.isEmpty());
    }
}
