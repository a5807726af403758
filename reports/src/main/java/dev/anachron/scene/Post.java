package dev.anachron.scene;

import dev.anachron.base.Command;
import dev.anachron.diagram.SvgCanvas;
import dev.anachron.film.Film;
import dev.anachron.render.TextWidth;
import dev.anachron.scene.Reel.Deed;
import dev.anachron.scene.Reel.Letter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws the messages of the story. */
final class Post {
    private static final double FONT = 13;
    private static final double BIG = 15;
    private static final double HEAD = 9;

    /** More messages between nodes would be unreadable. */
    private static final int BETWEEN_NODES = 16;

    private final Reel reel;
    private final Act act;
    private final SvgCanvas canvas;
    private final Fold fold;
    private final Lanes lanes;
    private final double half;
    private final boolean narrow;
    private final News news;
    private final String missed;
    private final List<Runnable> labels = new ArrayList<>();

    Post(
            Reel reel,
            Act act,
            SvgCanvas canvas,
            Fold fold,
            Lanes lanes,
            double half,
            boolean narrow) {
        this.reel = reel;
        this.act = act;
        this.canvas = canvas;
        this.fold = fold;
        this.lanes = lanes;
        this.half = half;
        this.narrow = narrow;
        this.news = new News(reel, act.key());
        this.missed = act.missed().map(News::value).orElse("");
    }

    void draw() {
        int between = 0;
        for (Letter letter : reel.letters()) {
            if (!lanes.has(letter.from())
                    || !lanes.has(letter.to())
                    || letter.from() == letter.to()
                    || fold.panel(letter.sentNanos()) < 0) {
                continue;
            }
            Optional<Deed> deed =
                    act.deeds().stream().filter(one -> speaks(one, letter)).findFirst();
            String brought = brought(letter);
            boolean ends =
                    letter.lost() || fold.panel(letter.endedNanos()) >= 0 || !brought.isEmpty();
            boolean told = deed.isPresent()
                    || !brought.isEmpty()
                    || act.couriers().contains(letter)
                    || isBusy(letter)
                    || elects(letter)
                    || act.plot().feats().stream().anyMatch(one -> letter.led(reel, one))
                    || act.deeds().stream().anyMatch(one -> serves(one, letter));
            if (told && ends && (deed.isPresent() || between++ < BETWEEN_NODES)) {
                drawLetter(letter, deed, brought);
            }
        }
    }

    /** Whether nodes exchange it while a client waits in vain. */
    private boolean isBusy(Letter letter) {
        long since = letter.sentNanos() - act.idleNanos();
        return act.idleNanos() >= 0
                && since >= 0
                && since <= Panels.BUSY
                && !reel.isClient(letter.from())
                && !reel.isClient(letter.to());
    }

    /** The value that a message brought, if it matters in the story. */
    private String brought(Letter letter) {
        String value = news.of(letter);
        return value.equals(missed) || act.couriers().contains(letter) ? value : "";
    }

    /** Draws the texts above all lines. */
    void drawLabels() {
        labels.forEach(Runnable::run);
    }

    /** Whether it is the request of the client, or the answer to it. */
    private static boolean speaks(Deed deed, Letter letter) {
        return (letter.from() == deed.client() || letter.to() == deed.client())
                && letter.sentNanos() >= deed.invokedNanos()
                && letter.sentNanos() < deed.returnedNanos()
                && letter.endedNanos() <= deed.returnedNanos();
    }

    /** Whether it decided an election that is shown. */
    private boolean elects(Letter letter) {
        return reel.film().reigns().stream()
                .map(Film.Reign.class::cast)
                .filter(reign -> letter.from() == reign.party() || letter.to() == reign.party())
                .filter(reign -> !reel.isClient(letter.from()) && !reel.isClient(letter.to()))
                .filter(reign -> fold.panel(reign.fromNanos()) >= 0
                        && fold.panel(reign.fromNanos()) == fold.panel(letter.sentNanos()))
                .anyMatch(reign -> letter.sentNanos() < reign.fromNanos()
                        && letter.endedNanos() <= reign.fromNanos());
    }

    /** Whether the node that was asked needed it for its answer. */
    private boolean serves(Deed deed, Letter letter) {
        int node = deed.servedBy();
        boolean nodes = !reel.isClient(letter.from()) && !reel.isClient(letter.to());
        if (!nodes || (letter.from() != node && letter.to() != node)) {
            return false;
        }
        long asked = time(deed.client(), node, deed, true);
        long answered = time(node, deed.client(), deed, false);
        if (letter.sentNanos() < asked || letter.sentNanos() > answered) {
            return false;
        }
        boolean reply = letter.to() == node && letter.endedNanos() <= answered;
        return reply || (letter.from() == node && (!deed.read() || isAnswered(letter, answered)));
    }

    private boolean isAnswered(Letter letter, long answered) {
        return !letter.lost()
                && reel.letters().stream()
                        .anyMatch(one -> one.from() == letter.to()
                                && one.to() == letter.from()
                                && one.sentNanos() >= letter.endedNanos()
                                && one.endedNanos() <= answered);
    }

    /** When the request arrived, or the answer was sent. */
    private long time(int from, int to, Deed deed, boolean arrival) {
        return reel.letters().stream()
                .filter(one -> one.from() == from && one.to() == to)
                .filter(one -> one.sentNanos() >= deed.invokedNanos()
                        && one.endedNanos() <= deed.returnedNanos())
                .mapToLong(one -> arrival ? one.endedNanos() : one.sentNanos())
                .findFirst()
                .orElse(arrival ? deed.invokedNanos() : deed.returnedNanos());
    }

    private void drawLetter(Letter letter, Optional<Deed> deed, String brought) {
        int begin = fold.panel(letter.sentNanos());
        double down = Math.signum(lanes.of(letter.to()) - lanes.of(letter.from()));
        double x = fold.x(begin, letter.sentNanos());
        double y = lanes.of(letter.from()) + down * edge(letter.from());
        double endY = lanes.of(letter.to()) - down * edge(letter.to());
        if (letter.lost()) {
            boolean cut = lanes.crosses(letter.from(), letter.to());
            double stop = cut ? lanes.cutY() - down * 5 : (y + endY) / 2;
            double stopX = x + Math.min(24, Math.abs(stop - y) * 0.4);
            line(deed.isPresent() ? "letter" : "letter thin", x, y, stopX, stop);
            labels.add(() -> cross(stopX, stop));
            return;
        }
        if (letter.fate() == Reel.Fate.UNDER_WAY) { // whether it came is not known
            double stop = (y + endY) / 2;
            double stopX = x + Math.min(60, Math.abs(stop - y));
            line(deed.isPresent() ? "letter" : "letter thin", x, y, stopX, stop);
            deed.ifPresent(one -> labels.add(() -> label(one, letter, false, x, y, stopX, stop)));
            return;
        }
        int end = fold.panel(letter.endedNanos());
        boolean wrong = deed.filter(one -> one.id() == act.plot().wrong()
                                && letter.to() == one.client()
                                && letter.endedNanos() == one.returnedNanos()
                                && act.plot().kind().ofRead())
                        .isPresent()
                || late(letter, deed);
        int next = brought.isEmpty() || end >= 0 ? Reel.NONE : fold.next(letter.endedNanos());
        double endX = next >= 0
                ? fold.left().get(next)
                : end < 0
                        ? fold.left().get(begin) + fold.width()
                        : fold.x(end, letter.endedNanos());
        if (end < 0 && next < 0) {
            double share = (endX - x) / Math.max(1, endX - x + fold.width());
            endY = y + (endY - y) * share;
        }
        String style = wrong ? "letter wrong" : deed.isPresent() ? "letter" : "letter thin";
        line(style, x, y, endX, endY);
        if (end >= 0 || next >= 0) {
            head(wrong ? "head wrong" : "head", x, y, endX, endY);
        }
        double toY = endY;
        deed.ifPresent(one -> labels.add(() -> label(one, letter, wrong, x, y, endX, toY)));
        if (!brought.isEmpty() && deed.isEmpty() && (end >= 0 || next >= 0)) {
            labels.add(() -> canvas.text(
                    "b halo",
                    "middle",
                    (x + endX) / 2,
                    (y + toY) / 2 + 4.5,
                    Captions.brief(brought)));
        }
    }

    /** Whether it carries the request that should have been refused. */
    private boolean late(Letter letter, Optional<Deed> deed) {
        return deed.filter(one -> one.id() == act.plot().wrong() && letter.from() == one.client())
                        .isPresent()
                && act.plot().kind().ofRequest();
    }

    private double edge(int party) {
        boolean bar = !reel.isClient(party)
                || !reel.film().tenures().isEmpty()
                || act.deeds().stream()
                        .anyMatch(one -> one.client() == party && one.isTransaction());
        return bar ? half : 0;
    }

    private void label(
            Deed deed, Letter letter, boolean wrong, double x, double y, double endX, double endY) {
        String token =
                narrow || deed.token() <= Command.Write.NO_TOKEN ? "" : ", token " + deed.token();
        boolean back = wrong && act.plot().kind() == Plot.Kind.RETURNED;
        String bare = back ? act.missed().map(Deed::argument).orElse("") : words(deed, letter);
        boolean numbered = letter.from() == deed.client() ? !deed.locks() : deed.locks();
        String text = numbered && !bare.isEmpty() ? bare + token : bare;
        double width = TextWidth.bold(text, FONT);
        boolean fits = Math.abs(endX - x) + 24 > width * 0.6;
        if (text.isEmpty() || (narrow && !wrong) || (!fits && !wrong)) {
            return;
        }
        // The question is on the left of its line, the answer on the right: they never meet.
        boolean asks = letter.from() == deed.client();
        boolean above = asks ? endY > y : endY < y; // whether the client is above the node
        double middleX = (x + endX) / 2;
        double middleY = (y + endY) / 2 + 4.5;
        if (wrong) {
            double edge = fold.left().get(fold.left().size() - 1) + fold.width();
            double half = TextWidth.bold(text, BIG) / 2;
            canvas.text("big w halo", "middle", Math.min(middleX, edge - half), middleY, text);
        } else {
            int panel = Math.max(0, fold.panel(letter.sentNanos()));
            double left = fold.left().get(panel);
            double at = asks
                    ? Math.max(middleX - 5, left + width)
                    : Math.min(middleX + 5, left + fold.width() - width);
            canvas.text("b halo", asks ? "end" : "start", at, middleY + (above ? 4 : -3), text);
        }
    }

    private static String words(Deed deed, Letter letter) {
        boolean asks = letter.from() == deed.client();
        if (deed.isTransaction()) {
            return ""; // its bar has all of it
        }
        if (asks) {
            return deed.read()
                    ? "value?"
                    : deed.takes()
                            ? "take " + deed.key()
                            : deed.command().function()
                                    + (deed.argument().isEmpty()
                                            ? ""
                                            : " " + Captions.brief(deed.argument()));
        }
        if (letter.endedNanos() != deed.returnedNanos() || !deed.ok()) {
            return "";
        }
        if (deed.locks()) {
            return "yes";
        }
        boolean sum = deed.adds() && !deed.result().isEmpty();
        return deed.read() ? Captions.found(deed) : sum ? "done: " + deed.result() : "done";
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
