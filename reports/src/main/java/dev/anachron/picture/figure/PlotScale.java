package dev.anachron.picture.figure;

import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Position;

/**
 * Converts values of a figure into positions in the plot.
 *
 * @param lane the height of the lane "no answer" with the gap below it; 0 if there is none
 */
record PlotScale(Figure figure, Box plot, double lane) {
    /** The height of the marks in the lane "no answer". */
    static final double IN_LANE = 16;

    PlotScale(Figure figure, Box plot) {
        this(figure, plot, figure.inLane().isEmpty() ? 0 : IN_LANE + 9);
    }

    double x(double value) {
        return plot.x() + figure.x().fraction(value) * plot.width();
    }

    double y(double value) {
        return height(figure.y().fraction(value));
    }

    /** The place of a fraction of the y axis, which ends below the lane. */
    double height(double fraction) {
        return plot.bottom() - fraction * (plot.height() - lane);
    }

    Position at(Vertex vertex) {
        return new Position(x(vertex.x()), y(vertex.y()));
    }

    /** The stretch of the plot between two values of x. */
    Box band(double from, double to) {
        double start = clamped(x(from));
        return new Box(start, plot.y(), clamped(x(to)) - start, plot.height());
    }

    private double clamped(double x) {
        return Math.max(plot.x(), Math.min(plot.right(), x));
    }
}
