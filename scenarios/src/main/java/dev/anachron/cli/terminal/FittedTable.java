package dev.anachron.cli.terminal;

import dev.anachron.answer.Table;
import dev.anachron.base.ControlCharacters;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints a table within a width. If it is too wide, the cells of the widest columns take several lines. */
public final class FittedTable {
    private static final String GAP = "  ";

    private final Table table;
    private final int[] widths;

    public FittedTable(Table table, int width) {
        this.table = table;
        this.widths = table.headings().stream().mapToInt(String::length).toArray();
        table.rows()
                .forEach(row -> Arrays.setAll(
                        widths,
                        i -> Math.max(widths[i], Math.min(width, row.get(i).length()))));
        while (IntStream.of(widths).sum() + GAP.length() * (widths.length - 1) > width) {
            widths[
                    IntStream.range(0, widths.length)
                            .boxed()
                            .max(Comparator.comparingInt(this::slack))
                            .orElseThrow()]--;
        }
    }

    /** Columns shrink first where that breaks no number and no word. */
    private int slack(int column) {
        int whole = table.rows().stream()
                .map(row -> row.get(column))
                .flatMap(cell ->
                        column < table.texts() ? Stream.of(cell.split(" ")) : Stream.of(cell))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        int word = Stream.of(table.headings().get(column).split(" "))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return widths[column] + (widths[column] > Math.max(whole, word) ? Short.MAX_VALUE : 0);
    }

    public void print(Terminal terminal) {
        if (widths.length > table.texts() || widths.length > 1) {
            lines(table.headings()).forEach(line -> terminal.out().println(terminal.faint(line)));
        }
        table.rows().forEach(row -> lines(row).forEach(terminal.out()::println));
    }

    private List<String> lines(List<String> row) {
        String[] rest = row.stream().map(ControlCharacters::escaped).toArray(String[]::new);
        List<String> lines = new ArrayList<>();
        while (Stream.of(rest).anyMatch(cell -> !cell.isEmpty())) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < rest.length; i++) {
                int space = rest[i].lastIndexOf(' ', widths[i]);
                int end = rest[i].length() <= widths[i]
                        ? rest[i].length()
                        : space > 0 ? space : widths[i];
                String padding = " ".repeat(widths[i] - end);
                String piece = rest[i].substring(0, end);
                line.append(i < table.texts() ? piece + padding : padding + piece)
                        .append(GAP);
                rest[i] = rest[i].substring(end).stripLeading();
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
