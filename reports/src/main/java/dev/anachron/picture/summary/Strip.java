package dev.anachron.picture.summary;

import dev.anachron.picture.diagram.SvgCanvas;
import dev.anachron.picture.render.TextWidth;
import dev.anachron.picture.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Highlights;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The whole run in a few lines: the answers to clients, the wrong ones among them, and the faults.
 */
final class Strip {
    private static final double FONT = 13;
    private static final double TALL = 18;
    private static final double FIRST = 26;

    /** The height of a picture without text. */
    static final double BARE = 28;

    private static final int NAMES_AT_MOST = 2;

    private final FilmRecords records;
    private final KeyEvents keyEvents;
    private final SvgCanvas canvas;
    private final double left;
    private final double right;
    private final Ruler ruler;
    private final List<Integer> clients;

    Strip(FilmRecords records, KeyEvents keyEvents, SvgCanvas canvas, double left, double right) {
        this.records = records;
        this.keyEvents = keyEvents;
        this.canvas = canvas;
        this.left = left;
        this.right = right;
        this.ruler = new Ruler(canvas, records.film(), left, right);
        this.clients = clients();
    }

    /**
     * The clients with wrong answers; if there are none, the client of the first operation in the
     * story.
     */
    private List<Integer> clients() {
        List<Integer> wronged = Stream.concat(
                        keyEvents.wrong().stream(), records.calls().stream().filter(this::wrong))
                .map(DrawnOperation::client)
                .distinct()
                .sorted(Comparator.comparing(records::name))
                .toList();
        if (!wronged.isEmpty()) {
            return wronged;
        }
        List<DrawnOperation> all = keyEvents.calls().isEmpty()
                ? records.calls()
                : keyEvents.calls().subList(0, 1);
        return all.stream().map(DrawnOperation::client).distinct().toList();
    }

    private boolean wrong(DrawnOperation call) {
        return switch (keyEvents.subject().kind()) {
            case NOTHING -> false;
            // Only the longest wait, and the transaction that shows the contradiction.
            case WAITED, MIXED -> call.id() == keyEvents.subject().wrong();
            default ->
                call.mark() == Highlights.OLD
                        || call.id() == keyEvents.subject().wrong();
        };
    }

    double x(long nanos) {
        return ruler.x(nanos);
    }

    double bottom() {
        return FIRST + TALL;
    }

    void draw() {
        ruler.drawFaults(records.film().faults());
        drawAnswers(bottom());
        ruler.drawAxis(bottom() + 14);
    }

    /** Draws a small picture without text: faults above answers. */
    void drawBare() {
        records.film().faults().forEach(fault -> ruler.drawTape(fault, 4));
        drawMarks(records.calls().stream().filter(this::mine).toList(), BARE);
    }

    private boolean mine(DrawnOperation call) {
        return clients.contains(call.client());
    }

    private List<DrawnOperation> drawMarks(List<DrawnOperation> own, double bottom) {
        ruler.drawLine(bottom);
        List<DrawnOperation> ordered = own.stream()
                .sorted(Comparator.comparing(DrawnOperation::returnedNanos))
                .toList();
        List<DrawnOperation> good =
                ordered.stream().filter(one -> one.ok() && !wrong(one)).toList();
        ruler.drawMarks("told", good, bottom - TALL / 4);
        List<DrawnOperation> wrong = ordered.stream().filter(this::wrong).toList();
        ruler.drawMarks("wrong", wrong, bottom - TALL / 2);
        return wrong;
    }

    private void drawAnswers(double bottom) {
        String name = clients.size() > NAMES_AT_MOST
                ? "clients"
                : clients.stream().map(records::name).collect(Collectors.joining(", "));
        String fitting = Stream.of(name, "clients", "all")
                .filter(one -> TextWidth.bold(one, 15) < left - 4)
                .findFirst()
                .orElse("");
        canvas.text("big", "start", 0, bottom - 4, fitting);
        if (right > 500 && TextWidth.bold(fitting + " are told", 15) < left) {
            String told = keyEvents.subject().kind().ofRead()
                    ? clients.size() == 1 ? "is told" : "are told"
                    : "";
            canvas.text("m", "start", TextWidth.bold(fitting, 15) + 6, bottom - 4, told);
        }
        List<DrawnOperation> wrong =
                drawMarks(records.calls().stream().filter(this::mine).toList(), bottom);
        if (!wrong.isEmpty()) {
            drawCount(wrong, bottom);
        }
    }

    /**
     * Writes the number of wrong answers on their marks, or beside them if there is too little
     * space.
     */
    private void drawCount(List<DrawnOperation> wrong, double bottom) {
        if (keyEvents.subject().kind() == PictureSubject.Kind.WAITED) {
            wrong.forEach(one -> drawWait(one, bottom));
            return;
        }
        boolean adds = wrong.stream().allMatch(DrawnOperation::adds);
        String extent = keyEvents.subject().extent();
        String text =
                extent.isEmpty() ? keyEvents.subject().kind().count(wrong.size(), adds) : extent;
        double width = TextWidth.bold(text, FONT) + 10;
        double from = x(wrong.get(0).returnedNanos());
        double to = x(wrong.get(wrong.size() - 1).returnedNanos());
        boolean inside = to - from > width * 1.5;
        double beside = to + width + 6 < right ? to + 6 + width / 2 : from - 6 - width / 2;
        double wanted = inside || beside < left + width / 2 ? (from + to) / 2 : beside;
        double middle = Math.max(left + width / 2, Math.min(right - width / 2, wanted));
        canvas.rect("wrong", new SvgCanvas.Box(middle - width / 2, bottom - TALL, width, TALL), "");
        canvas.text("b on", "middle", middle, bottom - 4.5, text);
    }

    /** Draws how long a client waited, including its earlier requests without an answer. */
    private void drawWait(DrawnOperation wait, double bottom) {
        List<DrawnOperation> before = records.calls().stream()
                .filter(one -> one.client() == wait.client())
                .filter(one -> one.returnedNanos() <= wait.invokedNanos())
                .toList();
        long answered = before.stream()
                .filter(DrawnOperation::ok)
                .mapToLong(DrawnOperation::returnedNanos)
                .max()
                .orElse(0);
        boolean again =
                before.stream().anyMatch(one -> !one.ok() && one.invokedNanos() >= answered);
        long since = again ? answered : wait.invokedNanos();
        double from = x(since);
        double to = x(wait.returnedNanos());
        String text =
                wait.ok() ? "waits " + FaultLabels.span(wait.returnedNanos() - since) : "no answer";
        double half = TextWidth.bold(text, FONT) / 2 + 5;
        boolean inside = to - from > 2 * half;
        canvas.rect("wrong", new SvgCanvas.Box(from, bottom - TALL, to - from, TALL), "");
        double middle = inside ? (from + to) / 2 : to + half > right ? from - half : to + half;
        canvas.text(inside ? "b on" : "b w", "middle", middle, bottom - 4.5, text);
    }
}
