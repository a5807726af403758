package dev.anachron.picture.view.timeline;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.history.Overlaps;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TimeScale;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.report.content.HistoryReport;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Draws the clients' lanes in an enlarged part of the timeline: a bar per operation, and an arrow
 * from a missed operation to the one that missed it.
 */
record CloseLanes(Canvas canvas, TimeScale scale, Highlights highlights) {
    private static final double HEIGHT = 76;

    private static final double BAR_HEIGHT = 18;
    private static final int LABEL_AT_MOST = 16;

    /** A client's overlapping operations are drawn below each other, in up to this many rows. */
    private static final int MAX_ROWS = 3;

    private static final double ROW_HEIGHT = 40;

    /** The position of an operation's bar. */
    private record BarPosition(double from, double to, double y) {}

    /** The height of all lanes. */
    double height(SortedMap<NodeId, List<Operation>> lanes) {
        return lanes.values().stream().mapToDouble(lane -> height(rows(lane))).sum();
    }

    private static double height(Map<Integer, Integer> rows) {
        return HEIGHT + ROW_HEIGHT * rows.values().stream().reduce(0, Math::max);
    }

    /**
     * The row of each operation within its lane, by the operation's id. Labelled operations get
     * rows first, then marked ones; the rest may get none.
     */
    private Map<Integer, Integer> rows(List<Operation> lane) {
        return Overlaps.rows(
                lane.stream()
                        .sorted(Comparator.comparing((Operation operation) -> !isInProof(operation))
                                .thenComparing(
                                        operation -> !highlights.marked().contains(operation.id())))
                        .toList(),
                MAX_ROWS);
    }

    private boolean isInProof(Operation operation) {
        Highlights.Arrow arrow = highlights.missed();
        return highlights.labels().containsKey(operation.id())
                || (arrow != null && arrow.earlier() == operation.id());
    }

    void draw(SortedMap<NodeId, List<Operation>> lanes, double top) {
        Map<Integer, BarPosition> places = places(lanes, top);
        drawArrow(places, top);
        double y = top;
        for (Map.Entry<NodeId, List<Operation>> lane : lanes.entrySet()) {
            OperationTimeline.drawName(canvas, lane.getKey().name(), y + 45);
            List<Operation> drawn = lane.getValue().stream()
                    .filter(operation -> places.containsKey(operation.id()))
                    .toList();
            drawLane(drawn, places);
            int omitted = lane.getValue().size() - drawn.size();
            if (omitted > 0) {
                canvas.text(
                        Styles.TICK,
                        Anchor.END,
                        OperationTimeline.LEFT - 10,
                        y + 45 + ROW_HEIGHT,
                        omitted + " more");
            }
            y += height(rows(lane.getValue()));
        }
    }

    private Map<Integer, BarPosition> places(SortedMap<NodeId, List<Operation>> lanes, double top) {
        Map<Integer, BarPosition> places = new TreeMap<>();
        double y = top + 40;
        for (List<Operation> operations : lanes.values()) {
            Map<Integer, Integer> rows = rows(operations);
            for (Operation operation : operations) {
                Integer row = rows.get(operation.id());
                if (row != null) {
                    double from = scale.x(operation.invokedNanos());
                    double to = Math.max(scale.x(operation.returnedNanos()), from + 2);
                    places.put(operation.id(), new BarPosition(from, to, y + row * ROW_HEIGHT));
                }
            }
            y += height(rows);
        }
        return places;
    }

    private void drawLane(List<Operation> operations, Map<Integer, BarPosition> places) {
        for (Operation operation : operations) {
            BarPosition place = Objects.requireNonNull(places.get(operation.id()));
            Style.Classes colour = BarStyle.of(operation, highlights).classes();
            double middle = (place.from() + place.to()) / 2;
            drawBar(operation, place, colour);
            Pointer.draw(
                    canvas,
                    highlights,
                    operation,
                    new Position(middle, place.y() - BAR_HEIGHT / 2 - 4));
            double below = place.y() + BAR_HEIGHT / 2 + 13;
            canvas.optionalText(
                    Styles.VALUE.and(colour), Anchor.MIDDLE, middle, below, value(operation));
        }
    }

    private void drawBar(Operation operation, BarPosition place, Style.Classes colour) {
        double y = place.y();
        canvas.add(new Mark.Titled(
                new Mark.Lines(
                        Styles.CLOSE_BARS.and(colour),
                        List.of(Segment.level(place.from(), place.to(), y))),
                title(operation),
                operation.id()));
        if (operation.outcome() == Outcome.INFO && place.to() < OperationTimeline.RIGHT) {
            double tip = place.to() + 26;
            canvas.add(new Mark.Lines(
                    Styles.TAIL,
                    List.of(
                            Segment.level(place.to(), tip, y),
                            new Segment(tip - 5, y - 4, tip, y),
                            new Segment(tip, y, tip - 5, y + 4))));
        }
    }

    /**
     * Draws the arrow from the end of the missed operation to the beginning of the other one; from
     * the edge if an end is outside.
     */
    private void drawArrow(Map<Integer, BarPosition> places, double top) {
        Highlights.Arrow arrow = highlights.missed();
        BarPosition later = arrow == null ? null : places.get(arrow.later());
        if (arrow == null || later == null) {
            return;
        }
        BarPosition earlier = places.get(arrow.earlier());
        if (earlier == null) {
            String label = highlights.labels().getOrDefault(arrow.earlier(), "");
            canvas.text(
                    Styles.CALL.and(BarStyle.MISSED.classes()),
                    scale.left() + 4,
                    top + 6,
                    "◀ before: " + label);
            return;
        }
        // The arrow connects the edges of the bars, so that the values stay legible.
        double down = later.y() > earlier.y() ? 1 : later.y() < earlier.y() ? -1 : 0;
        double startY = earlier.y() + down * BAR_HEIGHT / 2;
        double endY = later.y() - down * BAR_HEIGHT / 2;
        Segment line = new Segment(earlier.to(), startY, later.from(), endY);
        canvas.add(
                new Mark.Lines(Styles.ORDER, List.of(line)),
                "This had returned before that was invoked");
    }

    private String value(Operation operation) {
        HistoryReport.Source source = highlights.source();
        if (source != null
                && !operation.isRead()
                && !(operation.command() instanceof Command.Write)) {
            String words = source.words().apply(operation);
            return words.length() <= 2 * LABEL_AT_MOST
                            && !highlights.labels().containsKey(operation.id())
                    ? words
                    : "";
        }
        if (operation.command() instanceof Command.Write write) {
            return "=" + write.value().text();
        }
        if (operation.command() instanceof Command.Release) {
            return operation.ok() ? "released" : "?";
        }
        if (operation.value() instanceof Value.Grant grant) {
            return "token " + grant.token();
        }
        return operation.ok() ? shortened(operation.value()) : "?";
    }

    /** A set may have hundreds of items. The title has all of them. */
    private static String shortened(Value value) {
        int items = Value.items(value).size();
        return value.text().length() <= LABEL_AT_MOST
                ? value.text()
                : items > 1 ? items + " items" : "";
    }

    private String title(Operation operation) {
        String end = operation.returnedNanos() == SimTime.NEVER
                ? "no result"
                : highlights.moment(operation.returnedNanos());
        String by = operation.servedBy() == null ? "" : ", answered by " + operation.servedBy();
        return highlights.text(operation) + by + "\n" + highlights.moment(operation.invokedNanos())
                + " to " + end;
    }
}
