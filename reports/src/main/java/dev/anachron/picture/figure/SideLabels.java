package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.TextStyle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Places and draws the labels right of a plot. Each is as near to its value as the others allow,
 * and a thin line leads to one that had to move.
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
                for (Series.Label label : some.labels()) {
                    labels.add(new Label(some.role(), label.y(), label.words()));
                }
            }
        }
        size = labels.isEmpty() ? SIZE : Math.min(SIZE, Math.max(1, room - GAP) / widest());
    }

    /** The width that the labels take beside the plot. */
    double width() {
        return labels.isEmpty() ? 0 : GAP + size * widest();
    }

    /** The greatest width of a label of size 1. */
    private double widest() {
        return TextStyle.plain(1, false).widest(labels.stream().map(Label::words));
    }

    void draw(PlotScale scale, Canvas canvas) {
        List<Label> sorted = labels.stream()
                .sorted(Comparator.comparingDouble(label -> scale.y(label.y)))
                .toList();
        Box plot = scale.plot();
        double row = Math.min(ROW, plot.height() / Math.max(1, sorted.size()));
        double[] heights = new double[sorted.size()];
        // Push labels down from the plot's top, then up from its bottom, until none overlap.
        double nextFreeY = plot.y() + row / 2;
        for (int i = 0; i < heights.length; i++) {
            heights[i] = Math.max(nextFreeY, scale.y(sorted.get(i).y));
            nextFreeY = heights[i] + row;
        }
        nextFreeY = plot.bottom() - row / 2;
        for (int i = heights.length - 1; i >= 0; i--) {
            heights[i] = Math.min(nextFreeY, heights[i]);
            nextFreeY = heights[i] - row;
        }
        for (int i = 0; i < heights.length; i++) {
            Label label = sorted.get(i);
            TextStyle look = TextStyle.of(Math.min(size, row - 1), false, label.role);
            double x = plot.right() + GAP;
            canvas.text(look, x, heights[i] + 4.5, label.words);
            double wanted = Math.max(plot.y() + row / 2, scale.y(label.y));
            if (Math.abs(wanted - heights[i]) > 2) {
                Segment lead = new Segment(plot.right(), wanted, x - 3, heights[i]);
                canvas.line(label.role, Pen.THIN, lead);
            }
        }
    }
}
