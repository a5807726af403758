package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Converts the series of a figure (points, lines, bars and so on) into marks at their positions in
 * a drawing, with their labels and legend keys.
 */
final class MarkLayout {
    /** More marks than this are a cloud, which texts may cover. */
    private static final int MAX_AVOIDED_MARKS = 60;

    private static final double DOT = 7;

    /** The dots of a plot that is narrower than half a slide. */
    private static final double SMALL_DOT = 5.5;

    private static final double SPOT_SIZE = 3;
    private static final double BIG_DOT = 11;
    private static final TextStyle LABEL = TextStyle.plain(13, true);

    /** The parts of a lane that a span fills, from the lane's middle downwards. */
    private static final double FULL_TOP = -0.14;

    private static final double FULL_HEIGHT = 0.40;
    private static final double THIN_TOP = 0.30;
    private static final double THIN_HEIGHT = 0.09;

    private static final double CARD_HEIGHT = 32;
    private static final TextStyle CARD = TextStyle.plain(14, true);

    private static final double CELL_FRAME = 2.5;
    private static final double MIN_CELL_FONT = 9;
    private static final double MAX_CELL_FONT = 16;

    private final PlotScale scale;
    private final Canvas canvas;
    private final List<Mark.Simple> marks = new ArrayList<>();

    private MarkLayout(PlotScale scale, Canvas canvas) {
        this.scale = scale;
        this.canvas = canvas;
    }

    /** The marks of the plot. Their labels go to the canvas. */
    static List<Mark.Simple> of(PlotScale scale, Canvas canvas) {
        MarkLayout layout = new MarkLayout(scale, canvas);
        scale.figure().series().forEach(layout::add);
        layout.marks.forEach(layout::keepClear);
        return layout.marks;
    }

    /** Labels avoid single marks, short lines, and boxes with texts. */
    private void keepClear(Mark.Simple mark) {
        switch (mark) {
            case Mark.Dots dots
            when dots.places().size() <= MAX_AVOIDED_MARKS ->
                dots.places().forEach(at -> keepClear(at, dots.size()));
            case Mark.Lines lines
            when lines.lines().size() <= MAX_AVOIDED_MARKS ->
                lines.lines().forEach(line -> canvas.keepClear(line, true));
            case Mark.Polyline line
            when line.places().size() == 2 ->
                canvas.keepClear(
                        Segment.between(line.places().get(0), line.places().get(1)), true);
            case Mark.Boxes boxes
            when mark.style() instanceof Style.Paint paint && paint.pen() == Pen.PALE ->
                boxes.boxes().forEach(canvas::keepClear);
            default -> {}
        }
    }

    private void keepClear(Position dot, double size) {
        canvas.keepClear(new Box(dot.x(), dot.y(), 0, 0).grown(size / 2 + 2, size / 2 + 2));
    }

    private static Mark.Dots dots(Role role, Shape shape, double size, List<Position> places) {
        Pen pen = shape.open() ? Pen.OUTLINE : Pen.TRANSLUCENT;
        return new Mark.Dots(new Style.Paint(role, pen), shape, size, places);
    }

    private static Mark.Boxes boxes(Role role, boolean pale, List<Box> boxes) {
        return new Mark.Boxes(new Style.Paint(role, pale ? Pen.PALE : Pen.FULL), boxes);
    }

    private static Style stroke(Role role, boolean dashed) {
        return new Style.Paint(role, dashed ? Pen.DASHED : Pen.THICK);
    }

    /** The mark of a series in the legend. */
    static Mark.Simple key(Series series, Position at) {
        return switch (series) {
            case Series.Points points -> dotKey(series.role(), points.shape(), at);
            case Series.Cards cards -> dotKey(series.role(), cards.shape(), at);
            case Series.Line line -> lineKey(series.role(), line.dashed(), at);
            case Series.Ways ways -> lineKey(series.role(), ways.pen() == Series.Pen.DASHED, at);
            default -> {
                boolean thin = series instanceof Series.Spans spans
                        && spans.height() == Series.Height.THIN;
                Box box = new Box(at.x() - 10, at.y() - (thin ? 2 : 6), 19, thin ? 5 : 12);
                yield boxes(series.role(), series instanceof Series.Cells, List.of(box));
            }
        };
    }

    private static Mark.Simple dotKey(Role role, Shape shape, Position at) {
        Pen pen = shape.open() ? Pen.OUTLINE : Pen.FULL;
        return new Mark.Dots(new Style.Paint(role, pen), shape, BIG_DOT, List.of(at));
    }

    private static Mark.Simple lineKey(Role role, boolean dashed, Position at) {
        return new Mark.Lines(
                stroke(role, dashed), List.of(Segment.level(at.x() - 10, at.x() + 9, at.y())));
    }

    private void add(Series series) {
        switch (series) {
            case Series.Points points -> points(points);
            case Series.Line line ->
                marks.add(new Mark.Polyline(stroke(line.role(), line.dashed()), path(line), false));
            case Series.Area area ->
                marks.add(new Mark.Polyline(
                        new Style.Paint(area.role(), Pen.WASH),
                        area.outline().stream().map(scale::at).toList(),
                        true));
            case Series.Bars bars -> bars(bars);
            case Series.Spans spans -> spans(spans);
            case Series.Cards cards -> cards(cards);
            case Series.Links links ->
                marks.add(new Mark.Lines(
                        new Style.Paint(links.role(), Pen.THIN),
                        links.links().stream().map(this::link).toList()));
            case Series.Ways ways -> ways(ways);
            case Series.Cells cells -> cells(cells);
            case Series.Rug rug -> rug(rug);
            case Series.Labels _ -> {} // SideLabels writes them beside the plot
        }
    }

    private void ways(Series.Ways ways) {
        Style style = ways.pen() == Series.Pen.THIN
                ? new Style.Paint(ways.role(), Pen.THIN)
                : stroke(ways.role(), ways.pen() == Series.Pen.DASHED);
        marks.add(new Mark.Lines(
                style,
                ways.ways().stream()
                        .map(way -> Segment.between(scale.at(way.from()), scale.at(way.to())))
                        .toList()));
    }

    private void points(Series.Points points) {
        List<Position> plain = new ArrayList<>();
        List<Position> big = new ArrayList<>();
        Set<Long> occupiedSpots = new HashSet<>();
        for (Series.Point point : points.points()) {
            Position at = scale.at(point.at());
            // Of the dots on one spot only the first is drawn. The key packs x and y.
            if (occupiedSpots.add(
                            (Math.round(at.x() / SPOT_SIZE) << 16) + Math.round(at.y() / SPOT_SIZE))
                    || point.emphasised()) {
                (point.emphasised() ? big : plain).add(at);
            }
            if (!point.note().isEmpty()) {
                keepClear(at, BIG_DOT);
                Style lead = new Style.Paint(points.role(), Pen.THIN);
                canvas.add(
                        Label.naming(at, point.note(), LABEL, lead, scale.plot().grown(-2, -1)));
            }
        }
        if (!plain.isEmpty()) {
            double size = 2 * scale.plot().width() < FigureLayout.WIDTH ? SMALL_DOT : DOT;
            marks.add(dots(points.role(), points.shape(), size, plain));
        }
        if (!big.isEmpty()) {
            marks.add(dots(points.role(), points.shape(), BIG_DOT, big));
        }
    }

    private void cards(Series.Cards cards) {
        List<Position> places = new ArrayList<>();
        for (Series.Card card : cards.cards()) {
            Box frame = frame(card);
            marks.add(
                    new Mark.Polyline(stroke(cards.role(), cards.dashed()), outline(frame), false));
            Position mark = new Position(frame.x() + CARD_HEIGHT / 2, frame.y() + CARD_HEIGHT / 2);
            places.add(mark);
            canvas.text(CARD, frame.x() + CARD_HEIGHT - 4, mark.y() + 5, card.words());
        }
        marks.add(dots(cards.role(), cards.shape(), BIG_DOT, places));
    }

    private void cells(Series.Cells cells) {
        double width = Math.abs(scale.x(cells.width()) - scale.x(0));
        double height = Math.abs(scale.y(cells.height()) - scale.y(0));
        List<Box> frames = new ArrayList<>();
        List<Box> boxes = new ArrayList<>();
        for (Series.Cell cell : cells.cells()) {
            Position middle = scale.at(cell.at());
            Box box = new Box(middle.x() - width / 2, middle.y() - height / 2, width, height);
            if (cell.framed()) {
                frames.add(box);
            }
            boxes.add(cell.framed() ? box.grown(-CELL_FRAME, -CELL_FRAME) : box);
            writeCellText(cell, middle, width - 2 * CELL_FRAME - 4, height);
        }
        if (!frames.isEmpty()) {
            marks.add(boxes(cells.role(), false, frames));
        }
        marks.add(boxes(cells.role(), true, boxes));
    }

    /**
     * Writes a cell's two texts in its middle, as large as the cell permits within fixed limits.
     */
    private void writeCellText(Series.Cell cell, Position middle, double width, double height) {
        double size = Math.clamp(height / 3, MIN_CELL_FONT, MAX_CELL_FONT);
        int maxLines = Math.max(1, (int) (height / (2.4 * MIN_CELL_FONT)));
        List<Line> lines =
                new ArrayList<>(lines(cell.mark(), TextStyle.plain(size, true), width, maxLines));
        int mostBelow = Math.max(maxLines, 2 * maxLines - lines.size());
        lines.addAll(lines(cell.words(), TextStyle.plain(size, false), width, mostBelow));
        double y = middle.y() - lines.stream().mapToDouble(Line::height).sum() / 2;
        for (Line line : lines) {
            y += line.height;
            canvas.text(line.look, Anchor.MIDDLE, middle.x(), y - line.height / 5, line.words);
        }
    }

    private record Line(String words, TextStyle look, double height) {}

    /**
     * Shrinks a wide text, then wraps it, and then shortens it in its middle, since similar texts
     * differ at the end.
     */
    private static List<Line> lines(String words, TextStyle look, double width, int maxLines) {
        double size = look.size() * Math.min(1, width / look.width(words));
        if (words.isEmpty()) {
            return List.of();
        } else if (size >= MIN_CELL_FONT) {
            return List.of(new Line(words, TextStyle.plain(size, look.bold()), 1.2 * look.size()));
        }
        TextStyle least = TextStyle.plain(MIN_CELL_FONT, look.bold());
        return TextWidth.linesWithEnd(words, least, width, maxLines).stream()
                .map(line -> new Line(line, least, 1.2 * MIN_CELL_FONT))
                .toList();
    }

    /** A link runs from the bottom of one card to the top of another. */
    private Segment link(Series.Link link) {
        Position from = scale.at(link.from());
        Position to = scale.at(link.to());
        return new Segment(from.x(), from.y() + CARD_HEIGHT / 2, to.x(), to.y() - CARD_HEIGHT / 2);
    }

    private Box frame(Series.Card card) {
        Position middle = scale.at(card.at());
        double width = CARD_HEIGHT + 4 + CARD.width(card.words());
        return new Box(middle.x() - width / 2, middle.y() - CARD_HEIGHT / 2, width, CARD_HEIGHT);
    }

    private static List<Position> outline(Box box) {
        Position corner = new Position(box.x(), box.y());
        return List.of(
                corner,
                new Position(box.right(), box.y()),
                new Position(box.right(), box.bottom()),
                new Position(box.x(), box.bottom()),
                corner);
    }

    private List<Position> path(Series.Line line) {
        List<Position> path = new ArrayList<>();
        for (Series.Vertex vertex : line.vertices()) {
            Position at = scale.at(vertex);
            if (line.stepped() && !path.isEmpty()) {
                path.add(new Position(at.x(), path.getLast().y()));
            }
            path.add(at);
        }
        return path;
    }

    private void bars(Series.Bars bars) {
        List<Box> boxes = new ArrayList<>();
        for (Series.Vertex top : bars.tops()) {
            double left = scale.x(top.x() - bars.width() / 2);
            double y = scale.y(top.y());
            double width = scale.x(top.x() + bars.width() / 2) - left;
            boxes.add(new Box(left, y, width, scale.plot().bottom() - y));
        }
        marks.add(boxes(bars.role(), false, boxes));
    }

    private void spans(Series.Spans spans) {
        boolean thin = spans.height() == Series.Height.THIN;
        double lane = scale.y(1) - scale.y(0);
        List<Box> boxes = new ArrayList<>();
        for (Series.Span span : spans.spans()) {
            double top = scale.y(span.lane()) + lane * (thin ? THIN_TOP : FULL_TOP);
            double left = scale.x(span.from());
            // Even the shortest span is visible.
            double width = Math.max(2, scale.x(span.to()) - left);
            boxes.add(new Box(left, top, width, lane * (thin ? THIN_HEIGHT : FULL_HEIGHT)));
            label(span.label(), left, top - 5);
        }
        marks.add(boxes(spans.role(), false, boxes));
    }

    /** Writes a label above the beginning of a span, unless another label is there. */
    private void label(String words, double x, double y) {
        double start = Math.min(x, scale.plot().right() - LABEL.width(words));
        canvas.optionalText(LABEL, Anchor.START, start, y, words);
    }

    /**
     * Draws ticks along an edge. In the lane "no answer" each series has its own stripe, so that no
     * client hides another.
     */
    private void rug(Series.Rug rug) {
        List<Series> stripes = Series.withMarks(scale.figure().inLane().toArray(Series[]::new));
        double height = PlotScale.IN_LANE / Math.max(1, stripes.size());
        double top = rug.edge() == Series.Edge.TOP
                ? scale.plot().y() + stripes.indexOf(rug) * height
                : scale.plot().bottom() - height;
        List<Box> strokes = rug.at().stream()
                .map(at -> Math.rint(scale.x(at)))
                .distinct()
                .map(x -> new Box(x - 1.5, top, 3, height))
                .toList();
        if (!strokes.isEmpty()) {
            marks.add(boxes(rug.role(), false, strokes));
        }
    }
}
