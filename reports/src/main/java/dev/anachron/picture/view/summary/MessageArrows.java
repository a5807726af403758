package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.summary.FilmRecords.DrawnMessage;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Draws the messages of the story. */
final class MessageArrows {

    /** More messages between nodes would be unreadable. */
    private static final int BETWEEN_NODES = 16;

    private final FilmRecords records;
    private final KeyEvents keyEvents;
    private final Canvas canvas;
    private final BrokenTimeAxis axis;
    private final Lanes lanes;
    private final StateBars bars;
    private final boolean narrow;
    private final ValuePropagation news;
    private final String missed;
    private final Set<Integer> parties = new TreeSet<>();
    private final Set<Integer> sendersOfLost = new TreeSet<>();

    MessageArrows(
            FilmRecords records,
            KeyEvents keyEvents,
            Canvas canvas,
            BrokenTimeAxis axis,
            Lanes lanes,
            StateBars bars,
            boolean narrow) {
        this.records = records;
        this.keyEvents = keyEvents;
        this.canvas = canvas;
        this.axis = axis;
        this.lanes = lanes;
        this.bars = bars;
        this.narrow = narrow;
        this.news = new ValuePropagation(records, keyEvents.key());
        this.missed = keyEvents.missed().map(ValuePropagation::value).orElse("");
    }

    void draw() {
        int between = 0;
        for (DrawnMessage message : records.messages()) {
            if (!lanes.has(message.from())
                    || !lanes.has(message.to())
                    || message.from() == message.to()
                    || axis.panel(message.sentNanos()) < 0) {
                continue;
            }
            Optional<DrawnOperation> call = keyEvents.calls().stream()
                    .filter(one -> speaks(one, message))
                    .findFirst();
            String brought = brought(message);
            boolean ends =
                    message.lost() || axis.panel(message.endedNanos()) >= 0 || !brought.isEmpty();
            boolean told = call.isPresent()
                    || !brought.isEmpty()
                    || keyEvents.carriers().contains(message)
                    || isBusy(message)
                    || elects(message)
                    || keyEvents.subject().feats().stream()
                            .anyMatch(one -> message.led(records, one))
                    || keyEvents.calls().stream().anyMatch(one -> serves(one, message));
            if (told && ends && (call.isPresent() || between++ < BETWEEN_NODES)) {
                drawMessage(message, call, brought);
            }
        }
    }

    /** Whether nodes exchange it while a client waits in vain. */
    private boolean isBusy(DrawnMessage message) {
        long since = message.sentNanos() - keyEvents.idleNanos();
        return keyEvents.idleNanos() >= 0
                && since >= 0
                && since <= Panels.BUSY
                && betweenNodes(message);
    }

    private boolean betweenNodes(DrawnMessage message) {
        return !records.isClient(message.from()) && !records.isClient(message.to());
    }

    /** The value that a message brought, if it matters in the story. */
    private String brought(DrawnMessage message) {
        if (records.cause() instanceof PictureCause.Merge merge) {
            return keyEvents.carriers().contains(message) ? merge.item() : "";
        }
        String value = news.of(message);
        return value.equals(missed) || keyEvents.carriers().contains(message) ? value : "";
    }

    /** The senders and receivers of the messages that it has drawn. */
    Set<Integer> parties() {
        return parties;
    }

    /** Whether it is the request of the client, or the answer to it. */
    private static boolean speaks(DrawnOperation call, DrawnMessage message) {
        return (message.from() == call.client() || message.to() == call.client())
                && message.sentNanos() >= call.invokedNanos()
                && message.sentNanos() < call.returnedNanos()
                && message.endedNanos() <= call.returnedNanos();
    }

    /** Whether it decided an election that is shown. */
    private boolean elects(DrawnMessage message) {
        return records.film().reigns().stream()
                .filter(reign -> message.from() == reign.party() || message.to() == reign.party())
                .filter(reign -> betweenNodes(message))
                .filter(reign -> axis.panel(reign.fromNanos()) >= 0
                        && axis.panel(reign.fromNanos()) == axis.panel(message.sentNanos()))
                .anyMatch(reign -> message.sentNanos() < reign.fromNanos()
                        && message.endedNanos() <= reign.fromNanos());
    }

    /** Whether the node that was asked needed it for its answer. */
    private boolean serves(DrawnOperation call, DrawnMessage message) {
        int node = call.servedBy();
        if (!betweenNodes(message) || (message.from() != node && message.to() != node)) {
            return false;
        }
        long asked = time(call.client(), node, call, true);
        long answered = time(node, call.client(), call, false);
        if (message.sentNanos() < asked || message.sentNanos() > answered) {
            return false;
        }
        boolean reply = message.to() == node && message.endedNanos() <= answered;
        return reply || (message.from() == node && (!call.read() || isAnswered(message, answered)));
    }

    private boolean isAnswered(DrawnMessage message, long answered) {
        return !message.lost()
                && records.messages().stream()
                        .anyMatch(one -> one.from() == message.to()
                                && one.to() == message.from()
                                && one.sentNanos() >= message.endedNanos()
                                && one.endedNanos() <= answered);
    }

    /** When the request arrived, or the answer was sent. */
    private long time(int from, int to, DrawnOperation call, boolean arrival) {
        return records.messages().stream()
                .filter(one -> one.from() == from && one.to() == to)
                .filter(one -> one.sentNanos() >= call.invokedNanos()
                        && one.endedNanos() <= call.returnedNanos())
                .mapToLong(one -> arrival ? one.endedNanos() : one.sentNanos())
                .findFirst()
                .orElse(arrival ? call.invokedNanos() : call.returnedNanos());
    }

    private void drawMessage(DrawnMessage message, Optional<DrawnOperation> call, String brought) {
        int begin = axis.panel(message.sentNanos());
        double down = Math.signum(lanes.of(message.to()) - lanes.of(message.from()));
        double x = axis.x(begin, message.sentNanos());
        double y = lanes.of(message.from()) + down * bars.edge(message.from(), x);
        double endY = lanes.of(message.to());
        parties.add(message.from());
        // Of the messages that a sender lost, one needs its receiver's lane.
        if (!message.lost() || sendersOfLost.add(message.from())) {
            parties.add(message.to());
        }
        if (message.lost()) {
            boolean cut = lanes.crosses(message.from(), message.to());
            double stop = cut ? lanes.cutY() - down * 5 : (y + endY) / 2;
            double stopX = x + Math.min(24, Math.abs(stop - y) * 0.4);
            drawLine(new Segment(x, y, stopX, stop), call.isPresent(), false);
            canvas.add(
                    new Mark.Dots(Styles.LOST, Shape.CROSS, 8, List.of(new Position(stopX, stop))),
                    "lost");
            return;
        }
        if (message.fate() == FilmRecords.Fate.UNDER_WAY) { // whether it came is not known
            double stop = (y + endY) / 2;
            double stopX = x + Math.min(60, Math.abs(stop - y));
            drawLine(new Segment(x, y, stopX, stop), call.isPresent(), false);
            call.ifPresent(one -> label(one, message, false, new Segment(x, y, stopX, stop)));
            return;
        }
        int end = axis.panel(message.endedNanos());
        boolean wrong = call.filter(one -> one.id() == keyEvents.subject().wrong()
                                && message.to() == one.client()
                                && message.endedNanos() == one.returnedNanos()
                                && keyEvents.subject().kind().ofRead())
                        .isPresent()
                || late(message, call);
        int next =
                brought.isEmpty() || end >= 0 ? FilmRecords.NONE : axis.next(message.endedNanos());
        double endX = next >= 0
                ? axis.left().get(next)
                : end < 0
                        ? axis.left().get(begin) + axis.width()
                        : axis.x(end, message.endedNanos());
        if (end < 0 && next < 0) {
            double share = (endX - x) / Math.max(1, endX - x + axis.width());
            endY = y + (endY - y) * share;
        } else {
            endY -= down * bars.edge(message.to(), endX);
        }
        Segment line = new Segment(x, y, endX, endY);
        drawLine(line, call.isPresent(), wrong);
        if (end >= 0 || next >= 0) {
            canvas.head(wrong ? Styles.HEAD.and(Styles.WRONG) : Styles.HEAD, line);
        }

        call.ifPresent(one -> label(one, message, wrong, line));
        if (!brought.isEmpty() && call.isEmpty() && (end >= 0 || next >= 0)) {
            canvas.label(
                    Styles.NOTE,
                    Anchor.MIDDLE,
                    line.middle().x(),
                    line.middle().y() + 4.5,
                    Label.Reach.NEARBY,
                    Captions.brief(brought),
                    narrow ? "" : brought);
        }
    }

    /** Whether it carries the request that should have been refused. */
    private boolean late(DrawnMessage message, Optional<DrawnOperation> call) {
        return call.filter(one -> one.id() == keyEvents.subject().wrong()
                                && message.from() == one.client())
                        .isPresent()
                && keyEvents.subject().kind().ofRequest();
    }

    private void label(DrawnOperation call, DrawnMessage message, boolean wrong, Segment line) {
        String token =
                narrow || call.token() <= Command.Write.NO_TOKEN ? "" : ", token " + call.token();
        boolean back = wrong && keyEvents.subject().kind() == PictureSubject.Kind.RETURNED;
        String bare = back
                ? keyEvents.missed().map(DrawnOperation::argument).orElse("")
                : words(call, message);
        boolean numbered = message.from() == call.client() ? !call.locks() : call.locks();
        boolean asks = message.from() == call.client();
        String version =
                asks && !call.read() ? records.numbered(call.operation().version()) : "";
        if (bare.isEmpty() || (narrow && !wrong)) {
            return;
        }
        double left = axis.left().get(Math.max(0, axis.panel(message.sentNanos())));
        canvas.label(
                wrong ? Styles.BIG.and(Styles.ERROR).and(Styles.ON_GROUND) : Styles.NOTE,
                Anchor.MIDDLE,
                line.middle().x(),
                line.middle().y() + 4.5,
                Label.Reach.nearby(left, Math.max(line.endX(), left + axis.width())),
                bare + (numbered ? token : "") + version,
                bare,
                narrow ? "" : bare);
    }

    private static String words(DrawnOperation call, DrawnMessage message) {
        boolean asks = message.from() == call.client();
        if (call.isTransaction()) {
            return ""; // its bar has all of it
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
        if (message.endedNanos() != call.returnedNanos() || !call.ok()) {
            return "";
        }
        if (call.locks()) {
            return "yes";
        }
        boolean sum = call.adds() && !call.result().isEmpty();
        return call.read() ? Captions.found(call) : sum ? "done: " + call.result() : "done";
    }

    private void drawLine(Segment line, boolean ofClient, boolean wrong) {
        canvas.line(
                wrong
                        ? Styles.MESSAGE.and(Styles.WRONG)
                        : ofClient ? Styles.MESSAGE : Styles.MINOR_MESSAGE,
                line);
        canvas.keepClear(line, wrong);
    }
}
