package dev.anachron.picture.render;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Shape;

import java.util.List;

/**
 * A mark as the data of one SVG path, which is small and fast even with thousands of dots or bars.
 */
final class SvgPath {
    private final StringBuilder data = new StringBuilder();

    private SvgPath() {}

    static String of(Mark.Simple mark) {
        SvgPath path = new SvgPath();
        switch (mark) {
            case Mark.Lines lines -> {
                return of(lines.lines());
            }
            case Mark.Boxes boxes -> boxes.boxes().forEach(box -> path.rectangle("M", box));
            case Mark.Polyline line -> {
                line.places()
                        .forEach(at ->
                                path.add(path.data.length() == 0 ? "M" : "L", at.x(), at.y()));
                path.add(line.closed() ? "z" : "");
            }
            case Mark.Curve curve ->
                path.add("M", curve.from().x(), curve.from().y())
                        .add(
                                "C",
                                curve.first().x(),
                                curve.first().y(),
                                curve.second().x(),
                                curve.second().y(),
                                curve.to().x(),
                                curve.to().y());
            case Mark.Dots dots -> {
                String outline = outline(dots.shape(), dots.size()).data.toString();
                dots.places().forEach(at -> path.add("M", at.x(), at.y()).add(outline));
            }
        }
        return path.data.toString();
    }

    static String of(List<Segment> lines) {
        SvgPath path = new SvgPath();
        for (Segment line : lines) {
            path.add("M", line.x(), line.y());
            if (line.y() == line.endY()) {
                path.add("h", line.endX() - line.x());
            } else {
                path.add("L", line.endX(), line.endY());
            }
        }
        return path.data.toString();
    }

    /**
     * A tiny stroke at each place, which round ends turn into a dot. It has a length, since some
     * programs draw nothing otherwise.
     */
    static String points(List<Position> places) {
        SvgPath path = new SvgPath();
        places.forEach(at -> path.add("M", at.x(), at.y()).add("h.1"));
        return path.data.toString();
    }

    /** The outline of a dot from its middle, as {@link MarkPainter} has it for PNG. */
    private static SvgPath outline(Shape shape, double size) {
        double half = size / 2;
        SvgPath path = new SvgPath();
        return switch (shape) {
            case CIRCLE ->
                path.add("m", -half, 0)
                        .add("a", half, half, 0, 1, 0, size, 0)
                        .add("a", half, half, 0, 1, 0, -size, 0)
                        .add("z");
            case SQUARE -> path.rectangle("m", new Box(-half, -half, size, size));
            case TRIANGLE ->
                path.add("m", 0, -half).add("l", half, size).add("h", -size).add("z");
            case DIAMOND, HOLLOW_DIAMOND ->
                path.add("m", 0, -half)
                        .add("l", half, half, -half, half, -half, -half)
                        .add("z");
            case CROSS ->
                path.add("m", -half, -half)
                        .add("l", size, size)
                        .add("m", -size, 0)
                        .add("l", size, -size);
        };
    }

    private SvgPath rectangle(String move, Box box) {
        add(move, box.x(), box.y());
        return add("h", box.width())
                .add("v", box.height())
                .add("h", -box.width())
                .add("z");
    }

    private SvgPath add(String command, double... numbers) {
        data.append(command);
        for (int i = 0; i < numbers.length; i++) {
            append(i == 0 ? data : data.append(' '), numbers[i]);
        }
        return this;
    }

    /**
     * A number with at most one decimal. More would be invisible, and each byte counts thousands of
     * times.
     */
    static String number(double value) {
        return append(new StringBuilder(), value).toString();
    }

    private static StringBuilder append(StringBuilder text, double value) {
        long tenths = Math.round(value * 10);
        long digit = Math.abs(tenths) % 10;
        text.append(tenths < 0 ? "-" : "").append(Math.abs(tenths) / 10);
        return digit == 0 ? text : text.append('.').append(digit);
    }
}
