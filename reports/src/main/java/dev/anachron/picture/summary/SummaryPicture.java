package dev.anachron.picture.summary;

import dev.anachron.picture.diagram.SvgCanvas;
import dev.anachron.picture.diagram.TimeSpan;
import dev.anachron.picture.label.Box;
import dev.anachron.picture.label.Label;
import dev.anachron.picture.label.Lettering;
import dev.anachron.picture.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;
import dev.anachron.player.Recording;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The picture of a run: the whole run above, the decisive moments below.
 *
 * @param wide for screens and paper; empty if there is nothing to show
 * @param narrow for phones
 * @param bare only the whole run, small and without text
 * @param captions the texts of the panels, for phones
 */
public record SummaryPicture(String wide, String narrow, String bare, List<Caption> captions) {
    public static final SummaryPicture NONE = new SummaryPicture("", "", "", List.of());

    private static final double BARE = 230;

    /** The space beside a caption, for its number and a margin. */
    private static final double CAPTION = 32;

    private static final double LINE = 17;

    /** Smaller errors of clocks are not mentioned. */
    private static final long CLOCK_NANOS = 1_000_000;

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
    public static SummaryPicture of(
            Recording recording, PictureSubject subject, PictureCause cause, boolean asked) {
        FilmRecords records = new FilmRecords(recording, cause);
        KeyEvents keyEvents = KeyEvents.of(records, subject);
        if (subject.kind().ofWholeRun()) {
            KeyEvents none = new KeyEvents(PictureSubject.GOOD, List.of(), List.of(), 0);
            return whole(records, subject, bare(records, none));
        }
        String bare = bare(
                records,
                asked
                        ? keyEvents
                        : new KeyEvents(PictureSubject.GOOD, keyEvents.calls(), List.of(), 0));
        if (keyEvents.isEmpty()
                && records.calls().isEmpty()
                && records.film().reigns().isEmpty()) {
            return new SummaryPicture("", "", bare, List.of());
        }
        if (keyEvents.isEmpty()) {
            return whole(records, PictureSubject.whole(false, List.of()), bare);
        }
        List<Panel> panels = Panels.of(records, keyEvents);
        Set<Integer> involved = involved(records, keyEvents, panels);
        return new SummaryPicture(
                draw(records, keyEvents, involved, WIDE),
                draw(records, keyEvents, involved, NARROW),
                bare,
                panels.stream()
                        .map(one -> new Caption(one.caption(), one.wrong()))
                        .toList());
    }

    /** The parties on whose lanes something happens, found by a draft with all lanes. */
    private static Set<Integer> involved(
            FilmRecords records, KeyEvents keyEvents, List<Panel> panels) {
        SvgCanvas draft = new SvgCanvas();
        BrokenTimeAxis axis = BrokenTimeAxis.of(panels, 0, WIDE.width(), WIDE.gap());
        Lanes lanes = Lanes.of(records, keyEvents, party -> true, 0, WIDE.step());
        StateBars bars = new StateBars(records, keyEvents, draft, axis, lanes, WIDE.half());
        bars.draw();
        MessageArrows arrows =
                new MessageArrows(records, keyEvents, draft, axis, lanes, bars, false);
        arrows.draw();
        Set<Integer> involved = new TreeSet<>(bars.parties());
        involved.addAll(arrows.parties());
        keyEvents.wrong().ifPresent(call -> involved.add(call.client()));
        keyEvents.missed().ifPresent(call -> involved.add(call.client()));
        keyEvents.subject().feats().forEach(feat -> involved.add(records.party(feat.node())));
        return involved;
    }

    private static String draw(
            FilmRecords records, KeyEvents keyEvents, Set<Integer> involved, Format format) {
        SvgCanvas canvas = new SvgCanvas();
        List<Panel> panels = Panels.of(records, keyEvents);
        double left = left(records, format);
        Strip strip = new Strip(records, keyEvents, canvas, left, format.width());
        double top = strip.bottom() + (format.narrow() ? 36 : 32);
        boolean alone = keyEvents
                .wrong()
                .flatMap(one -> keyEvents.missed().filter(other -> other.client() == one.client()))
                .isPresent();
        BrokenTimeAxis axis = BrokenTimeAxis.of(panels, left, format.width(), format.gap());
        double room = axis.width() - CAPTION;
        boolean two = !format.narrow()
                && panels.stream().anyMatch(one -> !fits(shortened(one, room), one, room));
        double first = top + (format.narrow() ? 44 : 48) + (alone ? 16 : 0) + (two ? LINE : 0);
        Lanes lanes = Lanes.of(
                records,
                keyEvents,
                party -> involved.isEmpty() || involved.contains(party),
                first,
                format.step());
        double bottom = lanes.bottom() + format.half() + 6;
        canvas.open(
                format.narrow() ? "scene narrow" : "scene wide",
                format.width(),
                bottom + 20,
                label(panels));
        magnify(canvas, strip, panels, new Box(left, top, format.width() - left, bottom - top));
        strip.draw();
        head(canvas, axis, top, format.narrow());
        StateBars enlarged = new StateBars(records, keyEvents, canvas, axis, lanes, format.half());
        enlarged.draw();
        names(canvas, records, keyEvents, lanes, format.narrow());
        new MessageArrows(records, keyEvents, canvas, axis, lanes, enlarged, format.narrow())
                .draw();
        order(canvas, keyEvents, axis, lanes, format);
        for (int i = 0; i < panels.size(); i++) {
            canvas.text(
                    Lettering.MUTED,
                    "middle",
                    axis.left().get(i) + axis.width() / 2,
                    bottom + 16,
                    TimeSpan.seconds(panels.get(i).atNanos()));
        }
        return canvas.close();
    }

    /** A picture without enlarged moments. */
    private static SummaryPicture whole(FilmRecords records, PictureSubject subject, String bare) {
        List<String> drawn = new ArrayList<>();
        List<Caption> captions = List.of();
        for (Format format : List.of(WIDE, NARROW)) {
            SvgCanvas canvas = new SvgCanvas();
            double left = left(records, format);
            RunOverview course = new RunOverview(records, subject, canvas, left, format.width());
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
        return new SummaryPicture(drawn.get(0), drawn.get(1), bare, captions);
    }

    /** The space for the names of the parties. */
    private static double left(FilmRecords records, Format format) {
        double names = names(records);
        boolean clocks = !records.film().interior().clocks().isEmpty();
        return format.narrow()
                ? Math.max(clocks ? 64 : 0, names + 10)
                : Math.max(clocks ? 128 : 112, names + 64);
    }

    private static String bare(FilmRecords records, KeyEvents keyEvents) {
        SvgCanvas canvas = new SvgCanvas();
        canvas.open("scene bare", BARE, Strip.BARE, "answers over the whole run");
        new Strip(records, keyEvents, canvas, 0, BARE).drawBare();
        return canvas.close();
    }

    private static String label(List<Panel> panels) {
        return panels.stream()
                .map(one -> one.caption() + (one.wrong().isEmpty() ? "" : ": " + one.wrong()))
                .reduce((one, next) -> one + "; " + next)
                .orElse("");
    }

    private static double names(FilmRecords records) {
        return records.film().parties().stream()
                .mapToDouble(one -> Lettering.BIG.width(one.name()))
                .max()
                .orElse(0);
    }

    /** Connects the moments in the strip with the panels that enlarge them. */
    private static void magnify(SvgCanvas canvas, Strip strip, List<Panel> panels, Box box) {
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
        canvas.rect("lens", new Box(from, 13, to - from, y - 13), "");
    }

    private static void head(SvgCanvas canvas, BrokenTimeAxis axis, double top, boolean narrow) {
        for (int i = 0; i < axis.panels().size(); i++) {
            Panel panel = axis.panels().get(i);
            double x = axis.left().get(i) + (narrow ? 2 : 6);
            canvas.path(
                    "number",
                    "M" + SvgCanvas.number(x) + " " + SvgCanvas.number(top + 15)
                            + "a10 10 0 1 1 20 0a10 10 0 1 1 -20 0",
                    "");
            canvas.text(
                    Lettering.BOLD.and("on"),
                    "middle",
                    x + 10,
                    top + 19.5,
                    Integer.toString(i + 1));
            if (!narrow) {
                caption(canvas, panel, x + 26, top + 20, axis.width() - CAPTION);
            }
        }
    }

    private static void caption(SvgCanvas canvas, Panel panel, double x, double y, double width) {
        String whole = shortened(panel, width);
        double room = width - cry(panel);
        if (fits(whole, panel, width)) {
            boolean big = Lettering.BIG.width(whole) <= room;
            canvas.text(
                    big ? Lettering.BIG : Lettering.BOLD,
                    x,
                    y,
                    whole,
                    (big ? Lettering.BIG : Lettering.BOLD).and("w"),
                    panel.wrong());
            return;
        }
        int end = whole.length();
        while (end > 0 && Lettering.BOLD.width(whole.substring(0, end)) > width) {
            end = whole.lastIndexOf(' ', end - 1);
        }
        int cut = end <= 0 ? whole.length() : end;
        canvas.text(Lettering.BOLD, "start", x, y, whole.substring(0, cut));
        // What does not fit is in the picture, too.
        String below = fits(whole.substring(cut).strip(), panel, width)
                ? whole.substring(cut).strip()
                : "";
        canvas.text(Lettering.BOLD, x, y + LINE, below, Lettering.BOLD.and("w"), panel.wrong());
    }

    /** The room that it takes. */
    private static double cry(Panel panel) {
        return panel.wrong().isEmpty() ? 0 : Lettering.BIG.width(panel.wrong()) + 9;
    }

    /** Without its end if there is no room for it: the picture shows it. */
    private static String shortened(Panel panel, double width) {
        String whole = panel.title() + panel.end();
        return Lettering.BIG.width(whole) <= width - cry(panel) ? whole : panel.title();
    }

    /** Whether it needs one line only. */
    private static boolean fits(String caption, Panel panel, double width) {
        return Lettering.BOLD.width(caption) <= width - cry(panel);
    }

    private static void names(
            SvgCanvas canvas,
            FilmRecords records,
            KeyEvents keyEvents,
            Lanes lanes,
            boolean narrow) {
        lanes.y().forEach((party, y) -> {
            String name = records.name(party);
            long error = records.clockError(party, moment(keyEvents));
            boolean clock = Math.abs(error) >= CLOCK_NANOS;
            double line = y + (clock ? -2.5 : 4.5);
            canvas.text(
                    Lettering.BIG,
                    0,
                    line,
                    name,
                    Lettering.SMALL,
                    narrow ? "" : role(records, keyEvents, party));
            if (clock) {
                String text = (narrow ? "" : "clock ") + FaultLabels.span(Math.abs(error));
                canvas.text(
                        Lettering.SMALL,
                        "start",
                        0,
                        y + 13,
                        text + (error > 0 ? " fast" : " slow"));
            }
        });
        if (lanes.isCut() && !narrow) {
            canvas.text(Lettering.BOLD, "start", 0, lanes.cutY() + 4.5, "network cut");
        }
    }

    /** The time of the error. */
    private static long moment(KeyEvents keyEvents) {
        return keyEvents.subject().feats().isEmpty()
                ? keyEvents.wrong().orElse(keyEvents.calls().get(0)).returnedNanos()
                : keyEvents
                        .subject()
                        .feats()
                        .get(keyEvents.subject().feats().size() - 1)
                        .atNanos();
    }

    private static String role(FilmRecords records, KeyEvents keyEvents, int party) {
        if (records.isClient(party)) {
            double reads = records.calls().stream()
                    .filter(one -> one.client() == party)
                    .filter(one -> !one.locks() && !one.isTransaction())
                    .mapToInt(one -> one.read() ? 1 : 0)
                    .average()
                    .orElse(1 / 2.0);
            return reads >= MOST ? "reads" : reads <= 1 - MOST ? "writes" : "";
        }
        long at = moment(keyEvents);
        List<Film.Reign> reigns = records.film().reigns().stream()
                .filter(one -> one.fromNanos() <= at && one.toNanos() > at)
                .toList();
        boolean alone = reigns.size() == 1 || !keyEvents.subject().feats().isEmpty();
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
    private static void order(
            SvgCanvas canvas,
            KeyEvents keyEvents,
            BrokenTimeAxis axis,
            Lanes lanes,
            Format format) {
        DrawnOperation missed = keyEvents.missed().orElse(null);
        DrawnOperation wrong = keyEvents.wrong().orElse(null);
        if (missed == null
                || wrong == null
                || missed.returnedNanos() > wrong.invokedNanos()
                || !keyEvents.subject().kind().ofRead()) {
            return;
        }
        int from = axis.panel(missed.returnedNanos());
        int to = axis.panel(wrong.invokedNanos());
        if (from < 0 || to < 0) {
            return;
        }
        double x = axis.x(from, missed.returnedNanos()) + 2;
        double endX = axis.x(to, wrong.invokedNanos()) - 3;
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
            String later =
                    FaultLabels.span(wrong.invokedNanos() - missed.returnedNanos()) + " later";
            canvas.label(
                    Lettering.BOLD.and("w halo"),
                    "middle",
                    (x + endX) / 2,
                    (y + endY) / 2 + (lift == 0 ? 4.5 : lift + 1),
                    Label.Reach.NEARBY,
                    later);
        }
    }
}
