package dev.anachron.picture.diagram;

import dev.anachron.engine.Run.FaultReport;
import dev.anachron.picture.label.Lettering;
import dev.anachron.spi.Spelling;

import java.util.ArrayList;
import java.util.List;

/**
 * Places the names of fault windows in rows without overlaps. If
 * {@value #MOST_ROWS} rows are not enough, a window has no name.
 */
record FaultRows(List<Placed> placed) {
    private static final int MOST_ROWS = 10;

    private static final double INSET = 6;

    /**
     * The position of a fault's window and name.
     *
     * @param label the name; empty if there is no space
     * @param labelX its beginning
     */
    record Placed(FaultReport fault, int row, String label, double labelX) {}

    /** A part of a row that is occupied. */
    private record Taken(int row, double from, double to) {
        boolean touches(Taken other) {
            return row == other.row && from < other.to && other.from < to;
        }
    }

    static FaultRows of(List<FaultReport> faults, TimeScale scale) {
        List<Placed> placed = new ArrayList<>();
        List<Taken> taken = new ArrayList<>();
        for (FaultReport fault : faults) {
            if (!scale.span().meets(fault.atNanos(), fault.untilNanos())) {
                continue;
            }
            double from = scale.x(fault.atNanos());
            String label = Lettering.FAULT.width(fault.what()) <= scale.right() - scale.left()
                    ? fault.what()
                    : Spelling.of(fault.type());
            double width = Lettering.FAULT.width(label);
            double labelX = Math.max(scale.left(), Math.min(from + INSET, scale.right() - width));
            double to = Math.max(scale.x(fault.untilNanos()), labelX + width + INSET);
            int row = freeRow(taken, Math.min(from, labelX), to);
            boolean room = row < MOST_ROWS;
            placed.add(new Placed(fault, room ? row : 0, room ? label : "", labelX));
        }
        return new FaultRows(List.copyOf(placed));
    }

    /** The first row that is free there. The caller then occupies it. */
    private static int freeRow(List<Taken> taken, double from, double to) {
        for (int row = 0; row < MOST_ROWS; row++) {
            Taken wanted = new Taken(row, from, to);
            if (taken.stream().noneMatch(wanted::touches)) {
                taken.add(wanted);
                return row;
            }
        }
        return MOST_ROWS;
    }

    /** How many rows there are. */
    int count() {
        return placed.stream().mapToInt(p -> p.row() + 1).max().orElse(0);
    }
}
