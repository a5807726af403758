package dev.anachron.picture.view.story;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.Claim;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.TransactionClaim.Deadlock;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.explain.TransactionClaim.NoSerialOrder;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.explain.text.Narrator;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Draws the steps of transactions in columns, and beside them the cycle of dependencies or waits
 * that they form, if any.
 */
final class TransactionDiagram {
    private static final TextStyle HEAD = TextStyle.plain(16, true);

    private static final double CYCLE_WIDTH = 320;
    private static final double RADIUS = 19;
    private static final double ROW_HEIGHT = 34;

    private final Canvas canvas = new Canvas();
    private final Narrator narrator;
    private final List<Claim> story;

    /** A transaction in a cycle, with the arrow to the next one. */
    private record Link(String name, String label, Role role) {
        static Link before(Dependency edge) {
            return new Link(
                    edge.from().who().name(),
                    CellSentences.reason(edge),
                    ScheduleArrows.role(edge));
        }

        static Link waiting(TransactionStepClaim wait) {
            return new Link(wait.who().name(), CellSentences.waiting(wait), Role.INDETERMINATE);
        }
    }

    TransactionDiagram(Judged judged, List<Claim> story) {
        this.narrator = new Narrator(judged.dossier());
        this.story = story;
    }

    /** The diagram of a story; empty if the story has no steps of transactions. */
    static Optional<StoryDiagram> of(Judged judged, List<Claim> story) {
        return story.stream().anyMatch(TransactionClaim.OfTransaction.class::isInstance)
                ? Optional.of(StoryDiagram.of(
                        PictureKind.TRANSACTIONS,
                        width -> new TransactionDiagram(judged, story).wide(width, ROW_HEIGHT),
                        new TransactionDiagram(judged, story).narrow()))
                : Optional.empty();
    }

    Drawing wide(double width, double row) {
        double cycleBottom = drawCycleIfAny(width - CYCLE_WIDTH, 0, row);
        double height = new Schedule(
                        canvas, narrator, story, width - (cycleBottom > 0 ? CYCLE_WIDTH + 30 : 2))
                .draw(row);
        return drawing("diagram wide", width, Math.max(cycleBottom, height));
    }

    private Drawing narrow() {
        double height = new Schedule(canvas, narrator, story, StoryDiagram.NARROW).draw(ROW_HEIGHT);
        return drawing(
                "diagram narrow", StoryDiagram.NARROW, drawCycleIfAny(0, height + 8, ROW_HEIGHT));
    }

    private Drawing drawing(String classes, double width, double height) {
        String description = narrator.sentences(story).stream()
                .map(Evidence::text)
                .collect(Collectors.joining(" "));
        return canvas.drawing(new Style.Classes(classes), width, height + 2, "", description);
    }

    /** Draws the cycle, if there is one, and returns its lower end. */
    private double drawCycleIfAny(double x, double top, double row) {
        for (Claim claim : story) {
            if (claim instanceof NoSerialOrder order) {
                List<Link> links = order.cycle().stream().map(Link::before).toList();
                return drawCycle("Impossible: each before the next", links, x, top, row);
            } else if (claim instanceof Deadlock deadlock) {
                List<Link> links = deadlock.waits().stream().map(Link::waiting).toList();
                return drawCycle("Deadlock: each waits for the next", links, x, top, row);
            }
        }
        return top;
    }

    /** The transactions below each other, with an arrow back from the last to the first. */
    private double drawCycle(String title, List<Link> links, double left, double top, double row) {
        canvas.text(HEAD, left, top + 19, title);
        double step = Math.max(54, Math.min(96 * row / ROW_HEIGHT, 300.0 / links.size()));
        double x = left + 46;
        double first = top + 58;
        for (int i = 0; i < links.size(); i++) {
            Link link = links.get(i);
            double y = first + i * step;
            canvas.add(Mark.Dots.circle(new Style.Paint(Role.FAINT, Pen.PALE), 2 * RADIUS, x, y));
            canvas.text(HEAD, Anchor.MIDDLE, x, y + 6, link.name());
            TextStyle look = TextStyle.of(
                    14, true, link.role() == Role.VIOLATION ? Role.VIOLATION : Role.MARK);
            canvas.cutText(
                    look, Anchor.START, x + 16, y + step / 2 + 5, link.label(), CYCLE_WIDTH - 64);
            double turn = y + step * 0.7;
            List<Segment> lines = i + 1 < links.size()
                    ? List.of(new Segment(x, y + RADIUS, x, y + step - RADIUS))
                    : List.of(
                            new Segment(x, y + RADIUS, x, turn),
                            Segment.level(x, left + 4, turn),
                            new Segment(left + 4, turn, left + 4, first),
                            Segment.level(left + 4, x - RADIUS, first));
            canvas.add(new Mark.Lines(new Style.Paint(link.role(), Pen.OUTLINE), lines));
            canvas.head(new Style.Paint(link.role(), Pen.FULL), lines.getLast());
        }
        return first + (links.size() - 0.25) * step;
    }
}
