package dev.anachron.bench;

import dev.anachron.cli.bench.Timing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds out what has become slower than the figures on the page. It compares the ratios in
 * brackets, which say how many times as long a peer takes: nanoseconds drift with the machine far
 * more than ratios.
 *
 * <p>A single ratio also falls if its peer happens to be fast. If ours is slower, all ratios of a
 * row fall.
 */
final class Slower {
    /**
     * The median of a table's ratios differs by less than a tenth between two measurements of one
     * program.
     */
    private static final double TABLE_DRIFT = 0.10;

    /** On shared cores a single row differs by up to a third. */
    private static final double ROW_DRIFT = 1.0 / 3;

    private static final Pattern RATIO = Pattern.compile("\\(([\\d,.]+)\\)");

    /** Tables and rows that have fallen by more than chance explains. */
    private final List<String> clear = new ArrayList<>();

    /** Other ratios that have fallen by more than a table may. */
    private final List<String> doubtful = new ArrayList<>();

    private record Cell(String row, String column) {}

    private record Change(Cell cell, double before, double now) {
        double factor() {
            return now / before;
        }

        String text(String table) {
            return String.format(
                    Locale.ROOT,
                    "%s: %s; \"%s\" fell from %.3g to %.3g",
                    table,
                    cell.row(),
                    cell.column(),
                    before,
                    now);
        }
    }

    /**
     * Compares two measurements of a table.
     *
     * @param before the table in Markdown
     * @param now the same table with new figures; rows that only one of them has are left out
     * @param names the number of columns at the left that name a row
     */
    void compare(String table, String before, String now, int names) {
        Map<Cell, Double> old = ratios(before, names);
        List<Change> changes = new ArrayList<>();
        ratios(now, names).forEach((cell, ratio) -> {
            Double once = old.get(cell);
            if (once != null && once > 0) {
                changes.add(new Change(cell, once, ratio));
            }
        });
        if (changes.isEmpty()) {
            return;
        }
        double median =
                Timing.median(changes.stream().mapToDouble(Change::factor).toArray());
        if (median < 1 - TABLE_DRIFT) {
            clear.add(String.format(
                    Locale.ROOT,
                    "%s: its ratios fell by %.0f %% in the median",
                    table,
                    100 * (1 - median)));
        }
        for (Change change : changes) {
            boolean wholeRow = changes.stream()
                    .filter(other -> other.cell().row().equals(change.cell().row()))
                    .allMatch(other -> other.factor() < 1 - ROW_DRIFT);
            if (change.factor() < 1 - TABLE_DRIFT) {
                (wholeRow ? clear : doubtful).add(change.text(table));
            }
        }
    }

    /** Whether anything has fallen by more than chance explains. */
    boolean isFound() {
        return !clear.isEmpty();
    }

    String text() {
        String verdict = isFound()
                ? list("Slower than the figures that were on the page:", clear)
                : "No table or row is clearly slower than the figures that were on the page.\n";
        return doubtful.isEmpty()
                ? verdict
                : verdict + list("These single ratios fell, perhaps by chance:", doubtful);
    }

    private static String list(String head, List<String> lines) {
        return lines.stream().collect(Collectors.joining("\n  ", head + "\n  ", "\n"));
    }

    private static Map<Cell, Double> ratios(String table, int names) {
        Map<Cell, Double> ratios = new LinkedHashMap<>();
        List<String> head = List.of();
        for (String line : table.lines().toList()) {
            if (!line.startsWith("|")) {
                head = List.of(); // another table may follow
                continue;
            }
            List<String> cells = cells(line);
            if (head.isEmpty()) {
                head = cells;
            }
            for (int i = names; i < cells.size(); i++) {
                Matcher ratio = RATIO.matcher(cells.get(i));
                if (ratio.find()) {
                    ratios.put(
                            new Cell(row(head, cells, names), head.get(i)),
                            Double.parseDouble(ratio.group(1).replace(",", "")));
                }
            }
        }
        return ratios;
    }

    /** The name of a row, such as {@code nodes 5, clients 10}. */
    private static String row(List<String> head, List<String> cells, int names) {
        return IntStream.range(0, names)
                .mapToObj(i -> (head.get(i) + " " + cells.get(i)).strip())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static List<String> cells(String line) {
        String inner = line.substring(1, line.lastIndexOf('|'));
        return List.of(inner.split("\\|", -1)).stream().map(String::strip).toList();
    }
}
