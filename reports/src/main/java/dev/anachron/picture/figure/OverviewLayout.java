package dev.anachron.picture.figure;

import dev.anachron.base.Digits;
import dev.anachron.picture.figure.Overview.Column;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Mark.Plot.Tick;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.Grouping;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.text.Texts;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out an {@link Overview} as a grid of plots under one title and legend. A row of the grid is
 * called a band. Long texts make the sheet grow.
 */
final class OverviewLayout {
    /** The least share of a slide's height that its plots take. */
    private static final double MIN_PLOT_SHARE = 0.605;

    private static final double PAGE_PLOTS_HEIGHT = 330;
    private static final double MARGIN = 12;
    private static final double GAP = 24;
    private static final double UNDER_PLOTS = 42;

    /** A longer text would make the sheet so large that none could be read. */
    private static final int LETTERS_AT_MOST = 500;

    /** Faults with more names have lanes, since grey bands cannot tell them apart. */
    private static final int MAX_LEGEND_FAULTS = 3;

    private static final TextStyle TITLE = TextStyle.plain(23, true);
    private static final TextStyle SET_UP = TextStyle.muted(14);
    private static final TextStyle NAME = TextStyle.plain(16, true);
    private static final TextStyle SETTINGS = TextStyle.muted(13);
    private static final TextStyle BODY = TextStyle.plain(13, false);
    private static final TextStyle BAND = TextStyle.plain(13, true);
    private static final TextStyle HARM = TextStyle.of(13, true, Role.VIOLATION);

    private final Overview overview;
    private final List<Column> columns;
    private final List<Figure> bands;
    private final List<Figure.Band> sharedFaults;
    private final double width;
    private final double left;
    private final double columnWidth;
    private final Canvas canvas = new Canvas();

    /** The lower end of the texts above the first band. */
    private final double top;

    private OverviewLayout(Overview overview, double width) {
        this.overview = overview;
        this.columns = overview.columns();
        this.bands = columns.getFirst().figures();
        this.sharedFaults = sharedFaults(columns);
        this.width = width;
        this.left = 2 * MARGIN
                + bands.stream()
                        .mapToDouble(band -> BAND.width(band.y().label()))
                        .reduce(72, Math::max);
        this.columnWidth = Math.floor((width - left) / columns.size() - GAP);
        this.top = columnHeads(legend(heading()));
    }

    /** The picture in the format 16:9, on the smallest sheet that leaves the plots their share. */
    static Drawing slide(Overview overview, String source) {
        for (double width = FigureLayout.WIDTH; ; width += 32) {
            OverviewLayout layout = new OverviewLayout(overview, width);
            double height = width * 9 / 16;
            if (layout.textHeight() <= (1 - MIN_PLOT_SHARE) * height) {
                return layout.drawing(height, source);
            }
        }
    }

    static Drawing onPage(List<Column> columns, double width) {
        OverviewLayout layout =
                new OverviewLayout(new Overview("", SetUpLine.NONE, "", columns, false), width);
        return layout.drawing(layout.textHeight() + PAGE_PLOTS_HEIGHT, "");
    }

    /**
     * The faults that every column with faults has in the same words. A single column labels its
     * faults itself.
     */
    private static List<Figure.Band> sharedFaults(List<Column> columns) {
        List<List<Figure.Band>> faultsPerColumn = columns.stream()
                .map(column -> column.figures().getFirst().bands())
                .filter(faults -> !faults.isEmpty())
                .toList();
        if (faultsPerColumn.size() < 2) {
            return List.of();
        }
        List<Figure.Band> shared = faultsPerColumn.getFirst().stream()
                .filter(fault ->
                        faultsPerColumn.stream().allMatch(faults -> isAmong(fault, faults)))
                .toList();
        long names = shared.stream().map(Figure.Band::label).distinct().count();
        return names <= MAX_LEGEND_FAULTS ? shared : List.of();
    }

    private static boolean isAmong(Figure.Band fault, List<Figure.Band> faults) {
        return faults.stream().anyMatch(other -> other.label().equals(fault.label()));
    }

    private double heading() {
        double room = width - 2 * MARGIN;
        double y = write(overview.title(), TITLE, MARGIN, 3, room) + 2;
        for (String line : TextWidth.lines(overview.setUp(), SET_UP, room)) {
            y = write(line, SET_UP, MARGIN, y, room);
        }
        return write(overview.note(), BODY, MARGIN, y, room);
    }

    /** Names the shared faults, and then the marks. Returns where the legend ends. */
    private double legend(double above) {
        Map<String, Series> keys = new LinkedHashMap<>();
        Map<String, List<Figure.Band>> faults =
                Grouping.by(sharedFaults.stream(), Figure.Band::label);
        faults.forEach((label, times) -> keys.put(
                faults.size() == 1 ? label : label + " (" + during(times) + ")",
                new Series.Area(label, Role.GRID, List.of())));
        columns.stream()
                .flatMap(column -> column.figures().stream())
                .flatMap(band -> band.legend().stream())
                .sorted(Comparator.comparingInt(OverviewLayout::placeInLegend))
                .forEach(series -> keys.putIfAbsent(series.name(), series));
        double x = MARGIN;
        double line = above + 3;
        double bottom = line;
        for (Map.Entry<String, Series> key : keys.entrySet()) {
            double keyWidth = 36 + BODY.width(key.getKey());
            if (x > MARGIN && x + keyWidth > width) {
                x = MARGIN;
                line = bottom;
            }
            canvas.add(MarkLayout.key(key.getValue(), new Position(x + 10, line + 11)));
            bottom = write(key.getKey(), BODY, x + 23, line, width - x - 23);
            x += keyWidth;
        }
        return bottom + 5;
    }

    /** The rank in the legend: dots of client groups, then other dots, then the rest. */
    private static int placeInLegend(Series series) {
        return series instanceof Series.Points ? Role.OF_GROUPS.contains(series.role()) ? 0 : 1 : 2;
    }

    private static String during(List<Figure.Band> times) {
        String from = Digits.brief(times.getFirst().from()) + " s";
        String to = Digits.brief(times.getLast().to()) + " s";
        return from.equals(to) ? from : from + " to " + to;
    }

    /** Writes name, settings and verdict above each column, and returns where the longest ends. */
    private double columnHeads(double above) {
        double bottom = above;
        double verdictTop = above;
        for (int i = 0; i < columns.size(); i++) {
            double y = write(columns.get(i).name(), NAME, left(i), above, room());
            verdictTop = Math.max(
                    verdictTop, write(columns.get(i).settings(), SETTINGS, left(i), y, room()));
        }
        for (int i = 0; i < columns.size(); i++) {
            double y = write(columns.get(i).harm(), HARM, left(i), verdictTop, room());
            bottom = Math.max(bottom, write(columns.get(i).verdict(), BODY, left(i), y, room()));
        }
        return bottom + 4;
    }

    /** The height of all that is no plot. */
    private double textHeight() {
        return top
                + lanesHeight()
                + IntStream.range(0, bands.size())
                        .mapToDouble(this::captionHeight)
                        .sum()
                + UNDER_PLOTS;
    }

    private double lanesHeight() {
        return columns.stream()
                .mapToDouble(column -> ownFaults(column).height())
                .max()
                .orElse(0);
    }

    private FaultLanes ownFaults(Column column) {
        Figure first = column.figures().getFirst();
        List<Figure.Band> own = first.bands().stream()
                .filter(fault -> !isAmong(fault, sharedFaults))
                .toList();
        return new FaultLanes(
                new Figure(first.heading(), first.x(), first.y(), List.of(), own, List.of()),
                columnWidth);
    }

    private double captionHeight(int band) {
        int lines = columns.stream()
                .mapToInt(column ->
                        lines(column.figures().get(band).title(), BODY, room()).size())
                .reduce(1, Math::max);
        return lines * (BODY.size() + 2) + (band == 0 ? 11 : 16);
    }

    private Drawing drawing(double height, String source) {
        double heightPerWeight = (height - textHeight())
                / bands.stream().mapToDouble(OverviewLayout::weight).sum();
        double y = top + lanesHeight();
        for (int i = 0; i < columns.size(); i++) {
            ownFaults(columns.get(i)).draw(new Box(left(i), y, columnWidth, 0), canvas);
        }
        for (int band = 0; band < bands.size(); band++) {
            double captions = band == 0 ? y : y + 5;
            write(bands.get(band).y().label(), BAND, MARGIN, captions, left);
            y += captionHeight(band);
            double plotHeight = heightPerWeight * weight(bands.get(band));
            for (int i = 0; i < columns.size(); i++) {
                write(columns.get(i).figures().get(band).title(), BODY, left(i), captions, room());
                plot(i, band, new Box(left(i), y, columnWidth, plotHeight));
            }
            y += plotHeight;
        }
        boolean judged =
                columns.stream().anyMatch(column -> !(column.harm() + column.verdict()).isEmpty());
        String footer = Texts.joined(
                " · ",
                source,
                "a dot per request, when it was sent",
                judged ? "✓ held in this run, ✗ violated" : "");
        canvas.optionalText(TextStyle.muted(12), Anchor.START, MARGIN, height - 6, footer);
        return canvas.drawing(new Style.Classes("figure"), width, height, overview.title(), alt());
    }

    /**
     * A band's relative height. An axis with fixed ticks, as for a run without stale reads, needs
     * little.
     */
    private static double weight(Figure band) {
        return band.y() instanceof Axis.Ticked ? 0.2 : 1;
    }

    private String alt() {
        return columns.stream()
                .map(column -> Stream.concat(
                                Stream.of(column.name(), column.harm(), column.verdict()),
                                column.figures().stream().map(Figure::title))
                        .filter(words -> !words.isEmpty())
                        .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; ", "Latency and staleness over time. ", ""));
    }

    /**
     * Draws one plot of the grid. Only the left and bottom ones label their ticks, since all share
     * their axes.
     */
    private void plot(int column, int band, Box area) {
        Figure figure = columns.get(column).figures().get(band);
        List<Figure.Band> shaded = sharedFaults.isEmpty()
                ? new FaultLanes(figure, columnWidth).shaded()
                : figure.bands();
        Mark.Plot plot = FigureLayout.plot(new PlotScale(figure, area), shaded, canvas);
        List<Tick> times = FigureLayout.apart(
                plot.xTicks().stream()
                        .map(tick -> new Tick(tick.at(), tick.label() + " s"))
                        .filter(tick -> tick.at() - halfWidth(tick) > area.x() - GAP / 2
                                && tick.at() + halfWidth(tick) < area.right() + GAP / 2 - 2)
                        .toList(),
                tick -> 2 * halfWidth(tick) + 6);
        canvas.add(new Mark.Plot(
                area,
                labelled(times, band == bands.size() - 1),
                labelled(plot.yTicks(), column == 0),
                plot.bands(),
                plot.marks(),
                null));
    }

    private static double halfWidth(Tick tick) {
        return Mark.Plot.TICK.width(tick.label()) / 2;
    }

    private static List<Tick> labelled(List<Tick> ticks, boolean shown) {
        return shown
                ? ticks
                : ticks.stream().map(tick -> new Tick(tick.at(), "")).toList();
    }

    private double left(int column) {
        return left + column * (columnWidth + GAP);
    }

    /** The width of a column's texts. */
    private double room() {
        return columnWidth + GAP / 2;
    }

    private static List<String> lines(String words, TextStyle look, double room) {
        String shown = TextWidth.brief(words, LETTERS_AT_MOST);
        return TextWidth.wrapped(shown, look, room);
    }

    /** Writes a text in as many lines as it needs, and returns where it ends. */
    private double write(String words, TextStyle look, double x, double above, double room) {
        double y = canvas.textLines(look, x, above, look.size() + 2, lines(words, look, room));
        return y + (words.isEmpty() ? 0 : 2);
    }
}
