package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Row;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.comparison.LabelColumn.Clients;
import dev.anachron.picture.view.comparison.LabelColumn.VariedValue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lays out and draws the labels left of a dot plot's panels, in {@link LabelColumn}s. */
final class RowLabels {
    private static final double GAP = 10;

    /** A column with its left edge, and its width without the gap after it. */
    private record Placed(LabelColumn column, double left, double width) {}

    private final Notes notes;
    private final TextStyle style;
    private final List<Placed> columns;
    private final double width;
    private final boolean squeezed;

    /** Lays out the labels of a table. If they are wider than {@code room}, the longest wrap. */
    RowLabels(ComparisonTable table, Notes notes, TextStyle style, double room) {
        this.notes = notes;
        this.style = style;
        List<LabelColumn> needed = LabelColumn.of(table);
        List<Double> fullWidths =
                needed.stream().map(column -> fullWidth(column, table)).toList();
        List<Double> widths = fitted(fullWidths, room);
        this.columns = placed(needed, widths);
        this.width = totalWidth(widths);
        this.squeezed = totalWidth(fullWidths) > room;
    }

    /** The width at which no label of a column wraps. A heading may wrap between its words. */
    private double fullWidth(LabelColumn column, ComparisonTable table) {
        double ofLabels = style.widest(table.rows().stream().map(row -> column.label(row, notes)));
        return column instanceof VariedValue varied
                ? Math.max(ofLabels, style.widest(Stream.of(varied.heading().split(" ", -1))))
                : ofLabels;
    }

    /** Narrows the widest columns until all fit, but keeps room for one letter in each. */
    private List<Double> fitted(List<Double> fullWidths, double room) {
        List<Double> widths = fullWidths;
        for (double limit = room; totalWidth(widths) > room && limit > style.size(); limit--) {
            widths = limited(fullWidths, limit);
        }
        return widths;
    }

    private static List<Double> limited(List<Double> widths, double limit) {
        return widths.stream().map(full -> Math.min(full, limit)).toList();
    }

    private static double totalWidth(List<Double> widths) {
        return widths.stream().mapToDouble(each -> each + GAP).sum();
    }

    private static List<Placed> placed(List<LabelColumn> columns, List<Double> widths) {
        List<Placed> placed = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            double left = Frame.MARGIN + totalWidth(widths.subList(0, i));
            placed.add(new Placed(columns.get(i), left, widths.get(i)));
        }
        return placed;
    }

    /** The width of all columns, with the gap after the last. */
    double width() {
        return width;
    }

    /** Whether the labels need more room than they have. */
    boolean areSqueezed() {
        return squeezed;
    }

    /** The labels of a row, from left to right. */
    List<String> of(Row row) {
        return columns.stream().map(placed -> placed.column.label(row, notes)).toList();
    }

    /** The height that the labels of a row need. */
    double height(Row row) {
        int lines =
                columns.stream().mapToInt(placed -> lines(placed, row)).max().orElse(1);
        return lines * Frame.line(style) + 1;
    }

    private int lines(Placed placed, Row row) {
        return TextWidth.wrapped(placed.column.label(row, notes), style, placed.width)
                .size();
    }

    /** Writes the headings of the columns, and returns their lower end. */
    double drawHeadings(Canvas canvas, double top) {
        TextStyle muted = TextStyle.muted(style.size());
        double bottom = top;
        for (Placed placed : columns) {
            if (placed.column instanceof VariedValue varied) {
                bottom = Math.max(bottom, write(canvas, varied.heading(), muted, placed, top));
            }
        }
        return bottom;
    }

    /**
     * Writes the labels of a band, centred on the height {@code middle}.
     *
     * @param shared the number of leading labels to leave out, since the band above has them, too
     */
    void draw(Canvas canvas, Band band, int shared, double middle) {
        Row row = band.row();
        for (Placed placed : columns.subList(shared, columns.size())) {
            TextStyle lettering = placed.column instanceof Clients clients && clients.coloured()
                    ? TextStyle.of(style.size(), false, band.colour())
                    : style;
            double top = middle - lines(placed, row) * Frame.line(style) / 2;
            write(canvas, placed.column.label(row, notes), lettering, placed, top);
        }
    }

    private static double write(
            Canvas canvas, String words, TextStyle lettering, Placed placed, double top) {
        return Frame.write(canvas, words, lettering, placed.left, top, placed.width);
    }
}
