package dev.anachron.picture.view.timeline;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TimeScale;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Draws the clients' lanes in the timeline of a whole run: thousands of bars in a few paths, with
 * labels at the operations that prove a violation.
 */
record WholeLanes(Canvas canvas, TimeScale scale, Highlights highlights) {
    static final double HEIGHT = 56;

    private static final double BAR = 10;

    void draw(SortedMap<NodeId, List<Operation>> lanes, double top) {
        double y = top;
        for (Map.Entry<NodeId, List<Operation>> lane : lanes.entrySet()) {
            drawLane(lane.getKey(), lane.getValue(), y);
            y += HEIGHT;
        }
    }

    private void drawLane(NodeId client, List<Operation> operations, double top) {
        OperationTimeline.drawName(canvas, client.name(), top + 36);
        Map<BarStyle, List<Segment>> bars = new EnumMap<>(BarStyle.class);
        for (Operation operation : operations) {
            BarStyle style = BarStyle.of(operation, highlights);
            addBar(bars.computeIfAbsent(style, _ -> new ArrayList<>()), operation, top);
        }
        bars.forEach((style, lines) ->
                canvas.add(new Mark.Lines(Styles.BARS.and(style.classes()), lines)));
        for (Operation operation : operations) {
            Position tip = new Position(scale.x(operation.invokedNanos()), top + 18);
            Pointer.draw(canvas, highlights, operation, tip);
        }
    }

    /**
     * Whether the previous bar already covers a new one. A recorded history may have many
     * operations per pixel.
     */
    private static boolean covers(Segment before, double to, double y) {
        return before.y() == y && Math.abs(to - before.endX()) < 0.5;
    }

    /**
     * Reads are in the upper half of the lane, all others in the lower. Two dots follow an unknown
     * outcome.
     */
    private void addBar(List<Segment> lines, Operation operation, double top) {
        double from = scale.x(operation.invokedNanos());
        double to = Math.max(from + 1.2, scale.x(operation.returnedNanos()));
        double y = operation.isRead() ? top + 25 : top + 25 + BAR + 3;
        if (highlights.recorded() && !lines.isEmpty() && covers(lines.getLast(), to, y)) {
            return;
        }
        lines.add(Segment.level(from, to, y));
        if (operation.outcome() == Outcome.INFO) {
            lines.add(Segment.level(to + 3, to + 5, y));
            lines.add(Segment.level(to + 8, to + 10, y));
        }
    }
}
