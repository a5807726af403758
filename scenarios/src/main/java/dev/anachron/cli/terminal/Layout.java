package dev.anachron.cli.terminal;

import java.io.PrintWriter;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Prints lines and tables, and breaks long texts between words.
 *
 * @param width the greatest number of columns
 */
public record Layout(PrintWriter out, int width) {
    /** The width does not depend on the terminal, so that the output is the same everywhere. */
    private static final int COLUMNS = 100;

    /** A text keeps this many columns, however wide the columns before it are. */
    private static final int NARROWEST = 30;

    private static final String GAP = "  ";
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

    /** Any space, except that between a time and its unit. */
    private static final Pattern BREAK = Pattern.compile("(?<!\\d) | (?!m?s\\b)");

    public static Layout wrapping(Terminal terminal) {
        return new Layout(terminal.out(), COLUMNS);
    }

    public static Layout unlimited(Terminal terminal) {
        return new Layout(terminal.out(), Integer.MAX_VALUE);
    }

    public void line(String text) {
        line("", text);
    }

    /** Prints a text after a start. Further lines of the text begin below its first word. */
    public void line(String start, String text) {
        int indent = columns(start);
        int room = Math.max(NARROWEST, width - indent);
        StringBuilder line = new StringBuilder(start);
        int used = -1;
        for (String word : BREAK.split(text, -1)) {
            if (used >= 0 && used + 1 + columns(word) > room) {
                out.println(line);
                line = new StringBuilder(" ".repeat(indent));
                used = -1;
            }
            line.append(used < 0 ? "" : " ").append(word);
            used += 1 + columns(word);
        }
        out.println(line);
    }

    /** Prints rows of equal length as a table. Only the last column is broken into lines. */
    public void table(List<List<String>> rows) {
        for (List<String> row : rows) {
            StringBuilder start = new StringBuilder();
            for (int i = 0; i < row.size() - 1; i++) {
                start.append(padded(row.get(i), widest(rows, i))).append(GAP);
            }
            line(start.toString(), row.get(row.size() - 1));
        }
    }

    public static String padded(String text, int columns) {
        return text + " ".repeat(Math.max(0, columns - columns(text)));
    }

    private static int widest(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> columns(row.get(column))).max().orElse(0);
    }

    private static int columns(String text) {
        return text.indexOf('\u001b') < 0
                ? text.length()
                : COLOUR.matcher(text).replaceAll("").length();
    }
}
