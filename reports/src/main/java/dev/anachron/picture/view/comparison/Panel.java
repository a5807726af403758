package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.Amount;
import dev.anachron.comparison.RequestColumn;
import dev.anachron.comparison.Row;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws one column of the table in a {@link DotPlot}: a dot for each number, with the table's text
 * beside it.
 *
 * @param letters the size of the numbers, which the dots follow
 * @param spare the room right of the scale; 0 if each number finds room on one side of its dot
 */
record Panel(
        RequestColumn column,
        Ruler ruler,
        double left,
        double width,
        double letters,
        double spare) {
    static final double GAP = 8;

    /** The height of the labels below the last block. */
    static final double AXIS = 18;

    /**
     * The size of a dot, and the distance of its middle from its number and from the panel's edge,
     * in letters.
     */
    private static final double DOT = 0.7;

    /** The labels of neighbouring axes must not read as one. */
    private static final double INSET = 4;

    private static final Style BACKGROUND = new Style.Paint(Role.PANEL, Pen.FULL);
    private static final TextStyle TICK = TextStyle.muted(11);

    /**
     * All latencies share a scale, and so do all shares.
     *
     * @param columns the columns of all slides, whose rows set the scales
     * @param shown the columns that get a panel
     */
    static List<Panel> of(
            List<RequestColumn> columns,
            List<RequestColumn> shown,
            List<Row> rows,
            double from,
            double letters) {
        double step = (Frame.WIDTH - Frame.MARGIN - from + GAP) / shown.size();
        TextStyle look = TextStyle.plain(letters, false);
        List<Panel> panels = new ArrayList<>();
        for (RequestColumn column : shown) {
            List<Printed> numbers = columns.stream()
                    .filter(other -> column.isShare()
                            ? other.isShare()
                            : !other.isShare() && other.isOfStaleness() == column.isOfStaleness())
                    .flatMap(other -> rows.stream()
                            .map(row -> new Printed(
                                    other.in(row).value(), look.width(other.text(row)))))
                    .filter(number -> !Double.isNaN(number.value))
                    .toList();
            Ruler ruler = column.isShare()
                    ? Ruler.PERCENT
                    : Ruler.ofTimes(numbers.stream().map(Printed::value).toList());
            Panel whole =
                    new Panel(column, ruler, from + panels.size() * step, step - GAP, letters, 0);
            double widest = numbers.stream().mapToDouble(Printed::width).max().orElse(0);
            panels.add(
                    numbers.stream().allMatch(number -> whole.textX(number) >= whole.left)
                            ? whole
                            : new Panel(column, ruler, whole.left, whole.width, letters, widest));
        }
        return panels;
    }

    /** A number, and the width of its text. */
    private record Printed(double value, double width) {}

    /**
     * The x at which a number's text begins: right of its dot if it fits the panel there, and
     * otherwise left of it.
     */
    private double textX(Printed number) {
        double right = x(number.value) + DOT * letters;
        return spare > 0 || right + number.width <= left + width
                ? right
                : x(number.value) - DOT * letters - number.width;
    }

    private double x(double value) {
        double edge = DOT * letters;
        return left + edge + ruler.fraction(value) * Math.max(0, width - 2 * edge - spare);
    }

    void drawBackground(Canvas canvas, double top, double bottom) {
        canvas.box(BACKGROUND, new Box(left, top, width, bottom - top), "");
        canvas.add(new Mark.Lines(
                new Style.Paint(Role.GRID, Pen.THIN),
                ruler.ticks().stream()
                        .map(tick -> new Segment(x(tick), top, x(tick), bottom))
                        .toList()));
    }

    /**
     * A refusal has no dot, since its time is no latency. The word "refused" is at the slow end,
     * where a refusal ranks.
     */
    void draw(Canvas canvas, Row row, Role colour, double y) {
        Amount amount = column.in(row);
        String text = column.text(row);
        if (text.isEmpty()) {
            return;
        }
        Role ink = column.showsHarm(row) || !amount.isExact() ? Role.VIOLATION : Role.MARK;
        TextStyle look = TextStyle.of(letters, false, ink);
        double length = look.width(text);
        double start = left + width - INSET - length;
        if (amount.exists()) {
            start = textX(new Printed(amount.value(), length));
            canvas.add(
                    dot(new Style.Paint(colour, Pen.FULL), x(amount.value()), y, amount.atLeast()));
        }
        // The grid must not cross the number.
        canvas.box(BACKGROUND, new Box(start, y - letters / 2, length, letters), "");
        canvas.text(look, start, y + 0.36 * letters, text);
    }

    private Mark dot(Style style, double x, double y, boolean atLeast) {
        double half = 0.6 * DOT * letters;
        List<Position> arrowhead = List.of(
                new Position(x - half, y - half),
                new Position(x + half, y),
                new Position(x - half, y + half));
        return atLeast
                ? new Mark.Polyline(style, arrowhead, /* closed= */ true)
                : Mark.Dots.circle(style, DOT * letters, x, y);
    }

    /** Labels the ends of the scale if both have room. The printed numbers do the rest. */
    void drawAxis(Canvas canvas, double y) {
        String low = ruler.label(ruler.ticks().getFirst());
        double last = ruler.ticks().getLast();
        String high = ruler.label(last);
        double start = Math.max(left + INSET, x(0) - TICK.width(low) / 2);
        double end = Math.min(left + width - INSET, x(last) + TICK.width(high) / 2);
        if (start + TICK.width(low + " " + high) <= end) {
            canvas.text(TICK, start, y + 12, low);
            canvas.text(TICK, Anchor.END, end, y + 12, high);
        }
    }
}
