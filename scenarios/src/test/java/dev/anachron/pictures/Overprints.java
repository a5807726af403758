package dev.anachron.pictures;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.model.Text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds what is printed over what in a space-time diagram, from its marks and texts. */
final class Overprints {
    /** A quoted text, a set or a list may be shortened, since it shows where it begins. */
    private static final Pattern VALUE = Pattern.compile("\"[^\"]*\"?|\\{[^}]*}?|\\[[^]]*]?");

    /** Elsewhere an ellipsis may stand between words, or for the middle of a name. */
    private static final Pattern CUT = Pattern.compile("^…|\\d…|…\\d|\\S…(?![\\w/-])");

    private final Drawing drawing;
    private final List<Segment> lines = new ArrayList<>();
    private final List<Segment> arrows = new ArrayList<>();
    private final List<Segment> edgesOfHeads = new ArrayList<>();
    private final List<Box> crosses = new ArrayList<>();
    private final List<Box> bars = new ArrayList<>();

    private Overprints(Picture picture) {
        this.drawing = picture.diagrams().isEmpty() ? Drawing.NONE : picture.drawing();
        for (Mark.Simple mark : Mark.simple(drawing.marks())) {
            Role role = ((Paint) mark.style()).role();
            switch (mark) {
                case Mark.Lines(var _, List<Segment> pieces) -> add(pieces, role);
                case Mark.Polyline(var _, List<Position> corners, var _) ->
                    IntStream.range(0, 3)
                            .forEach(i -> edgesOfHeads.add(
                                    Segment.between(corners.get(i), corners.get((i + 1) % 3))));
                case Mark.Dots(var _, var _, double size, List<Position> places) ->
                    places.forEach(at ->
                            crosses.add(new Box(at.x(), at.y(), 0, 0).grown(size / 2, size / 2)));
                case Mark.Boxes(var _, List<Box> boxes) ->
                    bars.addAll(role == Role.PAPER ? List.of() : boxes);
                case Mark.Curve _ -> throw new AssertionError("a diagram has no curves");
            }
        }
    }

    /** Faint lines are lanes, or tie a label to its mark. An arrow may be in several pieces. */
    private void add(List<Segment> pieces, Role role) {
        if (role != Role.FAINT && !pieces.isEmpty()) {
            lines.addAll(pieces);
            Segment first = pieces.getFirst();
            Segment last = pieces.getLast();
            if (first.y() != last.endY()) {
                arrows.add(new Segment(first.x(), first.y(), last.endX(), last.endY()));
            }
        }
    }

    /** What no picture may have. */
    static List<String> in(Picture picture) {
        Overprints marks = new Overprints(picture);
        List<String> wrong = new ArrayList<>();
        for (Text text : marks.drawing.texts()) {
            Box box = text.box();
            if (marks.edgesOfHeads.stream().anyMatch(edge -> edge.crosses(box))) {
                wrong.add("a head is under " + text.words());
            }
            if (marks.crosses.stream().anyMatch(box::overlaps)) {
                wrong.add("a cross is under " + text.words());
            }
            if (marks.lines.stream().anyMatch(line -> line.crosses(box))) {
                wrong.add("a line strikes " + text.words());
            }
            if (CUT.matcher(VALUE.matcher(text.words()).replaceAll("value")).find()) {
                wrong.add("cut: " + text.words());
            }
        }
        return wrong;
    }

    /**
     * The labels that interrupt an arrow, and so seem to name it, and those that found no place.
     */
    static List<String> misplaced(Picture picture) {
        Overprints marks = new Overprints(picture);
        List<String> found = new ArrayList<>();
        marks.drawing.omitted().forEach(words -> found.add("no place for " + words));
        marks.drawing.texts().stream()
                .filter(text -> !marks.isOfLane(text))
                .filter(text -> marks.arrows.stream().anyMatch(one -> one.crosses(text.box())))
                .forEach(text -> found.add("on an arrow: " + text.words()));
        return found;
    }

    /** A request is bold, and a state lies on its bar, which may have stripes. */
    private boolean isOfLane(Text text) {
        Box box = text.box();
        return text.lettering().bold()
                || (isOnBar(box.x(), box.y()) && isOnBar(box.x(), box.bottom()));
    }

    private boolean isOnBar(double x, double y) {
        return bars.stream().anyMatch(new Box(x, y, 0, 0)::overlaps);
    }
}
