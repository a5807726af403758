package dev.anachron.picture.view.timeline;

import dev.anachron.observation.FaultReport;
import dev.anachron.picture.layout.LabelRows;
import dev.anachron.picture.layout.TimeScale;

import java.util.ArrayList;
import java.util.List;

/**
 * Places the names of fault windows in rows without overlaps. If {@value #MOST_ROWS} rows are not
 * enough, a window has no name.
 */
record FaultRows(List<Placed> placed) {
    private static final int MOST_ROWS = 10;

    private static final double INSET = 6;

    /**
     * The position of a fault's window and name.
     *
     * @param label the name; empty if there is no space
     * @param labelX where the name begins
     */
    record Placed(FaultReport fault, int row, String label, double labelX) {}

    static FaultRows of(List<FaultReport> faults, TimeScale scale) {
        List<Placed> placed = new ArrayList<>();
        LabelRows rows = new LabelRows(MOST_ROWS);
        for (FaultReport fault : faults) {
            if (!scale.span().meets(fault.atNanos(), fault.untilNanos())) {
                continue;
            }
            double from = scale.x(fault.atNanos());
            String label = Styles.FAULT_LABEL.width(fault.label()) <= scale.right() - scale.left()
                    ? fault.label()
                    : fault.type().noun();
            double width = Styles.FAULT_LABEL.width(label);
            double labelX = Math.max(scale.left(), Math.min(from + INSET, scale.right() - width));
            double to = Math.max(scale.x(fault.untilNanos()), labelX + width + INSET);
            int row = rows.take(Math.min(from, labelX), to);
            boolean room = row >= 0;
            placed.add(new Placed(fault, room ? row : 0, room ? label : "", labelX));
        }
        return new FaultRows(List.copyOf(placed));
    }

    /** The number of rows that the names need. */
    int count() {
        return placed.stream().mapToInt(name -> name.row() + 1).max().orElse(0);
    }
}
