package dev.anachron.picture.summary;

import dev.anachron.base.Command;
import dev.anachron.picture.diagram.SvgCanvas;
import dev.anachron.picture.render.TextWidth;
import dev.anachron.picture.summary.FilmRecords.DrawnMessage;
import dev.anachron.picture.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws the messages of the story. */
final class MessageArrows {
    private static final double FONT = 13;
    private static final double BIG = 15;
    private static final double HEAD = 9;

    /** More messages between nodes would be unreadable. */
    private static final int BETWEEN_NODES = 16;

    private final FilmRecords records;
    private final KeyEvents keyEvents;
    private final SvgCanvas canvas;
    private final BrokenTimeAxis axis;
    private final Lanes lanes;
    private final double half;
    private final boolean narrow;
    private final ValuePropagation news;
    private final String missed;
    private final List<Runnable> labels = new ArrayList<>();

    MessageArrows(
            FilmRecords records,
            KeyEvents keyEvents,
            SvgCanvas canvas,
            BrokenTimeAxis axis,
            Lanes lanes,
            double half,
            boolean narrow) {
        this.records = records;
        this.keyEvents = keyEvents;
        this.canvas = canvas;
        this.axis = axis;
        this.lanes = lanes;
        this.half = half;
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

    /** Draws the texts above all lines. */
    void drawLabels() {
        labels.forEach(Runnable::run);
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
        double y = lanes.of(message.from()) + down * edge(message.from());
        double endY = lanes.of(message.to()) - down * edge(message.to());
        if (message.lost()) {
            boolean cut = lanes.crosses(message.from(), message.to());
            double stop = cut ? lanes.cutY() - down * 5 : (y + endY) / 2;
            double stopX = x + Math.min(24, Math.abs(stop - y) * 0.4);
            line(call.isPresent() ? "letter" : "letter thin", x, y, stopX, stop);
            labels.add(() -> cross(stopX, stop));
            return;
        }
        if (message.fate() == FilmRecords.Fate.UNDER_WAY) { // whether it came is not known
            double stop = (y + endY) / 2;
            double stopX = x + Math.min(60, Math.abs(stop - y));
            line(call.isPresent() ? "letter" : "letter thin", x, y, stopX, stop);
            call.ifPresent(one -> labels.add(() -> label(one, message, false, x, y, stopX, stop)));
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
        }
        String style = wrong ? "letter wrong" : call.isPresent() ? "letter" : "letter thin";
        line(style, x, y, endX, endY);
        if (end >= 0 || next >= 0) {
            head(wrong ? "head wrong" : "head", x, y, endX, endY);
        }
        double toY = endY;
        call.ifPresent(one -> labels.add(() -> label(one, message, wrong, x, y, endX, toY)));
        if (!brought.isEmpty() && call.isEmpty() && (end >= 0 || next >= 0)) {
            labels.add(() -> canvas.text(
                    "b halo",
                    "middle",
                    (x + endX) / 2,
                    (y + toY) / 2 + 4.5,
                    Captions.brief(brought)));
        }
    }

    /** Whether it carries the request that should have been refused. */
    private boolean late(DrawnMessage message, Optional<DrawnOperation> call) {
        return call.filter(one -> one.id() == keyEvents.subject().wrong()
                                && message.from() == one.client())
                        .isPresent()
                && keyEvents.subject().kind().ofRequest();
    }

    private double edge(int party) {
        boolean bar = !records.isClient(party)
                || !records.film().tenures().isEmpty()
                || keyEvents.calls().stream()
                        .anyMatch(one -> one.client() == party && one.isTransaction());
        return bar ? half : 0;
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
        String text = numbered && !bare.isEmpty() ? bare + token : bare;
        double width = TextWidth.bold(text, FONT);
        boolean fits = Math.abs(endX - x) + 24 > width * 0.6;
        if (text.isEmpty() || (narrow && !wrong) || (!fits && !wrong)) {
            return;
        }
        // The question is on the left of its line, the answer on the right: they never meet.
        boolean asks = message.from() == call.client();
        boolean above = asks ? endY > y : endY < y; // whether the client is above the node
        double middleX = (x + endX) / 2;
        double middleY = (y + endY) / 2 + 4.5;
        if (wrong) {
            double edge = axis.left().get(axis.left().size() - 1) + axis.width();
            double half = TextWidth.bold(text, BIG) / 2;
            canvas.text("big w halo", "middle", Math.min(middleX, edge - half), middleY, text);
        } else {
            int panel = Math.max(0, axis.panel(message.sentNanos()));
            double left = axis.left().get(panel);
            double at = asks
                    ? Math.max(middleX - 5, left + width)
                    : Math.min(middleX + 5, left + axis.width() - width);
            canvas.text("b halo", asks ? "end" : "start", at, middleY + (above ? 4 : -3), text);
        }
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

    private void line(String style, double x, double y, double endX, double endY) {
        canvas.path(
                style,
                "M" + SvgCanvas.number(x) + " " + SvgCanvas.number(y) + "L" + SvgCanvas.number(endX)
                        + " " + SvgCanvas.number(endY),
                "");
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
