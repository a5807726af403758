package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Mark.Plot.Tick;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.model.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

/**
 * Decides the position of every element of a figure. From top to bottom: title, subtitle, the label
 * of the y axis beside the legend, the labels of the bands, the plot, ticks, the label of the x
 * axis.
 */
final class FigureLayout {
    static final double WIDTH = 960;
    private static final double HEIGHT = 540;
    static final double MARGIN = 24;
    private static final double LEGEND_ROW = 22;
    private static final double BEFORE_KEY = 12;
    private static final double UNDER_PLOT = 54;
    private static final Box PHONE = new Box(0, 0, 440, 440);
    private static final double TICK_ROOM = 60;
    private static final double LOW_PLOT = 200;
    private static final double LARGEST_TITLE = 23;
    private static final double SMALLEST_TITLE = 19;
    private static final int MOST_LINES = 5;
    private static final String NO_ANSWER = "no answer";
    private static final TextStyle SUBTITLE = TextStyle.plain(15, false);
    private static final TextStyle BODY = TextStyle.plain(14, false);
    private static final TextStyle AXIS = TextStyle.muted(14);

    private final Figure figure;
    private final Box page;
    private final Canvas canvas = new Canvas();

    private FigureLayout(Figure figure, Box page) {
        this.page = page;
        this.figure = figure;
    }

    static Drawing of(Figure figure, String source) {
        FigureLayout layout = new FigureLayout(figure, new Box(0, 0, WIDTH, HEIGHT));
        return layout.drawing(layout.writeHeading(), UNDER_PLOT, source);
    }

    static Drawing compact(Figure figure) {
        return new FigureLayout(figure, PHONE).drawing(0, UNDER_PLOT, "");
    }

    /** The figure without its heading, in simple marks, which a slide can move. */
    static Drawing flat(Figure figure, double width, double height) {
        Drawing drawing = new FigureLayout(figure, new Box(0, 0, width, height))
                .drawing(figure.legend().isEmpty() ? -LEGEND_ROW : 0, 0, "");
        List<Mark> marks = new ArrayList<>();
        List<Text> texts = new ArrayList<>(drawing.texts());
        for (Mark mark : drawing.marks()) {
            if (mark instanceof Mark.Plot plot) {
                marks.add(new Mark.Boxes(new Style.Paint(Role.PANEL, Pen.FULL), plot.bands()));
                marks.addAll(plot.marks());
                for (Mark.Plot.Tick tick : plot.yTicks()) {
                    Position at = new Position(plot.area().x() - 8, tick.at() + 5);
                    texts.add(new Text(tick.label(), at, Anchor.END, Mark.Plot.TICK));
                }
            } else {
                marks.add(mark);
            }
        }
        return drawing.with(marks, texts);
    }

    private Drawing drawing(double headingBottom, double underPlot, String source) {
        double y = writeLegend(headingBottom);
        double left = plotLeft();
        SideLabels sideLabels =
                new SideLabels(figure, page.width() - MARGIN - left - page.width() / 4);
        double width = Math.rint(page.width() - MARGIN - sideLabels.width() - left);
        BandLabels labels = BandLabels.of(figure, left, width, page.width() - MARGIN);
        double top = Math.rint(y + labels.height());
        Box plot = new Box(left, top, width, Math.rint(page.height() - underPlot - top));
        labels.draw(plot, page.width() - MARGIN, canvas);
        PlotScale scale = new PlotScale(figure, plot);
        canvas.add(plot(scale, labels.shaded(), canvas));
        sideLabels.draw(scale, canvas);
        canvas.text(AXIS, Anchor.END, plot.right(), page.height() - 14, label(figure.x()));
        writeNotice(plot);
        canvas.optionalText(TextStyle.muted(12), Anchor.START, MARGIN, page.height() - 14, source);
        return canvas.drawing(
                new Style.Classes("figure"),
                page.width(),
                page.height(),
                figure.title(),
                figure.alt());
    }

    /** The axes and marks of a figure in its place. */
    static Mark.Plot plot(PlotScale scale, List<Figure.Band> shaded, Canvas canvas) {
        Figure figure = scale.figure();
        Box plot = scale.plot();
        List<Tick> yAxisTicks = new ArrayList<>(apart(
                ticks(yTicks(figure, plot.height() < LOW_PLOT ? 5 : 7), scale::height),
                _ -> Mark.Plot.TICK.size()));
        if (scale.lane() > 0) {
            yAxisTicks.add(new Tick(plot.y() + PlotScale.IN_LANE / 2, NO_ANSWER));
        }
        int maxXTicks = (int) Math.clamp(plot.width() / TICK_ROOM, 5, 10);
        return new Mark.Plot(
                plot,
                apart(
                        ticks(Ticks.of(figure.x(), maxXTicks), f -> plot.x() + f * plot.width()),
                        tick -> Mark.Plot.TICK.width(tick.label()) + 2),
                yAxisTicks,
                shaded.stream().map(band -> scale.band(band.from(), band.to())).toList(),
                MarkLayout.of(scale, canvas),
                figure.x() instanceof Axis.Numbers x && x.isTime()
                        ? new Mark.Plot.Seconds(x.from(), x.to())
                        : null);
    }

    /**
     * Writes title and subtitle, and returns where they end. A long title is smaller, and then has
     * more lines.
     */
    private double writeHeading() {
        double room = page.width() - 2 * MARGIN;
        double fitting = Math.floor(room / TextStyle.plain(1, true).width(figure.title()));
        double size = Math.clamp(fitting, SMALLEST_TITLE, LARGEST_TITLE);
        double y = writeLines(figure.title(), TextStyle.plain(size, true), 36);
        for (String paragraph : figure.subtitle().lines().toList()) {
            y = writeLines(paragraph, SUBTITLE, y + 24);
        }
        return y + 10;
    }

    /** Writes a text from this base line on; returns the base line of its last line. */
    private double writeLines(String words, TextStyle look, double first) {
        double step = look.size() + 5;
        List<String> lines = TextWidth.lines(words, look, page.width() - 2 * MARGIN, MOST_LINES);
        return Math.max(first, canvas.textLines(look, MARGIN, first - step, step, lines));
    }

    /**
     * Writes the label of the y axis, and the legend to the right of it, or above it if a key is
     * too long; returns where they end.
     */
    private double writeLegend(double y) {
        String label = hasUnitsAtTicks(figure) ? figure.y().label() : label(figure.y());
        double from = MARGIN + AXIS.width(label) + 30;
        double baseline = y + 18;
        List<Series> row = new ArrayList<>();
        double rowWidth = 0;
        for (Series series : figure.legend()) {
            double width = keyWidth(series);
            if (!row.isEmpty() && from + rowWidth + width > page.width() - MARGIN) {
                baseline = writeLegendRow(row, baseline) + LEGEND_ROW;
                row.clear();
                rowWidth = 0;
            }
            row.add(series);
            rowWidth += width;
        }
        baseline = writeLegendRow(row, baseline);
        if (page.width() - rowWidth - MARGIN + BEFORE_KEY < MARGIN + AXIS.width(label)) {
            baseline += LEGEND_ROW;
        }
        canvas.text(AXIS, MARGIN, baseline, label);
        return baseline + 10;
    }

    /**
     * Writes a row of the legend. Returns the last base line, since a key that is wider than the
     * page takes several lines.
     */
    private double writeLegendRow(List<Series> row, double baseline) {
        double x = Math.max(
                0,
                page.width()
                        - MARGIN
                        - row.stream().mapToDouble(FigureLayout::keyWidth).sum());
        double y = baseline;
        for (Series series : row) {
            canvas.add(MarkLayout.key(series, new Position(x + 30, baseline - 5)));
            List<String> name =
                    TextWidth.wrapped(series.name(), BODY, page.width() - MARGIN - 44, MOST_LINES);
            y = canvas.textLines(BODY, x + 44, baseline - LEGEND_ROW, LEGEND_ROW, name);
            x += keyWidth(series);
        }
        return Math.max(baseline, y);
    }

    private static double keyWidth(Series series) {
        return 44 + BODY.width(series.name());
    }

    private void writeNotice(Box plot) {
        double x = plot.x() + plot.width() / 2;
        double y = plot.y() + plot.height() / 2;
        canvas.text(TextStyle.muted(20), Anchor.MIDDLE, x, y, figure.heading().notice());
    }

    /** Where the plot begins: right of the widest label of the y axis. */
    private double plotLeft() {
        double widest = yTicks(figure, 7).stream()
                .mapToDouble(mark -> Mark.Plot.TICK.width(mark.label()))
                .reduce(figure.inLane().isEmpty() ? 0 : Mark.Plot.TICK.width(NO_ANSWER), Math::max);
        return Math.rint(MARGIN + Math.max(24, widest) + 10);
    }

    /**
     * Durations over time reach from milliseconds to seconds, so each of their ticks has its unit.
     */
    private static boolean hasUnitsAtTicks(Figure figure) {
        return figure.x().isTime()
                && figure.y().withUsualTicks() instanceof Axis.Numbers y
                && List.of("ms", "s").contains(y.unit());
    }

    private static List<Ticks.Entry> yTicks(Figure figure, int most) {
        return hasUnitsAtTicks(figure)
                ? Ticks.withUnits(figure.y(), most)
                : Ticks.of(figure.y(), most);
    }

    private static List<Tick> ticks(List<Ticks.Entry> ticks, DoubleUnaryOperator at) {
        return ticks.stream()
                .map(mark -> new Tick(at.applyAsDouble(mark.fraction()), mark.label()))
                .toList();
    }

    /** Only as many ticks as there is room for, given the extent of each label along the axis. */
    static List<Tick> apart(List<Tick> ticks, ToDoubleFunction<Tick> extent) {
        List<Tick> kept = new ArrayList<>();
        Tick last = null;
        for (Tick tick : ticks) {
            if (last == null
                    || 2 * Math.abs(tick.at() - last.at())
                            >= extent.applyAsDouble(tick) + extent.applyAsDouble(last)) {
                kept.add(tick);
                last = tick;
            }
        }
        return kept;
    }

    private static String label(Axis axis) {
        return axis.withUsualTicks() instanceof Axis.Numbers numbers
                        && !numbers.unit().isEmpty()
                ? axis.label() + " (" + numbers.unit() + ")"
                : axis.label();
    }
}
