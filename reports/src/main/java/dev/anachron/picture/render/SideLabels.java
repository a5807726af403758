package dev.anachron.picture.render;

import dev.anachron.picture.label.Box;
import dev.anachron.picture.model.Figure;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Series;
import dev.anachron.picture.render.Drawing.Anchor;
import dev.anachron.picture.render.Drawing.At;
import dev.anachron.picture.render.Drawing.Look;
import dev.anachron.picture.render.Drawing.Text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The labels to the right of the plot. Each is as near to its height as the others allow, and a
 * thin line leads to one that had to move.
 */
final class SideLabels {
    private static final double SIZE = 13;
    private static final double ROW = 15;
    private static final double GAP = 14;

    private record Label(Role role, double y, String words) {}

    private final List<Label> labels = new ArrayList<>();

    private final double size;

    /** The labels of a figure, in a smaller size if they would need more than this room. */
    SideLabels(Figure figure, double room) {
        for (Series series : figure.series()) {
            if (series instanceof Series.Labels some) {
                some.labels()
                        .forEach(one -> labels.add(new Label(some.role(), one.y(), one.words())));
            }
        }
        size = labels.isEmpty() ? SIZE : Math.min(SIZE, Math.max(1, room - GAP) / widest());
    }

    /** The room that they take. */
    double width() {
        return labels.isEmpty() ? 0 : GAP + size * widest();
    }

    /** The greatest width of a label of size 1. */
    private double widest() {
        return labels.stream()
                .mapToDouble(label -> TextWidth.of(label.words, 1))
                .max()
                .orElse(0);
    }

    void place(Place place, List<Text> texts, List<Drawing.Ink> leads) {
        List<Label> sorted = labels.stream()
                .sorted(Comparator.comparingDouble(label -> place.y(label.y)))
                .toList();
        Box plot = place.plot();
        double row = Math.min(ROW, plot.height() / Math.max(1, sorted.size()));
        double[] heights = new double[sorted.size()];
        double free = plot.y();
        for (int i = 0; i < heights.length; i++) {
            heights[i] = Math.max(free, place.y(sorted.get(i).y));
            free = heights[i] + row;
        }
        free = plot.bottom() - row / 2;
        for (int i = heights.length - 1; i >= 0; i--) {
            heights[i] = Math.min(free, heights[i]);
            free = heights[i] - row;
        }
        for (int i = 0; i < heights.length; i++) {
            Label label = sorted.get(i);
            Look look = new Look(Math.min(size, row - 1), false, false, label.role);
            At at = new At(plot.right() + GAP, heights[i] + 4.5);
            texts.add(new Text(label.words, at, Anchor.START, look));
            At wanted = new At(plot.right(), place.y(label.y));
            if (Math.abs(wanted.y() - heights[i]) > 2) {
                leads.add(new Drawing.Lead(label.role, wanted, new At(at.x() - 3, heights[i])));
            }
        }
    }
}
