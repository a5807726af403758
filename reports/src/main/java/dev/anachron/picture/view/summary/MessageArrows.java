package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.NamedMessages.Named;
import dev.anachron.report.messages.Arrow;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Draws the messages of a story as labelled arrows between the lanes of a {@link LanePicture}, and
 * records which parties they touch.
 */
final class MessageArrows {

    /** More messages between nodes would be unreadable. */
    private static final int MAX_BETWEEN_NODES = 16;

    /** The distance from its receiver at which a message ends that does not arrive. */
    private static final double STOP_GAP = 9;

    private final NodeMoments nodeMoments;
    private final KeyEvents keyEvents;
    private final MessageCauses messages;
    private final Canvas canvas;
    private final BrokenTimeAxis axis;
    private final Lanes lanes;
    private final StateBars bars;
    private final boolean narrow;
    private final Set<Arrow> drawn = new HashSet<>();
    private final Set<Integer> parties = new TreeSet<>();
    private final Set<Integer> sendersOfLost = new TreeSet<>();

    MessageArrows(
            KeyEvents keyEvents,
            NodeMoments nodeMoments,
            Canvas canvas,
            BrokenTimeAxis axis,
            Lanes lanes,
            StateBars bars,
            boolean narrow) {
        this.nodeMoments = nodeMoments;
        this.keyEvents = keyEvents;
        this.messages = keyEvents.messages();
        this.canvas = canvas;
        this.axis = axis;
        this.lanes = lanes;
        this.bars = bars;
        this.narrow = narrow;
    }

    /**
     * Draws the messages that the story names, then those of its clients, and then others while
     * there is room.
     */
    void draw() {
        Map<Arrow, DrawnOperation> ofClients = new LinkedHashMap<>();
        List<Arrow> others = new ArrayList<>(nodeMoments.causes);
        for (DrawnOperation call : keyEvents.calls()) {
            for (Arrow message : messages.belongingTo(call)) {
                if (messages.isBetweenNodes(message)) {
                    others.add(message);
                } else {
                    ofClients.put(message, call);
                }
            }
        }
        Set<List<Object>> labels = new HashSet<>();
        for (Named named : nodeMoments.named) {
            Arrow message = named.message();
            DrawnOperation call = ofClients.get(message);
            if (isDrawable(message)) {
                Segment line =
                        draw(message, Styles.MESSAGE, call != null && isWrong(message, call));
                if (labels.add(List.of(
                        message.from(),
                        axis.panel(message.sentNanos()),
                        named.name(),
                        message.fate()))) {
                    label(named, line);
                }
            }
        }
        ofClients.forEach((message, call) -> {
            if (isDrawable(message) && axis.panel(message.sentNanos()) >= 0) {
                boolean wrong = isWrong(message, call);
                Segment line = draw(message, Styles.MESSAGE, wrong);
                // A request that was sent again and again is named once.
                if (!message.lost()
                        && (wrong
                                || messages.from(message) != call.client()
                                || labels.add(
                                        List.of(call.id(), axis.panel(message.sentNanos()))))) {
                    label(call, message, wrong, line);
                }
            }
        });
        others.stream()
                .distinct()
                .filter(arrow -> isDrawable(arrow)
                        && axis.panel(arrow.sentNanos()) >= 0
                        && (arrow.lost() || axis.panel(messages.endedNanos(arrow)) >= 0))
                .limit(MAX_BETWEEN_NODES)
                .forEach(message -> draw(message, Styles.MINOR_MESSAGE, false));
    }

    /** The senders and receivers of the drawn messages. */
    Set<Integer> parties() {
        return parties;
    }

    /** Whether a message has a place in the picture, and is not drawn yet. */
    private boolean isDrawable(Arrow message) {
        return lanes.has(messages.from(message))
                && lanes.has(messages.to(message))
                && !message.from().equals(message.to())
                && !drawn.contains(message)
                && (axis.panel(message.sentNanos()) >= 0
                        || (message.came() && axis.panel(message.handledNanos()) >= 0));
    }

    /** Whether the message is the wrong answer, or the request that should have been refused. */
    private boolean isWrong(Arrow message, DrawnOperation call) {
        PictureSubject subject = keyEvents.subject();
        return call.id() == subject.wrong()
                && message.came()
                && (messages.from(message) == call.client()
                        ? subject.kind().ofRequest()
                        : subject.kind().ofRead() && isAnswer(message, call));
    }

    private boolean isAnswer(Arrow message, DrawnOperation call) {
        return messages.answer(call).filter(message::equals).isPresent();
    }

    private Segment draw(Arrow message, Style style, boolean wrong) {
        drawn.add(message);
        parties.add(messages.from(message));
        // Of the messages that a sender lost, one needs its receiver's lane.
        if (!message.lost() || sendersOfLost.add(messages.from(message))) {
            parties.add(messages.to(message));
        }
        Segment line = line(message);
        canvas.line(wrong ? Styles.MESSAGE.and(Styles.WRONG) : style, line);
        canvas.keepClear(line, wrong);
        if (message.lost()) {
            canvas.add(Mark.Dots.cross(Styles.LOST, 8, line.end()), "lost");
            canvas.keepClear(new Box(line.endX(), line.endY(), 0, 0).grown(STOP_GAP, STOP_GAP / 2));
        } else {
            canvas.head(wrong ? Styles.HEAD.and(Styles.WRONG) : Styles.HEAD, line);
        }
        return line;
    }

    /**
     * A message that is lost, or still under way after the last panel, ends before its receiver's
     * lane.
     */
    private Segment line(Arrow message) {
        int from = messages.from(message);
        int to = messages.to(message);
        double down = Math.signum(lanes.y(to) - lanes.y(from));
        double x = axis.x(message.sentNanos());
        double y = lanes.y(from) + down * bars.edge(from, x);
        double endX = axis.x(message.lost() ? message.sentNanos() : messages.endedNanos(message));
        double endY = lanes.y(to) - down * bars.edge(to, endX);
        if (message.lost()) {
            double stop = lanes.crosses(message, from, to)
                    ? lanes.cutY() - down * 5
                    : endY - down * STOP_GAP;
            return new Segment(x, y, x + Math.min(24, Math.abs(stop - y) * 0.4), stop);
        }
        boolean arrives = message.came() && axis.next(message.handledNanos()) >= 0;
        return new Segment(x, y, endX, arrives ? endY : endY - down * STOP_GAP);
    }

    private void label(Named named, Segment line) {
        Position at = named.message().lost() ? line.end() : line.at(0.5);
        canvas.label(
                Styles.NOTE,
                Anchor.MIDDLE,
                at.x(),
                at.y() + 4.5,
                Label.Reach.nearby(axis.left().getFirst(), axis.right()),
                named.label(),
                "");
    }

    private void label(DrawnOperation call, Arrow message, boolean wrong, Segment line) {
        String token =
                narrow || call.token() <= Command.Write.NO_TOKEN ? "" : ", token " + call.token();
        boolean itemReturned = wrong && keyEvents.subject().kind() == PictureSubject.Kind.RETURNED;
        String plainText = itemReturned ? keyEvents.returnedItem() : words(call, message);
        boolean showsToken = messages.from(message) == call.client() ? !call.locks() : call.locks();

        if (plainText.isEmpty() || (narrow && !wrong)) {
            return;
        }
        double left = axis.left().get(Math.max(0, axis.panel(message.sentNanos())));
        canvas.label(
                wrong ? Styles.BIG.and(Styles.ERROR).and(Styles.ON_GROUND) : Styles.NOTE,
                Anchor.MIDDLE,
                line.at(0.5).x(),
                line.at(0.5).y() + 4.5,
                Label.Reach.nearby(left, Math.max(line.endX(), left + axis.width())),
                plainText + (showsToken ? token : ""),
                plainText,
                narrow ? "" : plainText);
    }

    private String words(DrawnOperation call, Arrow message) {
        boolean asks = messages.from(message) == call.client();
        if (call.isTransaction()) {
            return ""; // the transaction's bar shows all its words
        }
        if (asks
                && !(message.message() instanceof Request)
                && message.sentNanos() > call.invokedNanos()) {
            return ""; // a later message of an operation with several steps
        }
        if (asks) {
            return call.read()
                    ? "value?"
                    : call.takes()
                            ? "take " + call.key()
                            : call.command().function()
                                    + (call.argument().isEmpty()
                                            ? ""
                                            : " " + Captions.brief(call.argument()));
        }
        if (!isAnswer(message, call) || !call.ok()) {
            return call.read()
                            && messages.results(call).contains(message)
                            && message.message() instanceof Response.Done other
                    ? Captions.found(other.value())
                    : "";
        }
        if (call.locks()) {
            return "yes";
        }
        boolean sum = call.adds() && !call.result().isEmpty();
        return call.read() ? Captions.found(call) : sum ? "done: " + call.result() : "done";
    }
}
