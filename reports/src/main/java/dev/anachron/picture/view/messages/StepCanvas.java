package dev.anachron.picture.view.messages;

import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.report.messages.Arrow;

import java.util.List;
import java.util.Optional;

/**
 * Draws a diagram only up to a moment, for one step of a gradual reveal. Later marks are hidden but
 * keep their room, so nothing moves between steps.
 */
final class StepCanvas {
    /** A request that has just begun needs this width to be seen. */
    private static final double MIN_VISIBLE_WIDTH = 8;

    final Canvas canvas = new Canvas();

    private final long untilNanos;
    private final double visibleEdgeX;

    /** @param untilNanos {@link SimTime#NEVER} for the whole diagram, with its verdicts */
    StepCanvas(DiagramGrid grid, long untilNanos) {
        this.untilNanos = untilNanos;
        this.visibleEdgeX = isWhole() ? grid.width : grid.x(untilNanos) + MIN_VISIBLE_WIDTH;
    }

    boolean isWhole() {
        return untilNanos == SimTime.NEVER;
    }

    boolean shows(long nanos) {
        return nanos <= untilNanos;
    }

    /** The canvas for texts that appear at this moment. */
    Canvas from(long nanos) {
        canvas.show(text -> shows(nanos) ? text : text.saying(""));
        return canvas;
    }

    /** Draws as much of a bar as this step shows, and keeps movable texts off all of it. */
    void bar(Paint paint, Box box, long fromNanos) {
        if (shows(fromNanos)) {
            canvas.box(paint, new Box(box.x(), box.y(), right(box) - box.x(), box.height()), "");
        }
        canvas.keepClear(box);
    }

    /** A line along a bar. */
    void along(Paint paint, Box box, double y, long fromNanos) {
        if (shows(fromNanos)) {
            canvas.line(paint, Segment.level(box.x(), right(box), y));
        }
    }

    private double right(Box box) {
        return isWhole() ? box.right() : Math.max(box.x(), Math.min(box.right(), visibleEdgeX));
    }

    /**
     * When an arrow's fate appears. A message is lost as it is sent, but the step that asks must
     * not show that.
     */
    static long fateNanos(Arrow arrow) {
        return arrow.fate() == Arrow.Fate.UNDER_WAY
                ? SimTime.NEVER
                : Math.max(arrow.endNanos(), arrow.sentNanos() + 1);
    }

    /**
     * Draws as much of an arrow as this step shows. Returns its tip if the message is still under
     * way.
     *
     * @param asksNanos the start of the request, if this is its first message; otherwise NEVER
     */
    Optional<Position> arrow(Arrow arrow, Segment line, Role colour, long asksNanos) {
        boolean arrived = arrow.fate() == Arrow.Fate.DELIVERED;
        Box end = Box.around(List.of(line.at(1)));
        canvas.keepClear(line, true);
        canvas.keepFree(Box.around(List.of(line.at(0))).grown(3, 1.5));
        canvas.keepFree(arrived ? end.grown(3, 1.5) : end.grown(6, 6));
        canvas.keepFree(Box.around(line.head()));
        // The audience must see which node the open request goes to.
        boolean isOpeningMessage = shows(asksNanos);
        if (shows(fateNanos(arrow)) || (isOpeningMessage && arrived)) {
            canvas.line(colour, arrived ? Pen.OUTLINE : Pen.DOTTED, line);
            if (arrived) {
                canvas.head(new Paint(colour, Pen.FULL), line);
            } else if (arrow.fate() == Arrow.Fate.LOST) {
                Paint paint = new Paint(colour, Pen.THICK);
                canvas.add(Mark.Dots.cross(paint, 9, line.at(1)));
            }
        } else if (isOpeningMessage || arrow.sentNanos() < untilNanos) {
            double share = isOpeningMessage
                    ? 1
                    : (visibleEdgeX - line.x()) / Math.max(1, line.endX() - line.x());
            Position tip = line.at(Math.min(isOpeningMessage ? 1 : 0.8, share));
            canvas.line(colour, Pen.OUTLINE, Segment.between(line.at(0), tip));
            return Optional.of(tip);
        }
        return Optional.empty();
    }
}
