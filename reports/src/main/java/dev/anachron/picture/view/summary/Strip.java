package dev.anachron.picture.view.summary;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;
import dev.anachron.player.Highlights;
import dev.anachron.subject.Measuring;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws the whole run as one strip over time: the faults, and below them a tick for each answer to
 * some clients, with the wrong ones marked.
 */
final class Strip {

    private static final double ANSWERS_HEIGHT = 18;
    private static final double ANSWERS_TOP = 26;

    /** The height of a picture without text. */
    static final double BARE = 28;

    private static final int NAMES_AT_MOST = 2;
    private static final int FEW_OPERATIONS = 2;
    private static final Interval WHOLE_RUN = Measuring.WHOLE_RUN.window();

    private final FilmRecords records;
    private final PictureSubject subject;
    private final List<DrawnOperation> storyCalls;
    private final Canvas canvas;
    private final double left;
    private final double right;
    private final Ruler ruler;
    private final List<String> clients;

    Strip(
            FilmRecords records,
            PictureSubject subject,
            List<DrawnOperation> storyCalls,
            Canvas canvas,
            double left,
            double right) {
        this.records = records;
        this.subject = subject;
        this.storyCalls = storyCalls;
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
    private List<String> clients() {
        List<String> wronged = Stream.concat(
                        records.call(subject.wrong()).stream(),
                        records.calls().stream().filter(this::isWrong))
                .map(call -> records.name(call.client()))
                .distinct()
                .sorted()
                .toList();
        if (!wronged.isEmpty()) {
            return wronged;
        }
        // A client that only reads at the end would make the run seem empty.
        boolean busy = !storyCalls.isEmpty()
                && records.calls().stream()
                                .filter(operation -> operation.client()
                                        == storyCalls.getFirst().client())
                                .count()
                        > FEW_OPERATIONS;
        List<DrawnOperation> all = busy ? storyCalls.subList(0, 1) : records.calls();
        return all.stream().map(call -> records.name(call.client())).distinct().toList();
    }

    private boolean isWrong(DrawnOperation call) {
        return switch (subject.kind()) {
            case NOTHING -> false;
            // Only the longest wait, and the transaction that shows the contradiction.
            case WAITED, MIXED -> call.id() == subject.wrong();
            default -> call.mark() == Highlights.OLD || call.id() == subject.wrong();
        };
    }

    double x(long nanos) {
        return ruler.x(nanos);
    }

    double bottom() {
        return ANSWERS_TOP + ANSWERS_HEIGHT;
    }

    /**
     * Draws the strip. The story's faults are labelled first, since there may be no room for all
     * names.
     */
    void draw(Predicate<Film.Fault> isInStory, Interval window) {
        // Stale reads are counted in the measuring window, and other errors in the whole run.
        Interval counted = subject.kind() == PictureSubject.Kind.OLD
                        && records.calls().stream()
                                .anyMatch(operation -> isWrong(operation)
                                        && window.contains(operation.invokedNanos()))
                ? window
                : WHOLE_RUN;
        String key = counted.equals(WHOLE_RUN) ? "each tick is an answer" : "only measured answers";
        ruler.drawFaults(records.faults().stream()
                .sorted(Comparator.comparing(fault -> !isInStory.test(fault)))
                .toList());
        drawAnswers(bottom(), counted);
        ruler.drawAxis(bottom() + 14);
        if (right > 500) {
            Label.Reach reach = Label.Reach.sideways(right - left);
            canvas.label(Styles.MUTED, Anchor.END, right, 10.5, reach, key, "");
        }
    }

    /** Draws a small picture without text: faults above answers. */
    void drawBare() {
        records.faults().forEach(fault -> ruler.drawFault(fault, 4));
        drawMarks(BARE, WHOLE_RUN);
    }

    private List<DrawnOperation> drawMarks(double bottom, Interval counted) {
        ruler.drawLine(bottom);
        List<DrawnOperation> ofClients = records.allOf(Set.copyOf(clients)).stream()
                .filter(operation -> counted.contains(Math.max(0, operation.invokedNanos())))
                .toList();
        List<DrawnOperation> good = ofClients.stream()
                .filter(operation -> operation.ok() && !isWrong(operation))
                .toList();
        ruler.drawMarks(Styles.ANSWERS, good, bottom - ANSWERS_HEIGHT / 4);
        List<DrawnOperation> wrong = ofClients.stream().filter(this::isWrong).toList();
        ruler.drawMarks(Styles.WRONG, wrong, bottom - ANSWERS_HEIGHT / 2);
        return wrong;
    }

    private void drawAnswers(double bottom, Interval counted) {
        String name = clients.size() > NAMES_AT_MOST ? "clients" : String.join(", ", clients);
        String fitting = Stream.of(name, "clients", "all")
                .filter(wording -> Styles.BIG.width(wording) < left - 4)
                .findFirst()
                .orElse("");
        canvas.text(Styles.BIG, 0, bottom - 4, fitting);
        if (right > 500
                && Styles.BIG.width(fitting + " gets") < left
                && subject.kind().ofRead()) {
            String verb = clients.size() == 1 ? "gets" : "get";
            double x = Styles.BIG.width(fitting) + 6;
            canvas.text(Styles.MUTED, x, bottom - 4, verb);
        }
        List<DrawnOperation> wrong = drawMarks(bottom, counted);
        if (!wrong.isEmpty()) {
            drawCount(wrong, bottom);
        }
    }

    /**
     * Writes the number of wrong answers as a legend. On the time axis it would look like a burst
     * of them.
     */
    private void drawCount(List<DrawnOperation> wrong, double bottom) {
        if (subject.kind() == PictureSubject.Kind.WAITED) {
            wrong.forEach(operation -> drawWait(operation, bottom));
            return;
        }
        boolean adds = wrong.stream().allMatch(DrawnOperation::adds);
        String extent = subject.extent();
        // The operation of the story is marked even if it is not stale.
        int count = subject.kind() == PictureSubject.Kind.OLD
                ? (int) wrong.stream().filter(records::isStale).count()
                : wrong.size();
        if (count > 0 || !extent.isEmpty()) {
            String text = extent.isEmpty() ? subject.kind().count(count, adds) : extent;
            canvas.text(Styles.BOLD.and(Styles.ERROR), 0, 10.5, text);
        }
    }

    /** Draws how long a client waited, including its earlier requests without an answer. */
    private void drawWait(DrawnOperation wait, double bottom) {
        List<DrawnOperation> before = records.calls().stream()
                .filter(operation -> operation.client() == wait.client())
                .filter(operation -> operation.returnedNanos() <= wait.invokedNanos())
                .toList();
        long answered = before.stream()
                .filter(DrawnOperation::ok)
                .mapToLong(DrawnOperation::returnedNanos)
                .max()
                .orElse(0);
        boolean again = before.stream()
                .anyMatch(operation -> !operation.ok() && operation.invokedNanos() >= answered);
        long since = again ? answered : wait.invokedNanos();
        double from = x(since);
        double to = x(wait.returnedNanos());
        String text = wait.ok()
                ? "waits " + SimTime.length(wait.returnedNanos() - since)
                : wait.refused() ? "failed" : "no result";
        double half = Styles.BOLD.width(text) / 2 + 5;
        boolean inside = to - from > 2 * half;
        canvas.box(
                Styles.WRONG,
                new Box(from, bottom - ANSWERS_HEIGHT, to - from, ANSWERS_HEIGHT),
                "");
        double middle = inside ? (from + to) / 2 : to + half > right ? from - half : to + half;
        TextStyle look = inside ? Styles.INVERSE : Styles.BOLD.and(Styles.ERROR);
        canvas.text(look, Anchor.MIDDLE, middle, bottom - 4.5, text);
    }
}
