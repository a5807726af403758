package dev.anachron.picture.render;

import dev.anachron.picture.label.Box;
import dev.anachron.picture.label.Label;
import dev.anachron.picture.label.LabelLayout;
import dev.anachron.picture.label.Lettering;
import dev.anachron.picture.model.Axis;
import dev.anachron.picture.model.Figure;
import dev.anachron.picture.model.Series;
import dev.anachron.picture.render.Drawing.Anchor;
import dev.anachron.picture.render.Drawing.At;
import dev.anachron.picture.render.Drawing.Look;
import dev.anachron.picture.render.Drawing.Text;
import dev.anachron.picture.render.Drawing.Tick;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

/**
 * Decides the position of every element of a figure. From top to bottom: title, subtitle, the label
 * of the y axis beside the legend, the labels of the bands, the plot, ticks, the label of the x
 * axis.
 */
final class Layout {
    static final double MARGIN = 24;
    private static final double LEGEND_ROW = 22;
    private static final double UNDER_PLOT = 54;
    private static final double NARROWEST_PLOT = 240;
    private static final double TICK_ROOM = 60;
    private static final double LARGEST_TITLE = 23;
    private static final double SMALLEST_TITLE = 19;
    private static final int MOST_LINES = 3;
    private static final Look SUBTITLE = new Look(15, false, false);
    private static final Look BODY = new Look(14, false, false);
    private static final Look AXIS = new Look(14, false, true);

    private final Figure figure;
    private final double height;
    private final List<Text> texts = new ArrayList<>();
    private final List<Drawing.Ink> keys = new ArrayList<>();

    private Layout(Figure figure, double height) {
        this.figure = figure;
        this.height = height;
    }

    /**
     * The drawing of a figure.
     *
     * @param height in design units; the width is {@value Drawing#WIDTH}
     */
    static Drawing of(Figure figure, double height) {
        return new Layout(figure, height).drawing();
    }

    private Drawing drawing() {
        double y = heading();
        y = legend(y);
        double left = left();
        SideLabels beside = new SideLabels(figure, Drawing.WIDTH - MARGIN - left - NARROWEST_PLOT);
        double width = Math.rint(Drawing.WIDTH - MARGIN - beside.width() - left);
        BandLabels labels = BandLabels.of(figure, left, width);
        double top = Math.rint(y + labels.height());
        Box plot = new Box(left, top, width, Math.rint(height - UNDER_PLOT - top));
        labels.place(top, texts);
        Place place = new Place(figure, plot);
        MarkLayout inks = MarkLayout.of(figure, place);
        texts.addAll(inks.texts());
        beside.place(place, texts, keys);
        xLabel(plot);
        notice(plot);
        return new Drawing(
                height,
                plot,
                apart(
                        ticks(
                                figure.x(),
                                (int) Math.min(10, width / TICK_ROOM),
                                f -> plot.x() + f * plot.width()),
                        tick -> TextWidth.of(tick.label(), Drawing.TICK_SIZE) + 2),
                apart(
                        ticks(figure.y(), 7, f -> plot.bottom() - f * plot.height()),
                        tick -> Drawing.TICK_SIZE),
                legible(),
                List.copyOf(inks.inks()),
                List.copyOf(keys),
                bands(place),
                labels.rules(plot));
    }

    /** Title and subtitle; returns where they end. A long title is smaller, and then has more lines. */
    private double heading() {
        double room = Drawing.WIDTH - 2 * MARGIN;
        double fitting = Math.floor(room / TextWidth.bold(figure.title(), 1));
        double size = Math.max(SMALLEST_TITLE, Math.min(LARGEST_TITLE, fitting));
        double y = lines(figure.title(), new Look(size, true, false), 36);
        return 10 + (figure.subtitle().isEmpty() ? y : lines(figure.subtitle(), SUBTITLE, y + 26));
    }

    /** Writes a text from this base line on; returns its last one. */
    private double lines(String words, Look look, double first) {
        double step = look.size() + 5;
        double y = first - step;
        for (String line : TextWidth.lines(words, look, Drawing.WIDTH - 2 * MARGIN, MOST_LINES)) {
            y += step;
            add(line, MARGIN, y, Anchor.START, look);
        }
        return Math.max(first, y);
    }

    /** The label of the y axis, and the legend to the right of it; returns where they end. */
    private double legend(double y) {
        String label = label(figure.y());
        double from = MARGIN + TextWidth.of(label, AXIS.size()) + 30;
        double base = y + 18;
        List<Series> row = new ArrayList<>();
        double used = 0;
        for (Series series : figure.legend()) {
            double width = keyWidth(series);
            if (!row.isEmpty() && from + used + width > Drawing.WIDTH - MARGIN) {
                keys(row, base);
                base += LEGEND_ROW;
                row.clear();
                used = 0;
            }
            row.add(series);
            used += width;
        }
        keys(row, base);
        add(label, MARGIN, base, Anchor.START, AXIS);
        return base + 10;
    }

    private void keys(List<Series> row, double base) {
        double x = Drawing.WIDTH
                - MARGIN
                - row.stream().mapToDouble(Layout::keyWidth).sum();
        for (Series series : row) {
            keys.add(MarkLayout.key(series, new At(x + 30, base - 5)));
            add(series.name(), x + 44, base, Anchor.START, BODY);
            x += keyWidth(series);
        }
    }

    private static double keyWidth(Series series) {
        return 44 + TextWidth.of(series.name(), BODY.size());
    }

    private void xLabel(Box plot) {
        add(label(figure.x()), plot.right(), height - 14, Anchor.END, AXIS);
    }

    private void notice(Box plot) {
        At middle = new At(plot.x() + plot.width() / 2, plot.y() + plot.height() / 2);
        Look look = new Look(20, false, true);
        add(figure.heading().notice(), middle.x(), middle.y(), Anchor.MIDDLE, look);
    }

    /** Where the plot begins: right of the widest label of the y axis. */
    private double left() {
        double widest = Ticks.of(figure.y(), 7).stream()
                .mapToDouble(mark -> TextWidth.of(mark.label(), Drawing.TICK_SIZE))
                .max()
                .orElse(0);
        return Math.rint(MARGIN + Math.max(24, widest) + 10);
    }

    private List<Box> bands(Place place) {
        return figure.bands().stream()
                .map(band -> place.band(band.from(), band.to()))
                .toList();
    }

    private static List<Tick> ticks(Axis axis, int most, DoubleUnaryOperator at) {
        return Ticks.of(axis, most).stream()
                .map(mark -> new Tick(at.applyAsDouble(mark.fraction()), mark.label()))
                .toList();
    }

    /** Only as many ticks as there is room for, given the extent of each label along the axis. */
    private static List<Tick> apart(List<Tick> ticks, ToDoubleFunction<Tick> extent) {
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

    /** The texts within the picture, without those that would lie on an earlier one. */
    private List<Text> legible() {
        LabelLayout layout = new LabelLayout(Drawing.WIDTH, height);
        List<Text> placed = new ArrayList<>();
        for (Text text : texts) {
            layout.place(new Label(
                            new Lettering("", text.look().size(), text.look().bold()),
                            text.anchor().name().toLowerCase(Locale.ROOT),
                            text.at().x(),
                            text.at().y(),
                            List.of(text.words()),
                            Label.Reach.NONE,
                            Label.Rest.NONE))
                    .ifPresent(one -> placed.add(new Text(
                            text.words(),
                            new At(one.x(), text.at().y()),
                            text.anchor(),
                            text.look())));
        }
        return List.copyOf(placed);
    }

    private static String label(Axis axis) {
        return axis instanceof Axis.Numbers numbers && !numbers.unit().isEmpty()
                ? axis.label() + " (" + numbers.unit() + ")"
                : axis.label();
    }

    private void add(String words, double x, double y, Anchor anchor, Look look) {
        if (!words.isEmpty()) {
            texts.add(new Text(words, new At(x, y), anchor, look));
        }
    }
}
