package dev.anachron.cli.terminal;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Prints lines and tables, and breaks long texts between words.
 *
 * @param width the greatest number of columns
 */
public record Layout(PrintWriter out, int width) {
    /** The width does not depend on the terminal, so that the output is the same everywhere. */
    private static final int COLUMNS = 80;

    /** A text keeps this many columns, however wide the columns before it are. */
    private static final int NARROWEST = 30;

    private static final String GAP = "  ";
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

    /**
     * Any space, except that between a number and its unit or its sign, or before a separating dot.
     */
    private static final Pattern BREAK =
            Pattern.compile("(?<![\\d>]) (?!·)|(?<=\\d) (?!m?s\\b|%|·)");

    public static Layout wrapping(Terminal terminal) {
        return new Layout(terminal.out(), COLUMNS);
    }

    public static Layout unlimited(Terminal terminal) {
        return new Layout(terminal.out(), Integer.MAX_VALUE);
    }

    public void line(String text) {
        line("", text);
    }

    /** Prints a text whose further lines keep its leading spaces. */
    public void indented(String text) {
        String words = text.stripLeading();
        line(text.substring(0, text.length() - words.length()), words);
    }

    /** Prints a text after a start. Further lines of the text begin below its first word. */
    public void line(String start, String text) {
        int indent = visibleWidth(start);
        List<String> lines = wrapped(text, Math.max(NARROWEST, width - indent));
        for (int i = 0; i < lines.size(); i++) {
            out.println((i == 0 ? start : " ".repeat(indent)) + lines.get(i));
        }
    }

    /** Whether a text needs at most this many lines. */
    public boolean fits(String text, int lines) {
        return wrapped(text, width).size() <= lines;
    }

    /** Breaks a text into lines. Only a single word can be longer than the room. */
    static List<String> wrapped(String text, int room) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        int lineWidth = -1;
        for (String word : BREAK.split(text, -1)) {
            if (lineWidth >= 0 && lineWidth + 1 + visibleWidth(word) > room) {
                lines.add(line.toString());
                line.setLength(0);
                lineWidth = -1;
            }
            line.append(lineWidth < 0 ? "" : " ").append(word);
            lineWidth += 1 + visibleWidth(word);
        }
        lines.add(line.toString());
        return lines;
    }

    /** Prints rows of equal length as a table. Only the last column is broken into lines. */
    public void table(List<List<String>> rows) {
        for (List<String> row : rows) {
            StringBuilder start = new StringBuilder();
            for (int i = 0; i < row.size() - 1; i++) {
                start.append(padded(row.get(i), widest(rows, i))).append(GAP);
            }
            line(start.toString(), row.getLast());
        }
    }

    public static String padded(String text, int columns) {
        return text + " ".repeat(Math.max(0, columns - visibleWidth(text)));
    }

    private static int widest(List<List<String>> rows, int column) {
        return rows.stream()
                .mapToInt(row -> visibleWidth(row.get(column)))
                .max()
                .orElse(0);
    }

    private static int visibleWidth(String text) {
        return text.indexOf('\u001b') < 0
                ? text.length()
                : COLOUR.matcher(text).replaceAll("").length();
    }
}
