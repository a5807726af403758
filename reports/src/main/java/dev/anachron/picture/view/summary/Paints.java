package dev.anachron.picture.view.summary;

import dev.anachron.picture.layout.Marks;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.story.StoryDiagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Replaces the {@link Styles} of a drawing by paints, for files that have no style sheet. */
public final class Paints {
    private static final double FAULT_HEIGHT = 7;
    private static final double STRIPE_WIDTH = 5;
    private static final Paint PAPER = fill(Role.PAPER);

    /** The paints of a mark, the lowest first. */
    private static final Map<Style, List<Paint>> PAINTS_BY_STYLE = Map.ofEntries(
            entry(Styles.GROUND, fill(Role.PANEL)),
            entry(Styles.GRID, new Paint(Role.GRID, Pen.THIN)),
            entry(Styles.LANE, new Paint(Role.FAINT, Pen.THIN)),
            entry(Styles.LENS, new Paint(Role.MARK, Pen.OUTLINE)),
            entry(Styles.NUMBER, fill(Role.MARK)),
            entry(Styles.ANSWERS, fill(Role.PLAIN)),
            entry(Styles.WRONG, fill(Role.VIOLATION)),
            entry(Styles.FAULT, fill(Role.FAULT)),
            entry(Styles.FAULT_STRIPES, fill(Role.MARK)),
            entry(Styles.HAS, PAPER, new Paint(Role.GRID, Pen.THIN)),
            entry(Styles.LEADS, fill(Role.LEADER)),
            entry(Styles.BELIEVES, PAPER, new Paint(Role.LEADER, Pen.DASHED)),
            entry(Styles.MESSAGE, new Paint(Role.MARK, Pen.OUTLINE)),
            entry(Styles.MESSAGE.and(Styles.WRONG), new Paint(Role.VIOLATION, Pen.HEAVY)),
            entry(Styles.MINOR_MESSAGE, new Paint(Role.PLAIN, Pen.THIN)),
            entry(Styles.HEAD, fill(Role.MARK)),
            entry(Styles.HEAD.and(Styles.WRONG), fill(Role.VIOLATION)),
            entry(Styles.LOST, new Paint(Role.MARK, Pen.THICK)),
            entry(Styles.ORDER, new Paint(Role.VIOLATION, Pen.DASHED)));

    /** The heights of level lines that are thicker than any pen. */
    private static final Map<Style, Double> BAND_HEIGHTS =
            Map.of(Styles.ANSWERS, 9.0, Styles.WRONG, 18.0, Styles.FAULT, FAULT_HEIGHT);

    private final List<Mark> marks = new ArrayList<>();
    private final List<Text> texts = new ArrayList<>();

    private Paints() {}

    /**
     * The drawing with paints only. Marks of unknown classes, which a stored page may have, are
     * left out.
     */
    public static Drawing of(Drawing drawing) {
        Paints painted = new Paints();
        Mark.simple(drawing.marks()).forEach(painted::add);
        drawing.texts().forEach(painted::add);
        return drawing.with(painted.marks, painted.texts);
    }

    private static Map.Entry<Style, List<Paint>> entry(Style style, Paint... paints) {
        return Map.entry(style, List.of(paints));
    }

    private static Paint fill(Role role) {
        return new Paint(role, Pen.FULL);
    }

    private void add(Mark.Simple mark) {
        if (mark.style() instanceof Paint) {
            marks.add(mark);
            return;
        }
        Mark.Simple shape = mark instanceof Mark.Lines lines ? outline(lines) : mark;
        PAINTS_BY_STYLE
                .getOrDefault(mark.style(), List.of())
                .forEach(paint -> marks.add(Marks.styled(shape, paint)));
    }

    private static Mark.Simple outline(Mark.Lines mark) {
        if (mark.style().equals(Styles.FAULT_STRIPES)) {
            return new Mark.Polyline(
                    mark.style(),
                    mark.lines().stream()
                            .flatMap(line -> stripes(line).stream())
                            .toList(),
                    true);
        }
        double height = BAND_HEIGHTS.getOrDefault(mark.style(), 0.0);
        List<Box> bands = mark.lines().stream()
                .map(line ->
                        new Box(line.x(), line.y() - height / 2, line.endX() - line.x(), height))
                .toList();
        return height == 0 ? mark : new Mark.Boxes(mark.style(), bands);
    }

    /** The corners of slanted stripes, as far as a picture reaches. */
    private static List<Position> stripes(Segment line) {
        List<Position> corners = new ArrayList<>();
        double end = Math.min(line.endX(), StoryDiagram.WIDE) - 2 * STRIPE_WIDTH;
        for (double x = Math.max(0, line.x()); x <= end; x += 2 * STRIPE_WIDTH + 1) {
            corners.add(new Position(x, line.y() + FAULT_HEIGHT / 2));
            corners.add(new Position(x + STRIPE_WIDTH, line.y() - FAULT_HEIGHT / 2));
            corners.add(new Position(x + 2 * STRIPE_WIDTH, line.y() - FAULT_HEIGHT / 2));
            corners.add(new Position(x + STRIPE_WIDTH, line.y() + FAULT_HEIGHT / 2));
        }
        return corners;
    }

    private void add(Text text) {
        TextStyle look = text.lettering();
        if (has(look, Styles.ON_GROUND) || has(look, Styles.ON_LIGHT)) {
            Paint ground = has(look, Styles.ON_GROUND) ? fill(Role.PANEL) : PAPER;
            marks.add(new Mark.Boxes(ground, List.of(text.box().grown(1, 0))));
        }
        Text.Rest rest = text.rest();
        if (rest.words().isEmpty()) {
            texts.add(new Text(text.words(), text.at(), text.anchor(), painted(look)));
            return;
        }
        Position start = new Position(text.box().x(), text.at().y());
        texts.add(new Text(text.words(), start, Anchor.START, painted(look)));
        texts.add(new Text(rest.words(), start, Anchor.START, painted(rest.lettering()))
                .moved(look.width(text.words()) + Text.Rest.GAP, 0));
    }

    private static TextStyle painted(TextStyle look) {
        return look.style() instanceof Paint
                ? look
                : TextStyle.of(look.size(), look.bold(), colour(look));
    }

    private static Role colour(TextStyle look) {
        if (has(look, Styles.ON_DARK)) {
            return Role.PAPER;
        } else if (has(look, Styles.ERROR)) {
            return Role.VIOLATION;
        }
        return look.bold() ? Role.MARK : Role.PLAIN;
    }

    private static boolean has(TextStyle look, Style.Classes name) {
        return look.style() instanceof Style.Classes classes
                && List.of(classes.names().split(" ", -1)).contains(name.names());
    }
}
