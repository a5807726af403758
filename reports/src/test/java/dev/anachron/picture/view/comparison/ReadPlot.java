package dev.anachron.picture.view.comparison;

import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a slide of a dot plot only by the places of its texts and marks. */
record ReadPlot(Drawing plot) {
    /**
     * A printed number.
     *
     * @param place the heading of its block, the names left of it, and the heading of its panel;
     *     the last two without spaces
     * @param fraction the place of its dot between the first and the last line of the grid; NaN
     *     without a dot
     * @param steps the gaps between those lines
     * @param end the label of the last line; empty if it has none
     */
    record Printed(
            List<String> place,
            String text,
            boolean arrowhead,
            double fraction,
            int steps,
            String end) {}

    /** The room that the dots and arrowheads take. */
    static List<Box> dots(Drawing plot) {
        List<Box> dots = new ArrayList<>();
        for (Mark mark : plot.marks()) {
            if (mark instanceof Mark.Dots dot) {
                dots.add(Box.around(dot.places()).grown(dot.size() / 2, dot.size() / 2));
            } else if (mark instanceof Mark.Polyline arrowhead) {
                dots.add(Box.around(arrowhead.places()));
            }
        }
        return dots;
    }

    List<Printed> numbers() {
        List<Printed> numbers = new ArrayList<>();
        List<Box> dots = dots(plot);
        for (int i = 1; i < plot.marks().size(); i++) {
            if (plot.marks().get(i - 1) instanceof Mark.Boxes background
                    && plot.marks().get(i) instanceof Mark.Lines grid
                    && grid.lines().size() > 1) {
                Box panel = background.boxes().getFirst();
                texts(text -> holds(panel, text.box()))
                        .forEach(text -> numbers.add(number(text, panel, grid.lines(), dots)));
            }
        }
        return numbers;
    }

    private Printed number(Text text, Box panel, List<Segment> grid, List<Box> dots) {
        Box beside = text.box().grown(text.lettering().size() / 2, 0);
        Optional<Position> dot = dots.stream()
                .filter(box -> holds(panel, box) && box.overlaps(beside))
                .map(ReadPlot::middle)
                .findFirst();
        boolean arrowhead = plot.marks().stream()
                .anyMatch(mark -> mark instanceof Mark.Polyline head
                        && dot.equals(Optional.of(middle(Box.around(head.places())))));
        double from = grid.getFirst().x();
        double to = grid.getLast().x();
        return new Printed(
                List.of(phase(panel), names(text), heading(panel)),
                text.words(),
                arrowhead,
                dot.map(at -> (at.x() - from) / (to - from)).orElse(Double.NaN),
                grid.size() - 1,
                joined(texts(label -> label.anchor() == Anchor.END
                        && label.box().y() < panels().bottom() + 12
                        && isIn(panel, label))));
    }

    /** The area of all panels. */
    private Box panels() {
        return Box.around(plot.marks().stream()
                .filter(Mark.Boxes.class::isInstance)
                .map(mark -> ((Mark.Boxes) mark).boxes().getFirst())
                .flatMap(box -> Stream.of(
                        new Position(box.x(), box.y()), new Position(box.right(), box.bottom())))
                .toList());
    }

    private String phase(Box panel) {
        return joined(texts(text -> text.lettering().bold()
                && text.at().x() == Frame.MARGIN
                && Math.abs(panel.y() - text.at().y()) < 8));
    }

    private String heading(Box panel) {
        return joined(texts(text -> text.lettering().bold() && text.at().x() == panel.x()))
                .replace(" ", "");
    }

    /**
     * In each column of names, the last one that begins no lower than the number. A name's lines
     * follow each other.
     */
    private String names(Text number) {
        Box panels = panels();
        SortedMap<Double, String> names = new TreeMap<>();
        Text previous = number;
        boolean counts = false;
        for (Text text : texts(name -> !name.lettering().bold()
                && name.at().x() < panels.x()
                && name.at().y() > panels.y()
                && name.at().y() < panels.bottom())) {
            boolean continues = text.at().x() == previous.at().x()
                    && Math.abs(text.at().y() - previous.at().y() - Frame.line(text.lettering()))
                            < 0.01;
            counts = continues ? counts : text.at().y() < number.at().y() + 1;
            if (counts) {
                names.merge(
                        text.at().x(),
                        text.words(),
                        (before, line) -> continues ? before + line : line);
            }
            previous = text;
        }
        return String.join("", names.values()).replaceAll("[ *†]", "");
    }

    private List<Text> texts(Predicate<Text> wanted) {
        return plot.texts().stream().filter(wanted).toList();
    }

    private static String joined(List<Text> texts) {
        return texts.stream().map(Text::words).collect(Collectors.joining());
    }

    private static boolean isIn(Box panel, Text text) {
        return panel.x() < text.at().x() && text.at().x() < panel.right();
    }

    private static boolean holds(Box outer, Box inner) {
        return outer.x() <= inner.x() + 0.01
                && inner.right() <= outer.right() + 0.01
                && outer.y() <= inner.y()
                && inner.bottom() <= outer.bottom();
    }

    private static Position middle(Box box) {
        return new Position(box.x() + box.width() / 2, box.y() + box.height() / 2);
    }
}
