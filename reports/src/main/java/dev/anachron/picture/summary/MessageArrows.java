package dev.anachron.picture.summary;

import dev.anachron.base.Command;
import dev.anachron.picture.diagram.SvgCanvas;
import dev.anachron.picture.label.Label;
import dev.anachron.picture.label.Lettering;
import dev.anachron.picture.summary.FilmRecords.DrawnMessage;
import dev.anachron.picture.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Draws the messages of the story. */
final class MessageArrows {

    private static final double HEAD = 9;

    /** More messages between nodes would be unreadable. */
    private static final int BETWEEN_NODES = 16;

    private final FilmRecords records;
    private final KeyEvents keyEvents;
    private final SvgCanvas canvas;
    private final BrokenTimeAxis axis;
    private final Lanes lanes;
    private final StateBars bars;
    private final boolean narrow;
    private final ValuePropagation news;
    private final String missed;
    private final Set<Integer> parties = new TreeSet<>();

    MessageArrows(
            FilmRecords records,
            KeyEvents keyEvents,
            SvgCanvas canvas,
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
                && !records.isClient(message.from())
                && !records.isClient(message.to());
    }

    /** The value that a message brought, if it matters in the story. */
    private String brought(DrawnMessage message) {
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
                .map(Film.Reign.class::cast)
                .filter(reign -> message.from() == reign.party() || message.to() == reign.party())
                .filter(reign ->
                        !records.isClient(message.from()) && !records.isClient(message.to()))
                .filter(reign -> axis.panel(reign.fromNanos()) >= 0
                        && axis.panel(reign.fromNanos()) == axis.panel(message.sentNanos()))
                .anyMatch(reign -> message.sentNanos() < reign.fromNanos()
                        && message.endedNanos() <= reign.fromNanos());
    }

    /** Whether the node that was asked needed it for its answer. */
    private boolean serves(DrawnOperation call, DrawnMessage message) {
        int node = call.servedBy();
        boolean nodes = !records.isClient(message.from()) && !records.isClient(message.to());
        if (!nodes || (message.from() != node && message.to() != node)) {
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
        parties.add(message.to());
        if (message.lost()) {
            boolean cut = lanes.crosses(message.from(), message.to());
            double stop = cut ? lanes.cutY() - down * 5 : (y + endY) / 2;
            double stopX = x + Math.min(24, Math.abs(stop - y) * 0.4);
            canvas.line(call.isPresent() ? "letter" : "letter thin", x, y, stopX, stop, false);
            cross(stopX, stop);
            return;
        }
        if (message.fate() == FilmRecords.Fate.UNDER_WAY) { // whether it came is not known
            double stop = (y + endY) / 2;
            double stopX = x + Math.min(60, Math.abs(stop - y));
            canvas.line(call.isPresent() ? "letter" : "letter thin", x, y, stopX, stop, false);
            call.ifPresent(one -> label(one, message, false, x, y, stopX, stop));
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
        String style = wrong ? "letter wrong" : call.isPresent() ? "letter" : "letter thin";
        canvas.line(style, x, y, endX, endY, wrong);
        if (end >= 0 || next >= 0) {
            head(wrong ? "head wrong" : "head", x, y, endX, endY);
        }
        double toY = endY;
        call.ifPresent(one -> label(one, message, wrong, x, y, endX, toY));
        if (!brought.isEmpty() && call.isEmpty() && (end >= 0 || next >= 0)) {
            canvas.label(
                    Lettering.BOLD.and("halo"),
                    "middle",
                    (x + endX) / 2,
                    (y + toY) / 2 + 4.5,
                    Label.Reach.NEARBY,
                    Captions.brief(brought));
        }
    }

    /** Whether it carries the request that should have been refused. */
    private boolean late(DrawnMessage message, Optional<DrawnOperation> call) {
        return call.filter(one -> one.id() == keyEvents.subject().wrong()
                                && message.from() == one.client())
                        .isPresent()
                && keyEvents.subject().kind().ofRequest();
    }

    private void label(
            DrawnOperation call,
            DrawnMessage message,
            boolean wrong,
            double x,
            double y,
            double endX,
            double endY) {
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
                wrong ? Lettering.BIG.and("w halo") : Lettering.BOLD.and("halo"),
                "middle",
                (x + endX) / 2,
                (y + endY) / 2 + 4.5,
                Label.Reach.nearby(left, Math.max(endX, left + axis.width())),
                bare + (numbered ? token : "") + version,
                bare);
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

    private void cross(double x, double y) {
        String at = SvgCanvas.number(x - 4) + " " + SvgCanvas.number(y - 4);
        canvas.path("lost", "M" + at + "l8 8m0 -8l-8 8", "lost");
    }

    private void head(String style, double x, double y, double endX, double endY) {
        double length = Math.max(0.1, Math.hypot(endX - x, endY - y));
        double u = (endX - x) / length;
        double v = (endY - y) / length;
        double backX = endX - u * HEAD;
        double backY = endY - v * HEAD;
        canvas.path(
                style,
                "M" + SvgCanvas.number(endX) + " " + SvgCanvas.number(endY) + "L"
                        + SvgCanvas.number(backX - v * 4) + " " + SvgCanvas.number(backY + u * 4)
                        + "L" + SvgCanvas.number(backX + v * 4) + " "
                        + SvgCanvas.number(backY - u * 4) + "z",
                "");
    }
}
