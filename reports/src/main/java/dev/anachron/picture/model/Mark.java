package dev.anachron.picture.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An element of a drawing that is no text. */
public sealed interface Mark {
    /** The marks outside plots, without the texts that appear under the pointer. */
    static List<Simple> simple(List<Mark> marks) {
        return marks.stream()
                .map(mark -> mark instanceof Titled titled ? titled.mark() : mark)
                .filter(Simple.class::isInstance)
                .map(Simple.class::cast)
                .toList();
    }

    /** A mark with one style. */
    sealed interface Simple extends Mark {
        Style style();
    }

    /** Rectangles. */
    record Boxes(Style style, List<Box> boxes) implements Simple {}

    /** Separate straight lines. */
    record Lines(Style style, List<Segment> lines) implements Simple {}

    /** A line through places, or the area within it if it is closed. */
    record Polyline(Style style, List<Position> places, boolean closed) implements Simple {}

    /** A cubic Bézier curve. */
    record Curve(Style style, Position from, Position first, Position second, Position to)
            implements Simple {}

    /**
     * One shape, drawn at many places.
     *
     * @param size roughly the width of the shape
     */
    record Dots(Style style, Shape shape, double size, List<Position> places) implements Simple {
        public static Dots cross(Style style, double size, Position at) {
            return new Dots(style, Shape.CROSS, size, List.of(at));
        }

        public static Dots circle(Style style, double size, double x, double y) {
            return new Dots(style, Shape.CIRCLE, size, List.of(new Position(x, y)));
        }
    }

    /**
     * A mark with a text that appears under the pointer.
     *
     * @param operation the operation that it shows, so that a story can point at it; -1 for none
     */
    record Titled(Simple mark, String title, int operation) implements Mark {}

    /**
     * The area of a chart's data, with axes and grid. Its marks end at its edges.
     *
     * @param bands shaded stretches behind the marks
     * @param time the true time at its left and right edge, so that a page can mark a moment; null
     *     if x is no time
     */
    record Plot(
            Box area,
            List<Tick> xTicks,
            List<Tick> yTicks,
            List<Box> bands,
            List<Simple> marks,
            @Nullable Seconds time)
            implements Mark {
        /** The look of the ticks' labels. */
        public static final TextStyle TICK = TextStyle.plain(14, false);

        /** A labelled position on an axis. */
        public record Tick(double at, String label) {}

        /** A stretch of a run. */
        public record Seconds(double from, double to) {}
    }
}
