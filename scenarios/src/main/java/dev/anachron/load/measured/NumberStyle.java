package dev.anachron.load.measured;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds from all cells of a CSV column whether it has decimal commas or points, and normalises its
 * numbers. A single {@code 1,200} would not show that.
 */
final class NumberStyle {
    private static final Pattern DECIMAL_COMMA =
            Pattern.compile("[-+]?\\d+,(?:\\d{1,2}|\\d{4,})\\D*");
    private static final Pattern DECIMAL_POINT = Pattern.compile("[-+]?\\d*\\.\\d+\\D*");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,3}\\D*");
    private static final Pattern DECIMAL_OR_THOUSANDS =
            Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}\\D*");
    /** Thousands that cannot be decimals: {@code 1 200}, {@code 1.200,5}, {@code 1,200.5}. */
    private static final Pattern GROUPED = Pattern.compile(
            "[1-9]\\d{0,2}(?:(?:[ ']\\d{3}){1,5}(?:[.,]\\d+)?|(?:\\.\\d{3}){1,5},\\d+|(?:,\\d{3}){1,5}\\.\\d+)\\D*");

    /** In a file without separators, {@code 1,200.5} or {@code 1 200} may be meant as two cells. */
    private final boolean oneColumn;

    private final boolean decimalCommas;
    private final boolean decimalPoints;
    private final boolean wholeNumbers;

    NumberStyle(List<String> cells, boolean oneColumn) {
        this.oneColumn = oneColumn;
        List<String> plain = cells.stream().map(this::ungrouped).toList();
        decimalCommas =
                plain.stream().anyMatch(cell -> DECIMAL_COMMA.matcher(cell).matches());
        decimalPoints = plain.stream()
                .anyMatch(cell -> DECIMAL_POINT.matcher(cell).matches()
                        && !DECIMAL_OR_THOUSANDS.matcher(cell).matches());
        wholeNumbers = plain.stream().anyMatch(cell -> WHOLE.matcher(cell).matches());
    }

    /** The cell with a decimal point, and without separators of thousands. */
    String plain(String cell) {
        return decimalCommas ? ungrouped(cell).replace(',', '.') : ungrouped(cell);
    }

    /** Whether a cell is read as a decimal, although the other cells suggest thousands. */
    boolean isAmbiguous(String cell) {
        return DECIMAL_OR_THOUSANDS.matcher(cell).matches()
                && (cell.contains(",")
                        ? decimalCommas && decimalPoints
                        : decimalCommas || (wholeNumbers && !decimalPoints));
    }

    private String ungrouped(String cell) {
        if (oneColumn) {
            return cell;
        }
        return GROUPED.matcher(cell).matches()
                ? cell.replace(cell.replaceAll("\\d", "").substring(0, 1), "")
                : cell;
    }
}
