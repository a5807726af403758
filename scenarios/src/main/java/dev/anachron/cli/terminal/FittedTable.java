package dev.anachron.cli.terminal;

import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.base.ControlCharacters;
import dev.anachron.subject.Promise;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints a table within the terminal's width, and never splits a word or number. If it is too wide,
 * headings and texts take several lines, the names of groups get lines of their own, or the last
 * columns continue in a second table.
 */
public final class FittedTable {
    private static final String GAP = "  ";

    /** A text is hard to read in a narrower column. */
    private static final int MIN_TEXT_WIDTH = 18;

    /**
     * This frequent heading would make its column three times as wide as its cells, so it may be
     * hyphenated.
     */
    private static final String LONG_HEADING = Promise.LINEARIZABLE.key();

    private static final List<String> HYPHENATED = List.of("linear-", "izable");

    private final Table table;

    private final Terminal terminal;
    private final int width;

    private FittedTable(Table table, Terminal terminal) {
        this.table = table;
        this.terminal = terminal;
        this.width = Layout.wrapping(terminal).width();
    }

    /** Prints a run's tables, then the values that are equal in all their rows, and the notes. */
    public static void print(RunTable whole, Terminal terminal) {
        Layout layout = Layout.wrapping(terminal);
        whole.parts().forEach(part -> print(part, terminal));
        layout.line("");
        whole.common().lines().forEach(line -> layout.line(joined(line, terminal)));
        if (!whole.notes().isEmpty()) {
            layout.line("");
            layout.line("Notes:");
            whole.notes().forEach(note -> layout.line("- ", note));
            layout.line("");
        }
    }

    /**
     * Like {@link #print(RunTable, Terminal)}, but with the common values and the notes directly
     * below the tables.
     */
    public static void printBriefly(RunTable table, Terminal terminal) {
        Layout layout = Layout.wrapping(terminal);
        table.parts().forEach(part -> print(part, terminal));
        if (table.parts().isEmpty()
                && !(table.common().lines().isEmpty() && table.notes().isEmpty())) {
            layout.line("");
        }
        table.common()
                .lines()
                .forEach(line -> layout.line(joined(line, terminal).strip()));
        if (!table.notes().isEmpty()) {
            layout.line(String.join(" ", table.notes()));
        }
    }

    /** Prints an empty line and the table. */
    public static void print(Table table, Terminal terminal) {
        FittedTable fitted = new FittedTable(table, terminal);
        fitted.print(fitted.allColumns());
    }

    /**
     * Tells the makers of tables what fits into this terminal: a table that need not be split in
     * two.
     */
    public static Room room(Terminal terminal, boolean details) {
        return Room.ofTerminal(details, table -> {
            FittedTable fitted = new FittedTable(table, terminal);
            return fitted.fits(fitted.allColumns(), fitted.width)
                    || fitted.fitsBelowNames(fitted.allColumns());
        });
    }

    /** Joins the pieces of a sentence; those that report harm are red. */
    private static String joined(List<Table.Cell> pieces, Terminal terminal) {
        return pieces.stream()
                .map(cell -> cell.harm() ? terminal.bad(cell.text()) : cell.text())
                .collect(Collectors.joining());
    }

    private List<Integer> allColumns() {
        return IntStream.range(0, table.headings().size()).boxed().toList();
    }

    /**
     * Whether the table fits if the first cell of each row gets a line of its own above the others.
     */
    private boolean fitsBelowNames(List<Integer> columns) {
        return columns.size() > 1
                && (table.kind(0) == Table.Kind.SECTION
                        || table.rows().stream().anyMatch(row -> row.getFirst().isEmpty()))
                && fits(columns.subList(1, columns.size()), width - GAP.length());
    }

    private void print(List<Integer> columns) {
        List<Integer> others = columns.subList(1, columns.size());
        int nameColumns = Math.max(1, Math.min(table.texts(), columns.size() - 1));
        if ((fits(columns, width) && table.kind(0) != Table.Kind.SECTION) || others.isEmpty()) {
            printRows(columns, "");
        } else if (fitsBelowNames(columns) || columns.size() <= nameColumns + 1) {
            printRows(others, GAP);
        } else {
            int end = columns.size() - 1;
            while (end > nameColumns + 1 && !fits(columns.subList(0, end), width)) {
                end--;
            }
            print(columns.subList(0, end));
            print(Stream.concat(
                            columns.stream().limit(nameColumns),
                            columns.stream().skip(end))
                    .toList());
        }
    }

    private boolean isWords(int column) {
        return table.kind(column) != Table.Kind.NUMBER;
    }

    private boolean fits(List<Integer> columns, int room) {
        return total(columns.stream().mapToInt(this::narrowest).toArray()) <= room;
    }

    private static int total(int[] widths) {
        return IntStream.of(widths).sum() + GAP.length() * (widths.length - 1);
    }

    private int narrowest(int column) {
        return Math.max(
                longest(lines(table.headings().get(column), 1).stream()),
                cellWidth(column, MIN_TEXT_WIDTH));
    }

    /** The width of a column's cells if its texts are broken to fit this room. */
    private int cellWidth(int column, int room) {
        return longest(table.rows().stream()
                .flatMap(row ->
                        lines(row.get(column), isWords(column) ? room : Integer.MAX_VALUE)
                                .stream()));
    }

    private static int longest(Stream<String> texts) {
        return texts.mapToInt(String::length).max().orElse(0);
    }

    private static List<String> lines(String cell, int room) {
        return Layout.wrapped(ControlCharacters.escaped(cell), room).stream()
                .flatMap(line -> line.length() > room && line.equals(LONG_HEADING)
                        ? HYPHENATED.stream()
                        : Stream.of(line))
                .toList();
    }

    /**
     * The width of each column. Headings are broken into lines before cells are, since that costs
     * only one line.
     */
    private int[] widths(List<Integer> columns, int room) {
        int[] least = columns.stream().mapToInt(this::narrowest).toArray();
        int[] cells =
                columns.stream().mapToInt(column -> cellWidth(column, room)).toArray();
        int[] widths = IntStream.range(0, cells.length)
                .map(i ->
                        Math.max(cells[i], table.headings().get(columns.get(i)).length()))
                .toArray();
        if (total(widths) > room) {
            // Once one heading takes two lines, the others may, too.
            Arrays.setAll(widths, i -> Math.max(cells[i], least[i]));
        }
        for (int excess = total(widths) - room; excess > 0; excess--) {
            IntStream.range(0, widths.length)
                    .boxed()
                    .filter(i -> widths[i] > least[i])
                    .max(Comparator.comparingInt(i -> widths[i]))
                    .ifPresent(i -> widths[i]--);
        }
        return widths;
    }

    /** @param indent not empty if the first cells are printed above their rows */
    private void printRows(List<Integer> columns, String indent) {
        int[] widths = widths(columns, width - indent.length());
        terminal.line("");
        lines(table.headings(), columns, widths, column -> false, true)
                .forEach(line -> terminal.line(indent + terminal.faint(line)));
        for (int i = 0; i < table.rows().size(); i++) {
            int index = i;
            List<String> row = table.rows().get(i);
            if (!indent.isEmpty() && !row.getFirst().isEmpty()) {
                lines(row.getFirst(), width).forEach(terminal::line);
            }
            lines(row, columns, widths, column -> table.showsHarm(index, column), false).stream()
                    .filter(line -> !line.isEmpty())
                    .forEach(line -> terminal.line(indent + line));
        }
    }

    /** @param heading whether the cells are aligned at the bottom, as headings are */
    private List<String> lines(
            List<String> row,
            List<Integer> columns,
            int[] widths,
            IntPredicate harm,
            boolean heading) {
        List<List<String>> cells = IntStream.range(0, widths.length)
                .mapToObj(i -> lines(row.get(columns.get(i)), widths[i]))
                .toList();
        List<String> lines = new ArrayList<>();
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        for (int number = 0; number < height; number++) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                int cellLine = heading ? number - height + cells.get(i).size() : number;
                String piece = 0 <= cellLine && cellLine < cells.get(i).size()
                        ? cells.get(i).get(cellLine)
                        : "";
                String padding = " ".repeat(Math.max(0, widths[i] - piece.length()));
                String styled =
                        !piece.isEmpty() && harm.test(columns.get(i)) ? terminal.bad(piece) : piece;
                line.append(isWords(columns.get(i)) ? styled + padding : padding + styled)
                        .append(GAP);
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
