package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TimeScale;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Lettering;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.model.Style;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The messages of the stretches, as samples between the lanes: those that ended early, and heartbeats that went on. */
final class OutageArrows {

    private static final int OF_A_CLAIM_AT_MOST = 3;
    private static final double APART = 20;
    private static final double SLANT = 10;
    private static final double HALF_BAR = 11;

    private record Arrow(Segment line, Role role, boolean arrives, String label) {}

    private final TimeScale scale;
    private final Map<NodeId, Double> lanes;
    private final double cutY;
    private final List<Arrow> arrows = new ArrayList<>();

    /** Without a cut, its height is not a number. */
    OutageArrows(OutageScene scene, TimeScale scale, Map<NodeId, Double> lanes, double cutY) {
        this.scale = scale;
        this.lanes = lanes;
        this.cutY = cutY;
        for (OutageScene.Episode episode : scene.episodes()) {
            double right = scale.x(episode.time().toNanos());
            double room = Math.min(220, (right - scale.x(episode.time().fromNanos())) / 4);
            for (Claim claim : episode.claims()) {
                if (claim instanceof Path.Messages some) {
                    right -= room;
                    add(
                            some,
                            Math.max(
                                    scale.x(some.atNanos()),
                                    Math.min(right, scale.x(some.untilNanos()))));
                } else if (claim instanceof OutageClaim.HeartbeatsWentOn beats) {
                    right -= room;
                    add(
                            beats.leader(),
                            beats.followers(),
                            right,
                            SLANT,
                            Role.WRITE,
                            true,
                            "heartbeats go on");
                }
            }
        }
    }

    private void add(Path.Messages some, double x) {
        boolean slow = some.tookNanos() > 0 && some.end() == Path.End.LATE;
        double length = slow
                ? Math.max(
                        SLANT, scale.x(some.atNanos() + some.tookNanos()) - scale.x(some.atNanos()))
                : SLANT;
        String fate = switch (some.end()) {
            case LATE, UNDER_WAY ->
                slow ? SimTime.length(some.tookNanos()) + " on the way" : "delayed";
            case HELD -> "held back";
            case GIVEN_UP -> "too late";
            case RECEIVER_PAUSED, IGNORED -> "not taken up";
            case LOST, QUEUE_FULL, RECEIVER_DOWN -> "lost";
        };
        String what = some.purpose() == Path.Purpose.ANSWER
                ? "answers"
                : some.types().size() == 1 ? some.types().get(0) : "messages";
        // With several senders and receivers, a claim does not say which pairs it is about; one
        // sender is drawn.
        add(
                some.by().get(0),
                some.to(),
                x,
                length,
                Role.VIOLATION,
                slow || some.end() == Path.End.GIVEN_UP,
                slow ? fate : what + ": " + fate);
    }

    private void add(
            NodeId from,
            List<NodeId> to,
            double left,
            double length,
            Role role,
            boolean arrives,
            String label) {
        List<NodeId> shown = to.stream()
                .filter(one ->
                        !one.equals(from) && lanes.containsKey(one) && lanes.containsKey(from))
                .limit(length > APART ? 1 : OF_A_CLAIM_AT_MOST)
                .toList();
        for (int i = 0; i < shown.size(); i++) {
            double y = lanes.getOrDefault(from, 0.0);
            double endY = lanes.getOrDefault(shown.get(i), 0.0);
            double edge = endY > y ? HALF_BAR : -HALF_BAR;
            boolean cut = !arrives && (y - cutY) * (endY - cutY) < 0;
            double x = left + i * APART;
            arrows.add(new Arrow(
                    new Segment(
                            x,
                            y + edge,
                            Math.min(scale.right(), x + length),
                            cut ? cutY : endY - 1.25 * edge),
                    role,
                    arrives,
                    i == shown.size() - 1 ? label : ""));
        }
    }

    boolean cross(Box box) {
        return arrows.stream().anyMatch(arrow -> arrow.line.crosses(box));
    }

    void draw(Canvas canvas) {
        for (Arrow arrow : arrows) {
            Segment line = arrow.line;
            canvas.line(new Style.Paint(arrow.role, Pen.OUTLINE), line);
            if (arrow.arrives) {
                canvas.head(new Style.Paint(arrow.role, Pen.FULL), line);
            } else {
                canvas.add(new Mark.Dots(
                        new Style.Paint(arrow.role, Pen.THICK),
                        Shape.CROSS,
                        12,
                        List.of(new Position(line.endX(), line.endY()))));
            }
            Lettering look = Lettering.of(14, true, arrow.role);
            double x = line.x()
                    + 10
                    + (line.endX() - line.x()) * Math.min(1, 18 / Math.abs(line.endY() - line.y()));
            if (!arrow.label.isEmpty() && x + look.width(arrow.label) < scale.right()) {
                canvas.optionalText(
                        look,
                        Anchor.START,
                        x,
                        line.y() + (line.endY() > line.y() ? 15 : -5),
                        arrow.label);
            }
        }
    }
}
