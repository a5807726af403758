package dev.anachron.picture.model;

import java.util.List;

/**
 * A straight line between two points, with the geometry for arrow heads and for crossings with
 * boxes and other lines.
 */
public record Segment(double x, double y, double endX, double endY) {
    private static final double HEAD_LENGTH = 9;

    public static Segment between(Position from, Position to) {
        return new Segment(from.x(), from.y(), to.x(), to.y());
    }

    /** A horizontal line. */
    public static Segment level(double from, double to, double y) {
        return new Segment(from, y, to, y);
    }

    public Position end() {
        return new Position(endX, endY);
    }

    /** The place that lies this share of the way from the segment's beginning. */
    public Position at(double share) {
        return share == 1 ? end() : new Position(x + share * (endX - x), y + share * (endY - y));
    }

    /** The corners of an arrow's head at the segment's end. */
    public List<Position> head() {
        double length = Math.max(0.1, Math.sqrt((endX - x) * (endX - x) + (endY - y) * (endY - y)));
        double unitX = (endX - x) / length;
        double unitY = (endY - y) / length;
        return List.of(
                at(1),
                new Position(
                        endX - unitX * HEAD_LENGTH - unitY * 4,
                        endY - unitY * HEAD_LENGTH + unitX * 4),
                new Position(
                        endX - unitX * HEAD_LENGTH + unitY * 4,
                        endY - unitY * HEAD_LENGTH - unitX * 4));
    }

    /** The pieces of this segment before and after a box. */
    public List<Segment> outside(Box box) {
        if (!crosses(box)) {
            return List.of(this);
        }
        // A division by zero gives an infinite share, so a level or upright line needs no case.
        double left = (box.x() - x) / (endX - x);
        double right = (box.right() - x) / (endX - x);
        double top = (box.y() - y) / (endY - y);
        double bottom = (box.bottom() - y) / (endY - y);
        double enters = Math.max(Math.min(left, right), Math.min(top, bottom));
        double leaves = Math.min(Math.max(left, right), Math.max(top, bottom));
        return List.of(between(at(0), at(enters)), between(at(leaves), at(1)))
                .subList(enters > 0 ? 0 : 1, leaves < 1 ? 2 : 1);
    }

    /** Whether this segment passes through a box. */
    public boolean crosses(Box box) {
        Box bounds = new Box(
                Math.min(x, endX), Math.min(y, endY), Math.abs(endX - x), Math.abs(endY - y));
        // The line passes through the box if the box has corners on both of its sides.
        double extent = (bounds.height() * box.width() + bounds.width() * box.height()) / 2;
        return bounds.overlaps(box)
                && Math.abs(side(box.x() + box.width() / 2, box.y() + box.height() / 2)) < extent;
    }

    /** Whether each line has its ends on both sides of the other. */
    public boolean crosses(Segment other) {
        return separates(other) && other.separates(this);
    }

    private boolean separates(Segment other) {
        return side(other.x, other.y) * side(other.endX, other.endY) < 0;
    }

    private double side(double atX, double atY) {
        return (endX - x) * (atY - y) - (endY - y) * (atX - x);
    }
}
