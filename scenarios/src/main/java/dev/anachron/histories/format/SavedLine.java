package dev.anachron.histories.format;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Restores lines of {@code history.txt} or of a log that a spreadsheet or terminal has changed by
 * quoted cells or colours.
 */
final class SavedLine {
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[\\d;]*m");

    /** {@code "0";":invoke";":write";"1"} and {@code 0,:invoke,:write,1}. */
    private static final Pattern ROW = Pattern.compile(
            "^(?:\"(?:-?\\d+|:[\\w-]+)\"[\t;,]|(?:-?\\d+|:[\\w-]+)[;,]) *\"?:[a-z]+\"?[\t;,].*");

    private SavedLine() {}

    /** The line as Jepsen wrote it. */
    static String asWritten(String line) {
        String plain = line.indexOf('\u001b') < 0 ? line : withoutColours(line);
        return ROW.matcher(plain).matches() ? String.join("\t", cells(plain)) : plain;
    }

    /** A sequence within quotation marks is a part of a text. */
    private static String withoutColours(String line) {
        int from = line.indexOf('"');
        int to = line.lastIndexOf('"');
        return COLOUR.matcher(line)
                .replaceAll(colour -> from < colour.start() && colour.start() < to ? "$0" : "");
    }

    private static List<String> cells(String row) {
        char separator = row.chars()
                .filter(sign -> "\t;,".indexOf(sign) >= 0)
                .mapToObj(sign -> (char) sign)
                .findFirst()
                .orElseThrow();
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < row.length(); i++) {
            char next = row.charAt(i);
            if (next == '"' && quoted && row.startsWith("\"\"", i)) {
                cell.append(next);
                i++;
            } else if (next == '"') {
                quoted = !quoted;
            } else if (next == separator && !quoted) {
                cells.add(cell.toString());
                cell.setLength(0);
            } else {
                cell.append(next);
            }
        }
        cells.add(cell.toString());
        while (cells.size() > 4 && cells.getLast().isBlank()) {
            cells.removeLast();
        }
        return cells;
    }
}
