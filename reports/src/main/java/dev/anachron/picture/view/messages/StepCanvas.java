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

/** A canvas that shows a diagram up to a moment. What comes later keeps its room, so that nothing moves between steps. */
final class StepCanvas {
    /** A request that has just begun needs this width to be seen. */
    private static final double BEGUN = 8;

    final Canvas canvas = new Canvas();

    private final long untilNanos;
    private final double edge;

    /** @param untilNanos {@link SimTime#NEVER} for the whole diagram, with its verdicts */
    StepCanvas(DiagramGrid grid, long untilNanos) {
        this.untilNanos = untilNanos;
        this.edge = isWhole() ? grid.width : grid.x(untilNanos) + BEGUN;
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

    /** Texts that can move avoid a bar. */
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
        return isWhole() ? box.right() : Math.max(box.x(), Math.min(box.right(), edge));
    }

    /** When an arrow's fate appears. A message is lost as it is sent, but the step that asks must not show that. */
    static long fateNanos(Arrow arrow) {
        return arrow.fate() == Arrow.Fate.UNDER_WAY
                ? SimTime.NEVER
                : Math.max(arrow.endNanos(), arrow.sentNanos() + 1);
    }

    /**
     * Returns the tip of a message that is still under way in this step.
     *
     * @param asksNanos when the request began that this message carries first; NEVER for other messages
     */
    Optional<Position> arrow(Arrow arrow, Segment line, Role colour, long asksNanos) {
        boolean arrived = arrow.fate() == Arrow.Fate.DELIVERED;
        Box end = Box.around(List.of(line.at(1)));
        canvas.keepClear(line, true);
        canvas.keepFree(Box.around(List.of(line.at(0))).grown(3, 1.5));
        canvas.keepFree(arrived ? end.grown(3, 1.5) : end.grown(6, 6));
        canvas.keepFree(Box.around(line.head()));
        // The class must see whom the open request asks.
        boolean asks = shows(asksNanos);
        if (shows(fateNanos(arrow)) || (asks && arrived)) {
            canvas.line(colour, arrived ? Pen.OUTLINE : Pen.DOTTED, line);
            if (arrived) {
                canvas.head(new Paint(colour, Pen.FULL), line);
            } else if (arrow.fate() == Arrow.Fate.LOST) {
                Paint paint = new Paint(colour, Pen.THICK);
                canvas.add(Mark.Dots.cross(paint, 9, line.at(1)));
            }
        } else if (asks || arrow.sentNanos() < untilNanos) {
            double share = asks ? 1 : (edge - line.x()) / Math.max(1, line.endX() - line.x());
            Position tip = line.at(Math.min(asks ? 1 : 0.8, share));
            canvas.line(colour, Pen.OUTLINE, Segment.between(line.at(0), tip));
            return Optional.of(tip);
        }
        return Optional.empty();
    }
}
