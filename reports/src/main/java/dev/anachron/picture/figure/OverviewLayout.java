package dev.anachron.picture.figure;

import dev.anachron.picture.figure.Overview.Column;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Mark.Plot.Tick;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Places the figures of an {@link Overview} under one title and one legend. */
final class OverviewLayout {
    static final double PHONE = 400;
    private static final double HEIGHT = 540;
    private static final double MARGIN = SharedHeading.MARGIN;
    private static final double LEFT = 84;
    private static final double GAP = 22;
    private static final double UNDER_PLOTS = 44;

    private static final TextStyle NAME = TextStyle.plain(15, true);
    private static final TextStyle BODY = SharedHeading.BODY;

    private static final TextStyle ROW = TextStyle.plain(13, true);
    private static final TextStyle HARM = TextStyle.of(13, true, Role.VIOLATION);

    private final Overview overview;
    private final List<Column> columns;
    private final double width;
    private final double columnWidth;
    private final Canvas canvas = new Canvas();
    private final SharedHeading heading;

    OverviewLayout(Overview overview, double width) {
        this.overview = overview;
        this.columns = overview.columns();
        this.width = width;
        this.heading = new SharedHeading(canvas, width);
        this.columnWidth = Math.floor((width - LEFT) / columns.size() - GAP);
    }

    Drawing drawing(String source) {
        double y = heading.write(overview.title(), overview.setUp(), overview.note(), keys());
        y = rowHeading(0, verdicts(captions(Column::name, NAME, y + 2)));
        y += columns.stream()
                .mapToDouble(one -> new FaultLanes(one.figures().get(0), columnWidth).height())
                .max()
                .orElse(0);
        int rows = columns.get(0).figures().size();
        double bottom = HEIGHT - UNDER_PLOTS;
        // Without a stale read, the lower axis has only its zero, and needs little height.
        double upper = rows == 1
                ? 1
                : columns.get(0).figures().get(1).y() instanceof Axis.Ticked ? 0.75 : 0.48;
        double middle = Math.rint(y + upper * (bottom - y));
        row(0, y, middle, rows == 1);
        if (rows > 1) {
            row(1, rowHeading(1, middle + 10), bottom, true);
        }
        canvas.text(TextStyle.muted(13), Anchor.END, width - GAP, HEIGHT - 6, "sent at (s)");
        canvas.optionalText(TextStyle.muted(12), Anchor.START, MARGIN, HEIGHT - 6, source);
        String alt = columns.stream()
                .map(one -> Stream.concat(
                                Stream.of(one.name(), one.harm(), one.verdict()),
                                one.figures().stream().map(Figure::title))
                        .filter(words -> !words.isEmpty())
                        .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; ", "Latency and staleness over time. ", ""));
        return canvas.drawing(new Style.Classes("figure"), width, HEIGHT, overview.title(), alt);
    }

    private double left(int column) {
        return LEFT + column * (columnWidth + GAP);
    }

    /** Writes what each column broke, lost or kept, and returns where the longest ends. */
    private double verdicts(double top) {
        double bottom = top;
        double room = columnWidth + GAP / 2;
        for (int i = 0; i < columns.size(); i++) {
            double y = heading.lines(columns.get(i).harm(), HARM, left(i), top, room);
            bottom = Math.max(
                    bottom, heading.lines(columns.get(i).verdict(), BODY, left(i), y, room));
        }
        return bottom;
    }

    /** Writes a row's name and captions, and returns where they end. The name has its line even without captions. */
    private double rowHeading(int row, double top) {
        double y = top + ROW.size() + 3;
        canvas.text(ROW, Anchor.START, 4, y, row == 0 ? "latency" : "staleness");
        return Math.max(y, captions(one -> one.figures().get(row).title(), BODY, top)) + 12;
    }

    /** Writes a text for each column, and returns where the longest ends. */
    private double captions(Function<Column, String> text, TextStyle look, double top) {
        return IntStream.range(0, columns.size())
                .mapToDouble(i -> heading.lines(
                        text.apply(columns.get(i)), look, left(i), top, columnWidth + GAP / 2))
                .max()
                .orElse(top);
    }

    private Collection<Series> keys() {
        Map<String, Series> keys = new TreeMap<>();
        columns.stream()
                .flatMap(one -> one.figures().stream())
                .flatMap(one -> one.legend().stream())
                .forEach(one -> keys.putIfAbsent(one.name(), one));
        return keys.values();
    }

    /** Only the outer plots label their ticks, since all have the same. */
    private void row(int row, double top, double bottom, boolean last) {
        for (int i = 0; i < columns.size(); i++) {
            Figure figure = columns.get(i).figures().get(row);
            Box area = new Box(left(i), top, columnWidth, Math.max(GAP, bottom - top));
            FaultLanes lanes = new FaultLanes(figure, columnWidth);
            if (row == 0) {
                lanes.draw(area, canvas);
            }
            Mark.Plot plot = FigureLayout.plot(new PlotScale(figure, area), lanes.shaded(), canvas);
            String unit = " " + ((Axis.Numbers) figure.y().withUsualTicks()).unit();
            canvas.add(new Mark.Plot(
                    area,
                    labelled(plot.xTicks(), last, ""),
                    labelled(plot.yTicks(), i == 0, unit),
                    plot.bands(),
                    plot.marks(),
                    null));
        }
    }

    private static List<Tick> labelled(List<Tick> ticks, boolean shown, String unit) {
        return ticks.stream()
                .map(tick -> new Tick(tick.at(), shown ? tick.label() + unit : ""))
                .toList();
    }
}
