package dev.anachron.picture.label;

import dev.anachron.picture.label.Label.Reach;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Places the texts of a picture so that none overlaps another or leaves the picture. Those that may move least come first.
 * Each takes the nearest free place, off lines and bars if possible. A text without a place is left out.
 */
public final class LabelLayout {
    private static final double STEP_X = 8;
    private static final double STEP_Y = 4;

    /** The least space between two texts side by side. */
    private static final double SPACE = 4;

    /** The part of a text's size above its base line. */
    private static final double ASCENT = 0.78;

    /** A text moves at most this far to get off one line. */
    private static final double CROSSING = 30;

    private final double width;
    private final double height;
    private final List<Label> labels = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final List<Box> bars = new ArrayList<>();
    private final List<Box> taken = new ArrayList<>();

    /** A label with the wording and the place that it got. */
    public record Placed(Label label, String words, Box box) {
        public double x() {
            return box.x() + label.before(box.width());
        }

        public double y() {
            return box.y() + ASCENT * box.height();
        }
    }

    private record Line(double x, double y, double endX, double endY, int weight) {
        boolean crosses(Box box) {
            if (!overlap(
                    box,
                    new Box(
                            Math.min(x, endX),
                            Math.min(y, endY),
                            Math.abs(endX - x),
                            Math.abs(endY - y)),
                    2)) {
                return false;
            }
            // The line passes if the corners lie on both of its sides.
            double middle = side(box.x() + box.width() / 2, box.y() + box.height() / 2);
            double extent = Math.abs(endY - y) * (box.width() / 2 + 2)
                    + Math.abs(endX - x) * (box.height() / 2 + 1);
            return Math.abs(middle) < extent;
        }

        private double side(double atX, double atY) {
            return (endX - x) * (atY - y) - (endY - y) * (atX - x);
        }
    }

    public LabelLayout(double width, double height) {
        this.width = width;
        this.height = height;
    }

    public void add(Label label) {
        labels.add(label);
    }

    public void keepClear(double x, double y, double endX, double endY, boolean decisive) {
        lines.add(new Line(x, y, endX, endY, decisive ? 3 : 1));
    }

    public void keepClear(Box bar) {
        bars.add(bar);
    }

    public List<Placed> placed() {
        List<Placed> placed = new ArrayList<>();
        labels.stream()
                .sorted(Comparator.comparing((Label one) -> one.reach().floats())
                        .thenComparing(one -> one.reach().x() > 0)
                        .thenComparingDouble(
                                one -> one.reach().floats() ? -one.lettering().size() : 0))
                .toList()
                .forEach(label -> place(label).ifPresent(placed::add));
        return placed;
    }

    /** Places one label at once, before those that were only added. */
    public Optional<Placed> place(Label label) {
        Reach reach = label.reach();
        int across = (int) (reach.x() / STEP_X);
        int down = (int) (reach.y() / STEP_Y);
        for (String words : label.wordings()) {
            Box best = null;
            double least = Double.MAX_VALUE;
            for (int i = -across; i <= across; i++) {
                for (int j = -down; j <= down; j++) {
                    Box box = box(label, words, i * STEP_X, j * STEP_Y);
                    double cost = distance(label, box);
                    if (cost < least && isFree(box, reach)) {
                        cost += covering(box, reach);
                        best = cost < least ? box : best;
                        least = Math.min(least, cost);
                    }
                }
            }
            if (best != null && !words.isEmpty()) {
                taken.add(best);
                return Optional.of(new Placed(label, words, best));
            }
        }
        return Optional.empty();
    }

    /** A floating text is near enough if its edge is. Any other text should keep its place. */
    private static double distance(Label label, Box box) {
        double shift = Math.abs(box.x() + label.before(box.width()) - label.x());
        double gap = Math.max(0, Math.max(box.x() - label.x(), label.x() - box.x() - box.width()));
        double lift = Math.abs(box.y() + ASCENT * box.height() - label.y());
        return label.reach().floats() ? gap + lift + shift / 20 : shift / 4;
    }

    private Box box(Label label, String words, double shiftX, double shiftY) {
        double length = label.width(words);
        double size = label.lettering().size();
        double last = Math.min(width, label.reach().right()) - length;
        double left = Math.max(
                label.reach().left(), Math.min(last, label.x() - label.before(length) + shiftX));
        return new Box(left, Math.max(0, label.y() - ASCENT * size + shiftY), length, size);
    }

    private boolean isFree(Box box, Reach reach) {
        return box.x() + box.width() <= Math.min(width, reach.right()) + 0.01
                && box.y() + box.height() <= height
                && taken.stream().noneMatch(other -> overlap(box, other, SPACE));
    }

    /** A text that only moves sideways belongs on its bar. For any other a bar is worse than a line. */
    private double covering(Box box, Reach reach) {
        int crossed = lines.stream()
                .filter(line -> line.crosses(box))
                .mapToInt(Line::weight)
                .sum();
        boolean onBar = reach.floats() && bars.stream().anyMatch(bar -> overlap(box, bar, 0));
        return CROSSING * (crossed + (onBar ? 3 : 0));
    }

    private static boolean overlap(Box one, Box other, double space) {
        return one.x() < other.x() + other.width() + space
                && other.x() < one.x() + one.width() + space
                && one.y() < other.y() + other.height()
                && other.y() < one.y() + one.height();
    }
}
