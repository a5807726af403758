package dev.anachron.page;

import dev.anachron.base.SimTime;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.Sides;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The answers to clients on each side of a partition, for scenarios about availability.
 *
 * @param sides the heading of each column
 * @param rows one for each variant
 */
public record SidesView(String when, List<String> sides, List<Row> rows) {
    /** For other scenarios. */
    public static final SidesView NONE = new SidesView("", List.of(), List.of());

    public SidesView {
        sides = List.copyOf(sides);
        rows = List.copyOf(rows);
    }

    /** A variant. */
    public record Row(String anchor, String variant, List<Cell> cells) {
        public Row {
            cells = List.copyOf(cells);
        }
    }

    /** The result for one side. */
    public record Cell(String available, String answered) {}

    static SidesView of(Report report) {
        String when = "";
        List<String> sides = List.of();
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < report.variants().size(); i++) {
            Judged judged = report.variants().get(i);
            Optional<Sides> cut = Sides.expected(judged);
            if (cut.isEmpty()) {
                continue;
            }
            List<String> names = cut.get().sides().stream().map(SidesView::name).toList();
            if (rows.isEmpty()) {
                when = SimTime.moment(cut.get().atNanos())
                        + " to "
                        + SimTime.moment(cut.get().untilNanos());
                sides = names;
            }
            if (names.equals(sides)) { // another partition would need another table
                rows.add(new Row(
                        "variant-" + (i + 1),
                        judged.variant().name(),
                        cut.get().sides().stream()
                                .map(side -> new Cell(side.percent(), side.answered()))
                                .toList()));
            }
        }
        return rows.isEmpty() ? NONE : new SidesView(when, sides, rows);
    }

    private static String name(Sides.Side side) {
        return String.join(", ", side.clients())
                + (side.nodes().isEmpty() ? ", alone" : " with " + String.join(", ", side.nodes()));
    }
}
