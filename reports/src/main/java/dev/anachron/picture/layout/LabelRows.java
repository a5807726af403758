package dev.anachron.picture.layout;

import java.util.ArrayList;
import java.util.List;

/**
 * Gives labels above a time axis as many rows as they need. The number of rows decides where the
 * axis begins.
 */
public final class LabelRows {
    private record Taken(int row, double from, double to) {}

    private final int most;
    private final List<Taken> taken = new ArrayList<>();

    public LabelRows(int most) {
        this.most = most;
    }

    /**
     * Occupies a stretch in the first row that is free there, and returns this row; -1 if there is
     * none.
     */
    public int take(double from, double to) {
        for (int row = 0; row < most; row++) {
            if (isFree(row, from, to)) {
                taken.add(new Taken(row, from, to));
                return row;
            }
        }
        return -1;
    }

    private boolean isFree(int row, double from, double to) {
        return taken.stream()
                .noneMatch(other -> other.row == row && from < other.to && other.from < to);
    }
}
