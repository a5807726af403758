package dev.anachron.picture.view.messages;

import static dev.anachron.picture.view.messages.EventOrder.Kind.FLIGHT;
import static dev.anachron.picture.view.messages.EventOrder.Kind.NEEDED;
import static dev.anachron.picture.view.messages.EventOrder.Kind.WISHED;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.LaneNotes;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.trace.TraceEvent.Dropped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Computes the coordinates of a space-time diagram in one size: the y of each lane, the x of each
 * moment, and the line of each arrow. The x axis is not to scale: moments are spaced so that texts
 * and arrows have room.
 */
final class DiagramGrid {
    static final double HALF_BAR = 10;
    static final TextStyle SMALL = TextStyle.plain(13, false);
    static final TextStyle REQUEST = TextStyle.plain(14, true);
    static final TextStyle LANE = TextStyle.plain(15, true);

    private static final double MAX_STATE_WIDTH = 190;

    final LaneOrder lanes;
    final double left;
    final double width;
    final double step;

    private final DiagramPicture picture;
    private final MessageDiagram diagram;
    private final EventOrder order = new EventOrder();
    private final double top;

    /** @param area from the first lane to the last, with their names */
    DiagramGrid(DiagramPicture picture, LaneOrder lanes, Box area) {
        this.picture = picture;
        this.diagram = picture.diagram;
        this.lanes = lanes;
        this.width = area.width();
        double names = diagram.lanes().stream()
                .mapToDouble(lane -> LANE.width(lane.name()))
                .reduce(lanes.cut() == null ? 0 : SMALL.width("partition"), Math::max);
        this.left = Math.min(width / 4, 10 + names);
        this.top = area.y();
        this.step = area.height() / Math.max(1, lanes.lastRow());
        placeEvents();
    }

    double x(long nanos) {
        return order.x(nanos);
    }

    double y(NodeId lane) {
        return top + step * lanes.row(lane);
    }

    double cutY() {
        return top + step * lanes.cutRow();
    }

    /** Whether a client's lane lies above those of the nodes. */
    boolean isAbove(NodeId client) {
        return diagram.nodes().stream().allMatch(node -> y(node) > y(client));
    }

    /** The free rows that a line passes between its lanes, from its beginning. */
    List<Box> gaps(Segment line) {
        double upper = Math.min(line.y(), line.endY());
        double lower = Math.max(line.y(), line.endY());
        List<Box> gaps = new ArrayList<>();
        for (NodeId lane : lanes.rows().keySet()) {
            if (upper < y(lane) && y(lane) < lower) {
                gaps.add(new Box(0, upper + 2, width, y(lane) - HALF_BAR - upper - 4));
                upper = y(lane) + HALF_BAR;
            }
        }
        gaps.add(new Box(0, upper + 2, width, Math.max(14, lower - upper - 4)));
        return line.y() < line.endY() ? gaps : gaps.reversed();
    }

    long endNanos(Operation request) {
        return Math.min(request.returnedNanos(), diagram.time().toNanos());
    }

    private void placeEvents() {
        Interval time = picture.time;
        order.separate(time.fromNanos(), time.toNanos(), 0, NEEDED);
        for (Operation request : diagram.requests()) {
            double text = REQUEST.width(picture.words.of(request).get(1));
            order.separate(request.invokedNanos(), endNanos(request), text, WISHED);
            order.separate(request.invokedNanos(), endNanos(request), 0.6 * text, NEEDED);
        }
        diagram.arrows()
                .forEach(arrow -> order.separate(arrow.sentNanos(), arrow.endNanos(), 44, FLIGHT));
        for (LaneNotes.Note note : picture.stretches) {
            Interval wait = note.time();
            if (time.contains(wait.fromNanos())) {
                order.separate(wait.fromNanos(), wait.toNanos(), SMALL.width(note.text()), WISHED);
            }
        }
        for (NodeId lane : diagram.lanes()) {
            for (long nanos : picture.states(lane).keySet()) {
                List<Double> widths = wordings(lane, nanos).stream()
                        .map(text -> Math.min(MAX_STATE_WIDTH, SMALL.width(text) + 10))
                        .toList();
                long endNanos = untilNanos(lane, nanos);
                order.separate(nanos, endNanos, widths.isEmpty() ? 0 : widths.getFirst(), WISHED);
                order.separate(
                        nanos, endNanos, widths.stream().reduce(Math::min).orElse(0.0), NEEDED);
            }
        }
        picture.faults.stream()
                .flatMap(fault -> Stream.of(fault.atNanos(), fault.untilNanos()))
                .filter(time::contains)
                .forEach(order::add);
        // The labels need a first placement to find the freer side of their arrows.
        order.place(left, width);
        diagram.exchanges()
                .forEach(exchange -> picture.words.labels(exchange).forEach(this::leaveRoom));
        order.place(left, width);
    }

    /**
     * Asks for room for an arrow's label on the arrow's freer side, in the row next to the party
     * that receives the request or sends the reply.
     */
    private void leaveRoom(Arrow arrow, String label) {
        boolean reply = diagram.isReply(arrow);
        double askedRow = lanes.row(reply ? arrow.from() : arrow.to());
        double row =
                askedRow + Math.signum(lanes.row(reply ? arrow.to() : arrow.from()) - askedRow) / 2;
        long beforeNanos = picture.time.fromNanos();
        long afterNanos = picture.time.toNanos();
        for (Arrow other : diagram.arrows()) {
            boolean passes = (lanes.row(other.from()) < row) != (lanes.row(other.to()) < row);
            if (passes && other.sentNanos() < arrow.sentNanos()) {
                beforeNanos = Math.max(beforeNanos, other.endNanos());
            } else if (passes && other.sentNanos() > arrow.sentNanos()) {
                afterNanos = Math.min(afterNanos, other.sentNanos());
            }
        }
        boolean before =
                x(arrow.sentNanos()) - x(beforeNanos) > x(afterNanos) - x(arrow.endNanos());
        long fromNanos = before ? beforeNanos : arrow.endNanos();
        long toNanos = before ? arrow.sentNanos() : afterNanos;
        order.separate(fromNanos, toNanos, SMALL.width(label), WISHED);
    }

    /** The texts for the state of a lane that begins at this moment, the fullest first. */
    List<String> wordings(NodeId lane, long nanos) {
        NavigableMap<Long, LaneState> states = picture.states(lane);
        Map.Entry<Long, LaneState> before = states.lowerEntry(nanos);
        return Objects.requireNonNull(states.get(nanos))
                .wordings(before == null ? null : before.getValue());
    }

    /** The end of the state of a lane that begins at this moment. */
    long untilNanos(NodeId lane, long nanos) {
        return Objects.requireNonNullElse(
                picture.states(lane).higherKey(nanos), picture.time.toNanos());
    }

    Segment line(Arrow arrow) {
        double down = Math.signum(y(arrow.to()) - y(arrow.from()));
        double x = x(arrow.sentNanos());
        double fromY = y(arrow.from()) + down * (diagram.isNode(arrow.from()) ? HALF_BAR : 3);
        double toY = y(arrow.to()) - down * (diagram.isNode(arrow.to()) ? HALF_BAR : 3);
        if (arrow.fate() == Arrow.Fate.DELIVERED) {
            return new Segment(x, fromY, x(arrow.endNanos()), toY);
        }
        FaultReport cut = lanes.cut();
        boolean atCut = cut != null
                && arrow.end() instanceof Dropped lost
                && lost.disturbance().fault() == cut.number()
                && lanes.isBelowCut(arrow.from()) != lanes.isBelowCut(arrow.to());
        double minRun = 12 + 8 * Math.abs(lanes.row(arrow.to()) - lanes.row(arrow.from()));
        return new Segment(
                x,
                fromY,
                Math.max(x, Math.min(width - 6, Math.max(x + minRun, x(arrow.endNanos())))),
                atCut ? cutY() : toY - down * 8);
    }
}
