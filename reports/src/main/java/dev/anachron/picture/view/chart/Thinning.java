package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Series;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Thins out marks that would hide each other, so that a long run makes no larger picture. */
public final class Thinning {
    /** Up to this many important marks are drawn larger than others. */
    public static final int FEW = 60;

    private static final int COLUMNS = 400;
    private static final int ROWS = 160;

    private Thinning() {}

    /** The first mark in each cell of a fine grid, and all marks with a note. */
    public static List<Series.Point> visible(List<Series.Point> points, Axis x, Axis y) {
        BitSet taken = new BitSet();
        List<Series.Point> visible = new ArrayList<>();
        for (Series.Point point : points) {
            int cell = cell(x.fraction(point.at().x()), COLUMNS) * ROWS
                    + cell(y.fraction(point.at().y()), ROWS);
            if (!taken.get(cell) || !point.note().isEmpty()) {
                taken.set(cell);
                visible.add(point);
            }
        }
        return visible;
    }

    private static int cell(double fraction, int cells) {
        return Math.max(0, Math.min(cells - 1, (int) (fraction * cells)));
    }
}
