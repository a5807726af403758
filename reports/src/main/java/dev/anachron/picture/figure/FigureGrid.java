package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Mark.Plot.Tick;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.SetUpLine;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Small figures in rows, under one title and one legend. They share the axis of the settings.
 *
 * @param note what is left out; often empty
 */
public record FigureGrid(String title, String note, List<List<Figure>> rows) {
    private static final double MARGIN = SharedHeading.MARGIN;
    private static final double SLIDE_HEIGHT = 540;
    private static final double ABOVE_PLOT = 26;
    private static final double BELOW_PLOT = 24;
    private static final double FOOT = 22;
    private static final double TICK_ROOM = 56;
    private static final double LANE = 16;
    private static final double LOWEST_PLOT = 80;

    /** The picture in the format of a slide; it is higher only if many lanes need that. */
    public Drawing drawing(String source) {
        return drawing(rows, FigureLayout.WIDTH, source);
    }

    /** One figure below the other, for a phone. */
    public Drawing stacked() {
        return drawing(figures().map(List::of).toList(), OverviewLayout.PHONE, "");
    }

    private Stream<Figure> figures() {
        return rows.stream().flatMap(List::stream);
    }

    private Drawing drawing(List<List<Figure>> grid, double width, String source) {
        Canvas canvas = new Canvas();
        Map<String, Series> keys = new LinkedHashMap<>();
        figures()
                .flatMap(one -> one.legend().stream())
                .sorted(Comparator.comparing(one -> one instanceof Series.Line))
                .forEach(one -> keys.putIfAbsent(one.name(), one));
        double top =
                new SharedHeading(canvas, width).write(title, SetUpLine.NONE, note, keys.values());
        Figure first = grid.get(0).get(0);
        List<String> lanes = first.y() instanceof Axis.Lanes all ? all.names() : List.of();
        double left = Math.rint(Math.min(
                0.4 * width,
                MARGIN
                        + lanes.stream()
                                .mapToDouble(name -> Mark.Plot.TICK.width(name) + MARGIN)
                                .max()
                                .orElse(TICK_ROOM)));
        double height = Math.floor(Math.max(
                Math.max(LOWEST_PLOT, LANE * lanes.size()),
                (SLIDE_HEIGHT - FOOT - top) / grid.size() - ABOVE_PLOT - BELOW_PLOT));
        for (List<Figure> row : grid) {
            double step = Math.floor((width - left - 2 * MARGIN + TICK_ROOM) / row.size());
            for (int i = 0; i < row.size(); i++) {
                draw(
                        row.get(i),
                        new Box(left + i * step, top + ABOVE_PLOT, step - TICK_ROOM, height),
                        i == 0 || lanes.isEmpty(),
                        canvas);
            }
            top += ABOVE_PLOT + height + BELOW_PLOT;
        }
        double bottom = Math.max(SLIDE_HEIGHT, top + FOOT);
        if (lanes.isEmpty()) {
            canvas.text(
                    TextStyle.plain(14, false),
                    Anchor.END,
                    width - 2 * MARGIN,
                    bottom - 8,
                    FigureLayout.label(first.x()));
        }
        canvas.optionalText(TextStyle.muted(12), Anchor.START, MARGIN, bottom - 8, source);
        return canvas.drawing(
                new Style.Classes("figure"),
                width,
                bottom,
                title,
                figures()
                        .map(Figure::alt)
                        .collect(Collectors.joining(", ", "For each setting: ", ".")));
    }

    private static void draw(Figure figure, Box area, boolean labelled, Canvas canvas) {
        canvas.text(
                TextStyle.plain(14, true), Anchor.START, area.x(), area.y() - 8, figure.title());
        Mark.Plot plot = FigureLayout.plot(new PlotScale(figure, area), List.of(), canvas);
        List<Tick> ticks = plot.yTicks().stream()
                .map(tick -> new Tick(
                        tick.at(),
                        labelled
                                ? TextWidth.cut(tick.label(), Mark.Plot.TICK, area.x() - MARGIN)
                                : ""))
                .toList();
        canvas.add(new Mark.Plot(area, plot.xTicks(), ticks, plot.bands(), plot.marks(), null));
    }
}
