package dev.anachron.picture.view.chart.messages;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Link;
import dev.anachron.picture.figure.Series.Pen;
import dev.anachron.picture.figure.Series.Point;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The space-time diagram of messages between nodes and clients. */
public final class MessagesChart extends AbstractChart implements Chart {
    /** The share of the way after which the line of a lost message ends. */
    private static final double PART_OF_THE_WAY = 0.5;

    public MessagesChart() {
        super(
                "messages",
                "Who said what to whom",
                "A lane for each node and client, a line for each message from where and when it was"
                        + " sent to where and when it was taken up, around the moment that matters most. A"
                        + " dashed line with a cross was lost; a dashed line without one was still under"
                        + " way at the end. Where nodes count events, a number is the logical time of one.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.run().trace().of(Sent.class).findFirst().isPresent();
    }

    /** A file only, since the page has a more detailed diagram. */
    @Override
    public Section section() {
        return Section.FILE;
    }

    @Override
    public Figure draw(Judged judged) {
        Extract extract = Extract.of(judged);
        Drawn drawn = new Drawn(lanes(judged));
        judged.run().trace().events().stream()
                .takeWhile(event -> event.atNanos() <= extract.toNanos())
                .filter(event -> extract.has(event.atNanos()))
                .forEach(drawn::take);
        double from = OverTime.seconds(extract.fromNanos());
        double to = OverTime.seconds(extract.toNanos());
        return new Figure(
                heading(judged, extract, drawn),
                new Axis.Numbers(Axis.Numbers.TIME, "s", Scale.LINEAR, from, to),
                new Axis.Lanes("", drawn.lanes.stream().map(NodeId::name).toList()),
                drawn.series(extract.toNanos()),
                OverTime.bands(judged.run(), from, to),
                List.of());
    }

    private static List<NodeId> lanes(Judged judged) {
        var setup = judged.variant().setup();
        return Stream.concat(
                        setup.cluster().nodes().stream(),
                        Stream.concat(
                                setup.clients().stream()
                                        .map(client -> client.settings().id()),
                                judged.run().history().operations().stream()
                                        .map(Operation::client)))
                .distinct()
                .toList();
    }

    private Figure.Heading heading(Judged judged, Extract extract, Drawn drawn) {
        String words = drawn.sent + " messages from " + SimTime.text(extract.fromNanos()) + " to "
                + SimTime.text(extract.toNanos())
                + (drawn.crosses.isEmpty() ? ", none lost" : ", " + drawn.crosses.size() + " lost");
        return new Figure.Heading(
                title(judged),
                words,
                "A space-time diagram: " + words + ".",
                drawn.sent == 0 ? "no message was sent in this time" : "");
    }

    /** The messages that were sent in the extract, by type. */
    private static final class Drawn {
        private final List<NodeId> lanes;
        private final SortedMap<Long, Sent> underWay = new TreeMap<>();
        private final Map<String, List<Link>> arrived = new LinkedHashMap<>();
        private final List<Point> heads = new ArrayList<>();
        private final List<Link> lost = new ArrayList<>();
        private final List<Point> crosses = new ArrayList<>();
        private final List<Point> counted = new ArrayList<>();
        private int sent;

        Drawn(List<NodeId> lanes) {
            this.lanes = lanes;
        }

        void take(TraceEvent event) {
            if (event instanceof Sent message && !message.from().equals(message.to())) {
                sent++;
                underWay.put(message.id(), message);
                arrived.computeIfAbsent(message.message().type(), type -> new ArrayList<>());
            } else if (event instanceof Delivered delivered) {
                Sent begin = underWay.get(delivered.id());
                if (begin != null) {
                    Vertex end = at(delivered.atNanos(), delivered.to());
                    arrived.computeIfAbsent(begin.message().type(), type -> new ArrayList<>())
                            .add(new Link(at(begin.atNanos(), begin.from()), end));
                    heads.add(Point.of(end.x(), end.y()));
                    underWay.remove(delivered.id());
                }
            } else if (event instanceof Dropped dropped) {
                Sent begin = underWay.remove(dropped.id());
                if (begin != null) {
                    Link way = partOfTheWay(begin, dropped.atNanos());
                    lost.add(way);
                    crosses.add(Point.of(way.to().x(), way.to().y()));
                }
            } else if (event instanceof Noted noted && noted.fact() instanceof Fact.Event known) {
                Vertex at = at(noted.atNanos(), noted.node());
                counted.add(Point.of(at.x(), at.y()).noted(known.time().toString()));
            }
        }

        private Vertex at(long atNanos, NodeId party) {
            return OverTime.at(atNanos, lanes.indexOf(party));
        }

        private Link partOfTheWay(Sent begin, long untilNanos) {
            Vertex from = at(begin.atNanos(), begin.from());
            Vertex to = at(untilNanos, begin.to());
            return new Link(
                    from, new Vertex(to.x(), from.y() + (to.y() - from.y()) * PART_OF_THE_WAY));
        }

        List<Series> series(long endNanos) {
            List<Series> series = new ArrayList<>();
            for (Map.Entry<String, List<Link>> ways : arrived.entrySet()) {
                if (!ways.getValue().isEmpty()) {
                    series.add(new Series.Ways(
                            ways.getKey(),
                            Role.coloured(series.size()),
                            Pen.FULL,
                            ways.getValue()));
                }
            }
            List<Link> still = underWay.values().stream()
                    .map(begin -> partOfTheWay(begin, endNanos))
                    .toList();
            series.addAll(Series.withMarks(
                    new Series.Ways("still under way", Role.DOWN, Pen.DASHED, still),
                    new Series.Ways("", Role.MARK, Pen.DASHED, lost)));
            series.add(new Series.Points("", Role.DOWN, Shape.CIRCLE, heads));
            series.addAll(Series.withMarks(
                    new Series.Points(
                            "event and its logical time", Role.SECOND, Shape.CIRCLE, counted),
                    new Series.Points("lost", Role.MARK, Shape.CROSS, crosses)));
            return series;
        }
    }
}
