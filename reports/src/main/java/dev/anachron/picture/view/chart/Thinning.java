package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Series;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Thins out marks that would hide each other, so that a long run makes no larger picture. */
public final class Thinning {
    private static final int COLUMNS = 400;
    private static final int ROWS = 160;

    private static final int MAX_LARGE_DOTS = 60;
    private static final int STRETCHES = 36;

    private Thinning() {}

    /** Whether there are so few requests that all their dots can be large. */
    public static boolean areFew(List<Judged> variants) {
        return variants.stream().allMatch(judged -> judged.operations().size() <= MAX_LARGE_DOTS);
    }

    /**
     * The series cut into stretches along the axis, with another series on top in each stretch, so
     * that none hides another everywhere.
     */
    public static List<Series> interleaved(List<Series.Points> all, Axis x) {
        List<Series> pieces = new ArrayList<>();
        for (int turn = 0; turn < all.size(); turn++) {
            int topTurn = turn;
            for (int i = 0; i < all.size(); i++) {
                Series.Points whole = all.get((turn + i) % all.size());
                List<Series.Point> points = whole.points().stream()
                        .filter(point ->
                                cell(x.fraction(point.at().x()), STRETCHES) % all.size() == topTurn)
                        .toList();
                pieces.addAll(Series.withMarks(
                        new Series.Points(whole.name(), whole.role(), whole.shape(), points)));
            }
        }
        return pieces;
    }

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
