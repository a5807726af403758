package dev.anachron.picture.layout;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;

import java.util.List;
import java.util.function.UnaryOperator;

/** Copies marks. */
public final class Marks {
    private Marks() {}

    /** The marks outside plots, without the texts that appear under the pointer. */
    public static List<Mark.Simple> simple(List<Mark> marks) {
        return marks.stream()
                .map(mark -> mark instanceof Mark.Titled titled ? titled.mark() : mark)
                .filter(Mark.Simple.class::isInstance)
                .map(Mark.Simple.class::cast)
                .toList();
    }

    public static Mark.Simple moved(Mark.Simple mark, double right, double down) {
        return copy(mark, mark.style(), right, down);
    }

    public static Mark.Simple styled(Mark.Simple mark, Style style) {
        return copy(mark, style, 0, 0);
    }

    private static Mark.Simple copy(Mark.Simple mark, Style style, double right, double down) {
        UnaryOperator<Position> move = at -> new Position(at.x() + right, at.y() + down);
        if (mark instanceof Mark.Boxes boxes) {
            return new Mark.Boxes(
                    style,
                    boxes.boxes().stream()
                            .map(box -> new Box(
                                    box.x() + right, box.y() + down, box.width(), box.height()))
                            .toList());
        } else if (mark instanceof Mark.Lines lines) {
            return new Mark.Lines(
                    style,
                    lines.lines().stream()
                            .map(line -> new Segment(
                                    line.x() + right,
                                    line.y() + down,
                                    line.endX() + right,
                                    line.endY() + down))
                            .toList());
        } else if (mark instanceof Mark.Polyline line) {
            return new Mark.Polyline(
                    style, line.places().stream().map(move).toList(), line.closed());
        } else if (mark instanceof Mark.Dots dots) {
            return new Mark.Dots(
                    style,
                    dots.shape(),
                    dots.size(),
                    dots.places().stream().map(move).toList());
        }
        Mark.Curve curve = (Mark.Curve) mark;
        return new Mark.Curve(
                style,
                move.apply(curve.from()),
                move.apply(curve.first()),
                move.apply(curve.second()),
                move.apply(curve.to()));
    }
}
