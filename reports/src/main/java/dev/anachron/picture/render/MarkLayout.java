package dev.anachron.picture.render;

import dev.anachron.picture.label.Box;
import dev.anachron.picture.model.Figure;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Series;
import dev.anachron.picture.render.Drawing.Anchor;
import dev.anachron.picture.render.Drawing.At;
import dev.anachron.picture.render.Drawing.Boxes;
import dev.anachron.picture.render.Drawing.Dots;
import dev.anachron.picture.render.Drawing.Ink;
import dev.anachron.picture.render.Drawing.Lead;
import dev.anachron.picture.render.Drawing.Look;
import dev.anachron.picture.render.Drawing.Stroke;
import dev.anachron.picture.render.Drawing.Text;

import java.util.ArrayList;
import java.util.List;

/** Converts the marks of a figure into painted elements, and their labels into texts. */
final class MarkLayout {
    private static final double DOT = 7;
    private static final double BIG_DOT = 11;
    private static final double RUG_INSET = 9;
    private static final Look LABEL = new Look(13, true, false);

    /** The parts of a lane that a span fills, from the lane's middle downwards. */
    private static final double FULL_TOP = -0.14;

    private static final double FULL_HEIGHT = 0.40;
    private static final double THIN_TOP = 0.30;
    private static final double THIN_HEIGHT = 0.09;

    private static final double CARD_HEIGHT = 32;
    private static final Look CARD = new Look(14, true, false);

    private static final double CELL_FRAME = 2.5;
    private static final double CELL_WORDS_LEAST = 9;
    private static final double CELL_WORDS_MOST = 16;

    private final Place place;
    private final List<Ink> inks = new ArrayList<>();
    private final List<Text> texts = new ArrayList<>();
    private final Notes notes;

    private MarkLayout(Place place) {
        this.place = place;
        this.notes = new Notes(place.plot(), LABEL);
    }

    static MarkLayout of(Figure figure, Place place) {
        MarkLayout inks = new MarkLayout(place);
        figure.series().forEach(inks::add);
        inks.notes.keepClearOf(inks.inks);
        inks.notes.place();
        inks.inks.addAll(inks.notes.leads());
        inks.texts.addAll(inks.notes.texts());
        return inks;
    }

    List<Ink> inks() {
        return inks;
    }

    List<Text> texts() {
        return texts;
    }

    /** The mark of a series in the legend. */
    static Ink key(Series series, At at) {
        if (series instanceof Series.Points points) {
            return new Dots(series.role(), points.shape(), BIG_DOT, List.of(at));
        } else if (series instanceof Series.Cards cards) {
            return new Dots(series.role(), cards.shape(), BIG_DOT, List.of(at));
        } else if (series instanceof Series.Rug) {
            return new Dots(series.role(), Series.Shape.CROSS, DOT, List.of(at));
        } else if (series instanceof Series.Line line) {
            return key(series.role(), line.dashed(), at);
        } else if (series instanceof Series.Ways ways) {
            return key(series.role(), ways.pen() == Series.Pen.DASHED, at);
        }
        boolean thin = series instanceof Series.Spans spans && spans.height() == Series.Height.THIN;
        Box box = new Box(at.x() - 10, at.y() - (thin ? 2 : 6), 19, thin ? 5 : 12);
        return new Boxes(series.role(), series instanceof Series.Cells, List.of(box));
    }

    private static Stroke key(Role role, boolean dashed, At at) {
        return new Stroke(
                role, dashed, List.of(new At(at.x() - 10, at.y()), new At(at.x() + 9, at.y())));
    }

    private void add(Series series) {
        if (series instanceof Series.Points points) {
            points(points);
        } else if (series instanceof Series.Line line) {
            inks.add(new Stroke(line.role(), line.dashed(), path(line)));
        } else if (series instanceof Series.Bars bars) {
            bars(bars);
        } else if (series instanceof Series.Spans spans) {
            spans(spans);
        } else if (series instanceof Series.Cards cards) {
            cards(cards);
        } else if (series instanceof Series.Links links) {
            links.links().forEach(link -> inks.add(lead(links.role(), link)));
        } else if (series instanceof Series.Ways ways) {
            ways.ways().forEach(way -> inks.add(way(ways, way)));
        } else if (series instanceof Series.Cells cells) {
            cells(cells);
        } else if (series instanceof Series.Rug rug) {
            rug(rug);
        }
    }

    private Ink way(Series.Ways ways, Series.Link way) {
        At from = place.at(way.from());
        At to = place.at(way.to());
        return ways.pen() == Series.Pen.THIN
                ? new Lead(ways.role(), from, to)
                : new Stroke(ways.role(), ways.pen() == Series.Pen.DASHED, List.of(from, to));
    }

    private void points(Series.Points points) {
        List<At> plain = new ArrayList<>();
        List<At> big = new ArrayList<>();
        for (Series.Point point : points.points()) {
            At at = place.at(point.at());
            (point.emphasised() ? big : plain).add(at);
            if (!point.note().isEmpty()) {
                notes.add(points.role(), point.note(), at);
            }
        }
        if (!plain.isEmpty()) {
            inks.add(new Dots(points.role(), points.shape(), DOT, plain));
        }
        if (!big.isEmpty()) {
            inks.add(new Dots(points.role(), points.shape(), BIG_DOT, big));
        }
    }

    private void cards(Series.Cards cards) {
        List<At> marks = new ArrayList<>();
        for (Series.Card card : cards.cards()) {
            Box frame = frame(card);
            inks.add(new Stroke(cards.role(), cards.dashed(), outline(frame)));
            At mark = new At(frame.x() + CARD_HEIGHT / 2, frame.y() + CARD_HEIGHT / 2);
            marks.add(mark);
            At words = new At(frame.x() + CARD_HEIGHT - 4, mark.y() + 5);
            texts.add(new Text(card.words(), words, Anchor.START, CARD));
        }
        inks.add(new Dots(cards.role(), cards.shape(), BIG_DOT, marks));
    }

    private void cells(Series.Cells cells) {
        double width = Math.abs(place.x(cells.width()) - place.x(0));
        double height = Math.abs(place.y(cells.height()) - place.y(0));
        List<Box> frames = new ArrayList<>();
        List<Box> boxes = new ArrayList<>();
        for (Series.Cell cell : cells.cells()) {
            At middle = place.at(cell.at());
            Box box = new Box(middle.x() - width / 2, middle.y() - height / 2, width, height);
            if (cell.framed()) {
                frames.add(box);
            }
            boxes.add(cell.framed() ? within(box, CELL_FRAME) : box);
            words(cell, middle, width - 2 * CELL_FRAME - 4, height);
        }
        if (!frames.isEmpty()) {
            inks.add(new Boxes(cells.role(), frames));
        }
        inks.add(new Boxes(cells.role(), true, boxes));
    }

    private static Box within(Box box, double margin) {
        return new Box(
                box.x() + margin,
                box.y() + margin,
                box.width() - 2 * margin,
                box.height() - 2 * margin);
    }

    /** Writes a text as large as the space permits, but not larger than others. */
    private void words(Series.Cell cell, At middle, double width, double height) {
        double size = Math.max(CELL_WORDS_LEAST, Math.min(CELL_WORDS_MOST, height / 3));
        boolean two = !cell.words().isEmpty();
        double base = middle.y() + (two ? -0.22 * size : 0.36 * size);
        cellText(cell.mark(), new At(middle.x(), base), new Look(size, true, false), width);
        if (two) {
            At below = new At(middle.x(), base + 1.2 * size);
            cellText(cell.words(), below, new Look(size, false, false), width);
        }
    }

    /** Writes a text in a smaller size if it is too wide, as long as it is legible. A part of it would mislead. */
    private void cellText(String words, At at, Look look, double width) {
        double wide =
                look.bold() ? TextWidth.bold(words, look.size()) : TextWidth.of(words, look.size());
        double size = Math.max(CELL_WORDS_LEAST, look.size() * Math.min(1, width / wide));
        Look smaller = new Look(size, look.bold(), false);
        if (TextWidth.of(words, smaller) <= width + 0.01) {
            texts.add(new Text(words, at, Anchor.MIDDLE, smaller));
        }
    }

    private Lead lead(Role role, Series.Link link) {
        At from = place.at(link.from());
        At to = place.at(link.to());
        return new Lead(
                role,
                new At(from.x(), from.y() + CARD_HEIGHT / 2),
                new At(to.x(), to.y() - CARD_HEIGHT / 2));
    }

    private Box frame(Series.Card card) {
        At middle = place.at(card.at());
        double width = CARD_HEIGHT + 4 + TextWidth.bold(card.words(), CARD.size());
        return new Box(middle.x() - width / 2, middle.y() - CARD_HEIGHT / 2, width, CARD_HEIGHT);
    }

    private static List<At> outline(Box box) {
        At corner = new At(box.x(), box.y());
        return List.of(
                corner,
                new At(box.right(), box.y()),
                new At(box.right(), box.bottom()),
                new At(box.x(), box.bottom()),
                corner);
    }

    private List<At> path(Series.Line line) {
        List<At> path = new ArrayList<>();
        for (Series.Vertex vertex : line.vertices()) {
            At at = place.at(vertex);
            if (line.stepped() && !path.isEmpty()) {
                path.add(new At(at.x(), path.get(path.size() - 1).y()));
            }
            path.add(at);
        }
        return path;
    }

    private void bars(Series.Bars bars) {
        List<Box> boxes = new ArrayList<>();
        for (Series.Vertex top : bars.tops()) {
            double left = place.x(top.x() - bars.width() / 2);
            double y = place.y(top.y());
            double width = place.x(top.x() + bars.width() / 2) - left;
            boxes.add(new Box(left, y, width, place.plot().bottom() - y));
        }
        inks.add(new Boxes(bars.role(), boxes));
    }

    private void spans(Series.Spans spans) {
        boolean thin = spans.height() == Series.Height.THIN;
        double lane = place.y(1) - place.y(0);
        List<Box> boxes = new ArrayList<>();
        for (Series.Span span : spans.spans()) {
            double top = place.y(span.lane()) + lane * (thin ? THIN_TOP : FULL_TOP);
            double left = place.x(span.from());
            // Even the shortest span is visible.
            double width = Math.max(2, place.x(span.to()) - left);
            boxes.add(new Box(left, top, width, lane * (thin ? THIN_HEIGHT : FULL_HEIGHT)));
            label(span.label(), left, top - 5);
        }
        inks.add(new Boxes(spans.role(), boxes));
    }

    /** Writes a label above the beginning of a span, unless another label is there. */
    private void label(String words, double x, double y) {
        double width = TextWidth.of(words, LABEL.size());
        double start = Math.min(x, place.plot().right() - width);
        boolean free = texts.stream()
                .noneMatch(other -> other.at().y() == y
                        && start < other.at().x() + TextWidth.of(other.words(), LABEL.size()) + 6
                        && other.at().x() < start + width + 6);
        if (free && !words.isEmpty()) {
            texts.add(new Text(words, new At(start, y), Anchor.START, LABEL));
        }
    }

    private void rug(Series.Rug rug) {
        double y = rug.edge() == Series.Edge.TOP
                ? place.plot().y() + RUG_INSET
                : place.plot().bottom() - RUG_INSET;
        // A cross at the very edge would be cut in half.
        double least = place.plot().x() + DOT;
        double most = place.plot().right() - DOT;
        List<At> places = rug.at().stream()
                .map(x -> new At(Math.max(least, Math.min(most, place.x(x))), y))
                .toList();
        inks.add(new Dots(rug.role(), Series.Shape.CROSS, DOT, places));
    }
}
