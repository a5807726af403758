package dev.anachron.scene;

import dev.anachron.diagram.SvgCanvas;
import dev.anachron.diagram.TimeSpan;
import dev.anachron.film.Film;
import dev.anachron.film.Recording;
import dev.anachron.render.TextWidth;
import dev.anachron.scene.Reel.Deed;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The picture of a run: the whole run above, the decisive moments below.
 *
 * @param wide for screens and paper; empty if there is nothing to show
 * @param narrow for phones
 * @param bare only the whole run, small and without text
 * @param captions the texts of the panels, for phones
 */
public record Glance(String wide, String narrow, String bare, List<Caption> captions) {
    public static final Glance NONE = new Glance("", "", "", List.of());

    private static final double FONT = 13;
    private static final double BIG = 15;
    private static final double BARE = 230;

    /** The space beside a caption, for its number and a margin. */
    private static final double CAPTION = 32;

    private static final double LINE = 17;

    /** Smaller errors of clocks are not mentioned. */
    private static final long CLOCK_NANOS = 1_000_000;

    /** The width of bold letters relative to normal ones. */
    private static final double BOLD = 1.09;

    /** If at least this share of a client's operations are reads, or writes, its label says so. */
    private static final double MOST = 0.85;

    /** The caption of a panel, and the error that it shows. */
    public record Caption(String text, String wrong) {}

    private record Format(double width, double step, double half, double gap) {
        boolean narrow() {
            return width < 500;
        }
    }

    private static final Format WIDE = new Format(1270, 47, 12, 26);
    private static final Format NARROW = new Format(358, 36, 11, 6);

    /**
     * The picture of a film.
     *
     * @param asked whether the scenario's question is about the error
     */
    public static Glance of(Recording recording, Plot plot, boolean asked) {
        Reel reel = new Reel(recording);
        Act act = Act.of(reel, plot);
        if (plot.kind().ofWholeRun()) {
            Act none = new Act(Plot.GOOD, List.of(), List.of(), 0);
            return whole(reel, plot, bare(reel, none));
        }
        String bare = bare(reel, asked ? act : new Act(Plot.GOOD, act.deeds(), List.of(), 0));
        if (act.isEmpty() && reel.deeds().isEmpty() && reel.film().reigns().isEmpty()) {
            return new Glance("", "", bare, List.of());
        }
        if (act.isEmpty()) {
            return whole(reel, Plot.whole(false, List.of()), bare);
        }
        List<Panel> panels = Panels.of(reel, act);
        return new Glance(
                draw(reel, act, WIDE),
                draw(reel, act, NARROW),
                bare,
                panels.stream()
                        .map(one -> new Caption(one.caption(), one.wrong()))
                        .toList());
    }

    private static String draw(Reel reel, Act act, Format format) {
        SvgCanvas canvas = new SvgCanvas();
        List<Panel> panels = Panels.of(reel, act);
        double left = left(reel, format);
        Strip strip = new Strip(reel, act, canvas, left, format.width());
        double top = strip.bottom() + (format.narrow() ? 36 : 32);
        boolean alone = act.wrong()
                .flatMap(one -> act.missed().filter(other -> other.client() == one.client()))
                .isPresent();
        Fold fold = Fold.of(panels, left, format.width(), format.gap());
        double room = fold.width() - CAPTION;
        boolean two = !format.narrow()
                && panels.stream().anyMatch(one -> !fits(shortened(one, room), one, room));
        double first = top + (format.narrow() ? 44 : 48) + (alone ? 16 : 0) + (two ? LINE : 0);
        Lanes lanes = Lanes.of(reel, act, first, format.step());
        double bottom = lanes.bottom() + format.half() + 6;
        canvas.open(
                format.narrow() ? "scene narrow" : "scene wide",
                format.width(),
                bottom + 20,
                label(panels));
        magnify(
                canvas,
                strip,
                panels,
                new SvgCanvas.Box(left, top, format.width() - left, bottom - top));
        strip.draw();
        head(canvas, fold, top, format.narrow());
        Enlarged enlarged = new Enlarged(reel, act, canvas, fold, lanes, format.half());
        enlarged.draw();
        names(canvas, reel, act, lanes, format.narrow());
        Post post = new Post(reel, act, canvas, fold, lanes, format.half(), format.narrow());
        post.draw();
        enlarged.drawTexts();
        post.drawLabels();
        order(canvas, act, fold, lanes, format);
        for (int i = 0; i < panels.size(); i++) {
            canvas.text(
                    "m",
                    "middle",
                    fold.left().get(i) + fold.width() / 2,
                    bottom + 16,
                    TimeSpan.seconds(panels.get(i).atNanos()));
        }
        return canvas.close();
    }

    /** A picture without enlarged moments. */
    private static Glance whole(Reel reel, Plot plot, String bare) {
        List<String> drawn = new ArrayList<>();
        List<Caption> captions = List.of();
        for (Format format : List.of(WIDE, NARROW)) {
            SvgCanvas canvas = new SvgCanvas();
            double left = left(reel, format);
            Course course = new Course(reel, plot, canvas, left, format.width());
            captions = course.captions();
            canvas.open(
                    format.narrow() ? "scene narrow" : "scene wide",
                    format.width(),
                    course.bottom() + 20,
                    captions.stream()
                            .map(one -> (one.text() + " " + one.wrong()).strip())
                            .collect(Collectors.joining("; ")));
            course.draw();
            drawn.add(canvas.close());
        }
        return new Glance(drawn.get(0), drawn.get(1), bare, captions);
    }

    /** The space for the names of the parties. */
    private static double left(Reel reel, Format format) {
        double names = names(reel);
        boolean clocks = !reel.film().interior().clocks().isEmpty();
        return format.narrow()
                ? Math.max(clocks ? 64 : 0, names + 10)
                : Math.max(clocks ? 128 : 112, names + 64);
    }

    private static String bare(Reel reel, Act act) {
        SvgCanvas canvas = new SvgCanvas();
        canvas.open("scene bare", BARE, Strip.BARE, "answers over the whole run");
        new Strip(reel, act, canvas, 0, BARE).drawBare();
        return canvas.close();
    }

    private static String label(List<Panel> panels) {
        return panels.stream()
                .map(one -> one.caption() + (one.wrong().isEmpty() ? "" : ": " + one.wrong()))
                .reduce((one, next) -> one + "; " + next)
                .orElse("");
    }

    private static double names(Reel reel) {
        return reel.film().parties().stream()
                .mapToDouble(one -> TextWidth.bold(one.name(), BIG))
                .max()
                .orElse(0);
    }

    /** Connects the moments in the strip with the panels that enlarge them. */
    private static void magnify(
            SvgCanvas canvas, Strip strip, List<Panel> panels, SvgCanvas.Box box) {
        double from = strip.x(panels.get(0).fromNanos()) - 2;
        double to = Math.max(from + 5, strip.x(panels.get(panels.size() - 1).toNanos()) + 2);
        double y = strip.bottom();
        canvas.path(
                "ground",
                "M" + SvgCanvas.number(from) + " " + SvgCanvas.number(y) + "H"
                        + SvgCanvas.number(to) + "L" + SvgCanvas.number(box.x() + box.width())
                        + " " + SvgCanvas.number(box.y()) + "v" + SvgCanvas.number(box.height())
                        + "H" + SvgCanvas.number(box.x()) + "v"
                        + SvgCanvas.number(-box.height()) + "z",
                "");
        canvas.rect("lens", new SvgCanvas.Box(from, 13, to - from, y - 13), "");
    }

    private static void head(SvgCanvas canvas, Fold fold, double top, boolean narrow) {
        for (int i = 0; i < fold.panels().size(); i++) {
            Panel panel = fold.panels().get(i);
            double x = fold.left().get(i) + (narrow ? 2 : 6);
            canvas.path(
                    "number",
                    "M" + SvgCanvas.number(x) + " " + SvgCanvas.number(top + 15)
                            + "a10 10 0 1 1 20 0a10 10 0 1 1 -20 0",
                    "");
            canvas.text("b on", "middle", x + 10, top + 19.5, Integer.toString(i + 1));
            if (!narrow) {
                caption(canvas, panel, x + 26, top + 20, fold.width() - CAPTION);
            }
        }
    }

    private static void caption(SvgCanvas canvas, Panel panel, double x, double y, double width) {
        String whole = shortened(panel, width);
        double room = width - cry(panel);
        if (fits(whole, panel, width)) {
            boolean big = TextWidth.bold(whole, BIG) <= room;
            canvas.text(big ? "big" : "b", x, y, whole, "w", panel.wrong());
            return;
        }
        int end = whole.length();
        while (end > 0 && TextWidth.bold(whole.substring(0, end), FONT) > width) {
            end = whole.lastIndexOf(' ', end - 1);
        }
        int cut = end <= 0 ? whole.length() : end;
        canvas.text("b", "start", x, y, TextWidth.cut(whole.substring(0, cut), FONT * BOLD, width));
        String below = TextWidth.cut(whole.substring(cut).strip(), FONT * BOLD, room);
        canvas.text("b", x, y + LINE, below, "b w", panel.wrong());
    }

    /** The room that it takes. */
    private static double cry(Panel panel) {
        return panel.wrong().isEmpty() ? 0 : TextWidth.bold(panel.wrong(), BIG) + 9;
    }

    /** Without its end if there is no room for it: the picture shows it. */
    private static String shortened(Panel panel, double width) {
        String whole = panel.title() + panel.end();
        return TextWidth.bold(whole, BIG) <= width - cry(panel) ? whole : panel.title();
    }

    /** Whether it needs one line only. */
    private static boolean fits(String caption, Panel panel, double width) {
        return TextWidth.bold(caption, FONT) <= width - cry(panel);
    }

    private static void names(SvgCanvas canvas, Reel reel, Act act, Lanes lanes, boolean narrow) {
        lanes.y().forEach((party, y) -> {
            String name = reel.name(party);
            long error = reel.clockError(party, moment(act));
            boolean clock = Math.abs(error) >= CLOCK_NANOS;
            double line = y + (clock ? -2.5 : 4.5);
            canvas.text("big", 0, line, name, "small", narrow ? "" : role(reel, act, party));
            if (clock) {
                String text = (narrow ? "" : "clock ") + Faulty.span(Math.abs(error));
                canvas.text("small", "start", 0, y + 13, text + (error > 0 ? " fast" : " slow"));
            }
        });
        if (lanes.isCut() && !narrow) {
            canvas.text("b", "start", 0, lanes.cutY() + 4.5, "network cut");
        }
    }

    /** The time of the error. */
    private static long moment(Act act) {
        return act.plot().feats().isEmpty()
                ? act.wrong().orElse(act.deeds().get(0)).returnedNanos()
                : act.plot().feats().get(act.plot().feats().size() - 1).atNanos();
    }

    private static String role(Reel reel, Act act, int party) {
        if (reel.isClient(party)) {
            double reads = reel.deeds().stream()
                    .filter(one -> one.client() == party)
                    .filter(one -> !one.locks() && !one.isTransaction())
                    .mapToInt(one -> one.read() ? 1 : 0)
                    .average()
                    .orElse(1 / 2.0);
            return reads >= MOST ? "reads" : reads <= 1 - MOST ? "writes" : "";
        }
        long at = moment(act);
        List<Film.Reign> reigns = reel.film().reigns().stream()
                .filter(one -> one.fromNanos() <= at && one.toNanos() > at)
                .toList();
        boolean alone = reigns.size() == 1 || !act.plot().feats().isEmpty();
        return reigns.stream()
                .filter(one -> one.party() == party)
                .findFirst()
                .map(own ->
                        alone ? "leader" : own.outvotedNanos() <= at ? "old leader" : "new leader")
                .orElse("");
    }

    /**
     * Draws an arrow from the end of the missed write to the beginning of the operation that should
     * have seen it.
     */
    private static void order(SvgCanvas canvas, Act act, Fold fold, Lanes lanes, Format format) {
        Deed missed = act.missed().orElse(null);
        Deed wrong = act.wrong().orElse(null);
        if (missed == null
                || wrong == null
                || missed.returnedNanos() > wrong.invokedNanos()
                || !act.plot().kind().ofRead()) {
            return;
        }
        int from = fold.panel(missed.returnedNanos());
        int to = fold.panel(wrong.invokedNanos());
        if (from < 0 || to < 0) {
            return;
        }
        double x = fold.x(from, missed.returnedNanos()) + 2;
        double endX = fold.x(to, wrong.invokedNanos()) - 3;
        double y = lanes.of(missed.client());
        double endY = lanes.of(wrong.client());
        double bend = Math.max(20, (endX - x) * 0.6);
        double lift = y == endY ? -26 : 0;
        canvas.path(
                "order",
                "M" + SvgCanvas.number(x) + " " + SvgCanvas.number(y) + "C"
                        + SvgCanvas.number(x + bend) + " " + SvgCanvas.number(y + lift) + " "
                        + SvgCanvas.number(endX - bend) + " " + SvgCanvas.number(endY + lift) + " "
                        + SvgCanvas.number(endX) + " " + SvgCanvas.number(endY),
                "");
        if (!format.narrow()) {
            String later = Faulty.span(wrong.invokedNanos() - missed.returnedNanos()) + " later";
            canvas.text(
                    "b w halo",
                    "middle",
                    (x + endX) / 2,
                    (y + endY) / 2 + (lift == 0 ? 4.5 : lift + 1),
                    later);
        }
    }
}
