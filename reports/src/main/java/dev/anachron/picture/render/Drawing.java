package dev.anachron.picture.render;

import dev.anachron.picture.label.Box;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Series.Shape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A figure with the position of every element, in design units: {@value #WIDTH} of them across, y
 * downwards. Painters only scale it.
 *
 * @param plot the area for data
 * @param texts all texts except those of ticks
 * @param inks the marks, in the order of painting
 * @param keys the marks outside the plot, such as those of the legend
 * @param bands shaded stretches over the whole height of the plot
 * @param rules thin dashed vertical lines: the ends of bands, the guides
 */
record Drawing(
        double height,
        Box plot,
        List<Tick> xTicks,
        List<Tick> yTicks,
        List<Text> texts,
        List<Ink> inks,
        List<Ink> keys,
        List<Box> bands,
        List<Box> rules) {
    static final double WIDTH = 960;

    /** The size of tick labels. */
    static final double TICK_SIZE = 14;

    /** A place. */
    record At(double x, double y) {}

    /** A labelled position on an axis. */
    record Tick(double at, String label) {}

    /** The alignment of a text relative to its position. */
    enum Anchor {
        START,
        MIDDLE,
        END
    }

    /**
     * The appearance of a text.
     *
     * @param muted whether it is pale
     * @param role its colour; null for that of other texts
     */
    record Look(
            double size,
            boolean bold,
            boolean muted,
            @Nullable Role role) {
        Look(double size, boolean bold, boolean muted) {
            this(size, bold, muted, null);
        }
    }

    /** A text whose base line is at {@code at}. */
    record Text(String words, At at, Anchor anchor, Look look) {}

    /** An element painted in a colour. */
    sealed interface Ink {
        Role role();
    }

    /**
     * The same shape at many positions.
     *
     * @param size roughly its width
     */
    record Dots(Role role, Shape shape, double size, List<At> places) implements Ink {
        /** Many marks are paler, so that lines of their colour stand out. */
        double opacity() {
            return shape.open() ? 1 : places.size() > 100 ? 0.55 : 0.75;
        }
    }

    /** A line through places. */
    record Stroke(Role role, boolean dashed, List<At> places) implements Ink {
        /** Lengths of dash and gap. */
        static final int DASH = 7;

        static final int GAP = 5;
    }

    /** A thin line from a mark to its label, if they are apart. */
    record Lead(Role role, At from, At to) implements Ink {
        static final double WIDTH = 1;
    }

    /**
     * Filled rectangles.
     *
     * @param pale whether texts are on them
     */
    record Boxes(Role role, boolean pale, List<Box> boxes) implements Ink {
        /** The share of the full colour in a pale one. */
        static final double PALENESS = 0.24;

        Boxes(Role role, List<Box> boxes) {
            this(role, false, boxes);
        }
    }
}
