package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.RequestColumn;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.Grouping;
import dev.anachron.report.text.Texts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the table of requests, on as many slides as that takes: a block for each phase, a band for
 * each row, and a panel for each column that says something.
 *
 * <p>Rejected: a scatter of latency and staleness, in which variants with the same numbers hide
 * each other; and a band for all clients of a variant, whose dots leave no room for their numbers.
 */
public final class DotPlot {
    private static final double MIN_FONT_SIZE = 12;
    private static final double MAX_FONT_SIZE = 18;

    /** On a phone, the labels must leave room for a panel. */
    private static final double WIDEST_LABELS = 230;

    private static final double NARROWEST_PANEL = 76;

    /** A few bands grow by at most this factor to fill their slide. */
    private static final double MAX_STRETCH = 10;

    private final ComparisonTable table;
    private final Frame frame;
    private final Notes notes;
    private final TextStyle headingStyle;
    private final RowLabels labels;
    private final List<RequestColumn> columns;
    private final List<Band> bands;
    private final List<List<Band>> parts;

    private DotPlot(
            ComparisonTable table, List<RequestColumn> columns, Frame frame, double fontSize) {
        this.table = table;
        this.columns = columns;
        this.frame = frame;
        notes = Notes.of(table);
        headingStyle = TextStyle.plain(fontSize, true);
        double room = Math.min(WIDEST_LABELS, Frame.ROOM - NARROWEST_PANEL * columns.size());
        labels = new RowLabels(table, notes, TextStyle.plain(fontSize, false), room);
        bands = bands();
        double height = drawFrame(new Canvas(), bands, panels(bands), "").height();
        parts = Parts.of(bands, part -> headingsHeight(part) + height(part) <= height);
    }

    /**
     * The slides, which share their scales. There are none for a table without numbers.
     *
     * @param title may be empty
     * @param source the small line in a corner; may be empty
     */
    public static List<Drawing> of(ResultTables tables, String title, String source) {
        List<RequestColumn> columns = columns(tables);
        if (columns.isEmpty()) {
            return List.of();
        }
        ComparisonTable table = tables.requests().distinct();
        Frame frame = new Frame(title, source);
        DotPlot plot = new DotPlot(table, columns, frame, MIN_FONT_SIZE);
        // The letters grow while that takes no further slide, and leaves the scales and labels
        // whole.
        for (double fontSize = MIN_FONT_SIZE + 1; fontSize <= MAX_FONT_SIZE; fontSize++) {
            DotPlot larger = new DotPlot(table, columns, frame, fontSize);
            if (larger.parts.size() > plot.parts.size() || !larger.isRoomy()) {
                break;
            }
            plot = larger;
        }
        return IntStream.range(0, plot.parts.size()).mapToObj(plot::drawing).toList();
    }

    /**
     * The columns that get a panel. Those of staleness are left out if no read was stale, unless
     * the question is about them.
     */
    static List<RequestColumn> columns(ResultTables tables) {
        boolean stale =
                tables.requests().rows().stream().anyMatch(row -> row.stale().any());
        return tables.columns(true).stream()
                .filter(column -> stale || !column.isOfStaleness() || tables.asksFor(column))
                .toList();
    }

    /** A band for each row that has a number in some panel, by phase and then by varied values. */
    private List<Band> bands() {
        List<String> clients = table.clients();
        List<Band> all = new ArrayList<>();
        for (Phase phase : table.phases()) {
            Grouping.by(table.in(phase).stream(), row -> row.setting().values()).values().stream()
                    .flatMap(List::stream)
                    .filter(row ->
                            columns.stream().anyMatch(column -> column.hasCells(List.of(row))))
                    .map(row -> new Band(
                            phase, row, colour(row, clients), labels.of(row), labels.height(row)))
                    .forEach(all::add);
        }
        return all;
    }

    /** Each group of clients has its own colour, if there are enough colours. */
    private static Role colour(Row row, List<String> clients) {
        return Role.OF_GROUPS.get(
                clients.size() <= Role.OF_GROUPS.size() ? clients.indexOf(row.clients()) : 0);
    }

    private boolean isRoomy() {
        return panels(bands).stream().allMatch(panel -> panel.spare() == 0)
                && !labels.areSqueezed();
    }

    /** A column that is empty in these bands gets no panel. */
    private List<Panel> panels(List<Band> bands) {
        List<Row> rows = bands.stream().map(Band::row).toList();
        List<RequestColumn> shown =
                columns.stream().filter(column -> column.hasCells(rows)).toList();
        return Panel.of(
                columns, shown, table.rows(), Frame.MARGIN + labels.width(), headingStyle.size());
    }

    private Drawing drawing(int index) {
        List<Band> part = parts.get(index);
        List<Panel> panels = panels(part);
        String partLabel = parts.size() == 1 ? "" : "Part " + (index + 1) + " of " + parts.size();
        Canvas canvas = new Canvas();
        Box room = drawFrame(canvas, part, panels, partLabel);
        double stretch = Math.max(
                1, Math.min(MAX_STRETCH, (room.height() - headingsHeight(part)) / height(part)));
        double y = room.y();
        for (List<Band> block : Grouping.by(part.stream(), Band::phase).values()) {
            y += headingsHeight(block);
            canvas.text(
                    headingStyle,
                    Frame.MARGIN,
                    y - 5,
                    table.heading(block.getFirst().phase()));
            y = drawBlock(canvas, block, panels, y, stretch);
        }
        for (Panel panel : panels) {
            panel.drawAxis(canvas, y);
        }
        return canvas.drawing(
                new Style.Classes("figure"),
                Frame.WIDTH,
                Frame.HEIGHT,
                frame.title(),
                description(part, panels, partLabel));
    }

    /** Writes all that surrounds these bands, and returns their room. */
    private Box drawFrame(Canvas canvas, List<Band> bands, List<Panel> panels, String partLabel) {
        double title = frame.drawTitle(canvas);
        double top = labels.drawHeadings(canvas, title);
        double width = panels.getFirst().width();
        double longestWord = headingStyle.widest(panels.stream()
                .flatMap(panel -> Stream.of(panel.column().heading(table).split(" ", -1))));
        TextStyle look = TextStyle.plain(
                Math.floor(headingStyle.size() * Math.min(1, width / longestWord)), true);
        // Headings wrap early, so that neighbours do not read as one.
        double line = Math.max(
                width - Panel.GAP / 2, longestWord * look.size() / headingStyle.size() + 0.01);
        for (Panel panel : panels) {
            String words = panel.column().heading(table);
            top = Math.max(top, Frame.write(canvas, words, look, panel.left(), title, line));
        }
        double footer = frame.drawFooter(
                canvas, notes.harm(bands), notes.reading(bands, panels), partLabel);
        return new Box(Frame.MARGIN, top + 2, Frame.ROOM, footer - Panel.AXIS - top - 2);
    }

    /** Draws the bands of a phase with a line between groups, and returns their lower end. */
    private double drawBlock(
            Canvas canvas, List<Band> block, List<Panel> panels, double top, double stretch) {
        panels.forEach(panel -> panel.drawBackground(canvas, top, top + height(block) * stretch));
        double y = top;
        for (int i = 0; i < block.size(); i++) {
            Band band = block.get(i);
            int shared = i == 0 ? 0 : band.shared(block.get(i - 1));
            if (shared == 0 || shared < band.labels().size() - 1) {
                canvas.line(
                        shared == 0 ? Role.FAINT : Role.GRID,
                        Pen.THIN,
                        Segment.level(Frame.MARGIN, Frame.WIDTH - Frame.MARGIN, y));
            }
            double middle = y + band.height() * stretch / 2;
            labels.draw(canvas, band, shared, middle);
            panels.forEach(panel -> panel.draw(canvas, band.row(), band.colour(), middle));
            y += band.height() * stretch;
        }
        return y;
    }

    /** A page has the table beside the plot, so the description does not repeat its numbers. */
    private String description(List<Band> part, List<Panel> panels, String partLabel) {
        return Texts.joined(
                " ",
                panels.stream()
                        .map(panel -> panel.column().heading(table))
                        .collect(Collectors.joining(
                                ", ", "Dot plot of the table of requests: ", ".")),
                partLabel.isEmpty() ? "" : partLabel + ".",
                notes.reading(part, panels),
                notes.harm(part));
    }

    private double headingsHeight(List<Band> bands) {
        return (headingStyle.size() + 9)
                * bands.stream()
                        .map(Band::phase)
                        .filter(phase -> !phase.equals(Phase.ALL))
                        .distinct()
                        .count();
    }

    private static double height(List<Band> bands) {
        return bands.stream().mapToDouble(Band::height).sum();
    }
}
