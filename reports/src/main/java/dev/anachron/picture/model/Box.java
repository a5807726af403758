package dev.anachron.picture.model;

import java.util.List;

/** A rectangle; y grows downwards. */
public record Box(double x, double y, double width, double height) {
    /** The smallest box that holds these places. */
    public static Box around(List<Position> places) {
        double x = places.stream().mapToDouble(Position::x).min().orElseThrow();
        double y = places.stream().mapToDouble(Position::y).min().orElseThrow();
        double right = places.stream().mapToDouble(Position::x).max().orElseThrow();
        double bottom = places.stream().mapToDouble(Position::y).max().orElseThrow();
        return new Box(x, y, right - x, bottom - y);
    }

    public double right() {
        return x + width;
    }

    public double bottom() {
        return y + height;
    }

    public boolean overlaps(Box other) {
        return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
    }

    /** The box with a margin at its sides, and one above and below. */
    public Box grown(double sides, double ends) {
        return new Box(x - sides, y - ends, width + 2 * sides, height + 2 * ends);
    }
}
