package dev.anachron.picture.view.summary;

import dev.anachron.picture.model.Drawing;

import dev.anachron.picture.view.story.StoryDiagram;

import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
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
 * @param drawing the wide one as data, for slides; {@link Drawing#NONE} in a page of an earlier version
 */
public record SummaryPicture(String wide, String narrow, String bare, List<Caption> captions, Drawing drawing) {
    public static final SummaryPicture NONE = new SummaryPicture("", "", "", List.of(), Drawing.NONE);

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

        Drawing drawing(Canvas canvas, double height, List<Caption> captions) {
            String description = captions.stream()
                    .map(one -> (one.text() + " " + one.wrong()).strip())
                    .collect(Collectors.joining("; "));
            return canvas.drawing(narrow() ? Styles.NARROW : Styles.WIDE, width, height, "", description);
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
            return new SummaryPicture("", "", bare, List.of(), Drawing.NONE);
        }
        if (keyEvents.isEmpty()) {
            return whole(records, PictureSubject.whole(false, List.of()), bare);
        }
        List<Panel> panels = Panels.of(records, keyEvents);
        Set<Integer> involved = involved(records, keyEvents, panels);
        return rendered(draw(records, keyEvents, involved, WIDE),
                draw(records, keyEvents, involved, NARROW),
                bare,
                captions(panels));
    }

    /** This picture with a diagram in place of its lanes. */
    public SummaryPicture with(StoryDiagram diagram) {
        return rendered(diagram.wide(), diagram.narrow(), bare, List.of());
    }

    private static SummaryPicture rendered(Drawing wide, Drawing narrow, String bare, List<Caption> captions) {
        return new SummaryPicture(Svg.render(wide.untitled()), Svg.render(narrow.untitled()), bare, captions, wide);
    }

    /** The parties on whose lanes something happens, found by a draft with all lanes. */
    private static Set<Integer> involved(
            FilmRecords records, KeyEvents keyEvents, List<Panel> panels) {
        Canvas draft = new Canvas();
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

    private static Drawing draw(
            FilmRecords records, KeyEvents keyEvents, Set<Integer> involved, Format format) {
        Canvas canvas = new Canvas();
        List<Panel> panels = Panels.of(records, keyEvents);
        double left = Math.max(
                left(records, format),
                involved.stream()
                        .map(party -> clock(records, keyEvents, party, format.narrow()))
                        .mapToDouble(text -> Styles.SMALL.width(text) + 4)
                        .max()
                        .orElse(0));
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
        magnify(canvas, strip, panels, new Box(left, top, format.width() - left, bottom - top));
        strip.draw();
        head(canvas, axis, top, format.narrow());
        StateBars enlarged = new StateBars(records, keyEvents, canvas, axis, lanes, format.half());
        enlarged.draw();
        names(canvas, records, keyEvents, lanes, format.narrow());
        new MessageArrows(records, keyEvents, canvas, axis, lanes, enlarged, format.narrow())
                .draw();
        if (records.merge().isEmpty()) { // the arrow would cross the merge
            order(canvas, keyEvents, axis, lanes, format);
        }
        for (int i = 0; i < panels.size(); i++) {
            canvas.text(
                    Styles.MUTED,
                    Anchor.MIDDLE,
                    axis.left().get(i) + axis.width() / 2,
                    bottom + 16,
                    SimTime.moment(panels.get(i).atNanos()));
        }
        return format.drawing(canvas, bottom + 20, captions(panels));
    }

    /** A picture without enlarged moments. */
    private static SummaryPicture whole(FilmRecords records, PictureSubject subject, String bare) {
        List<Drawing> drawn = new ArrayList<>();
        List<Caption> captions = List.of();
        for (Format format : List.of(WIDE, NARROW)) {
            Canvas canvas = new Canvas();
            double left = left(records, format);
            RunOverview course = new RunOverview(records, subject, canvas, left, format.width());
            captions = course.captions();
            course.draw();
            drawn.add(format.drawing(canvas, course.bottom() + 20, captions));
        }
        return rendered(drawn.get(0), drawn.get(1), bare, captions);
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
        Canvas canvas = new Canvas();
        new Strip(records, keyEvents, canvas, 0, BARE).drawBare();
        return Svg.render(
                canvas.drawing(Styles.BARE, BARE, Strip.BARE, "", "answers over the whole run"));
    }

    private static List<Caption> captions(List<Panel> panels) {
        return panels.stream()
                .map(one -> new Caption(one.caption(), one.wrong()))
                .toList();
    }

    private static double names(FilmRecords records) {
        return records.film().parties().stream()
                .mapToDouble(one -> Styles.BIG.width(one.name()))
                .max()
                .orElse(0);
    }

    /** Connects the moments in the strip with the panels that enlarge them. */
    private static void magnify(Canvas canvas, Strip strip, List<Panel> panels, Box box) {
        double from = strip.x(panels.get(0).fromNanos()) - 2;
        double to = Math.max(from + 5, strip.x(panels.get(panels.size() - 1).toNanos()) + 2);
        double y = strip.bottom();
        canvas.polygon(
                Styles.GROUND,
                "",
                new Position(from, y),
                new Position(to, y),
                new Position(box.right(), box.y()),
                new Position(box.right(), box.bottom()),
                new Position(box.x(), box.bottom()),
                new Position(box.x(), box.y()));
        canvas.box(Styles.LENS, new Box(from, 13, to - from, y - 13), "");
    }

    private static void head(Canvas canvas, BrokenTimeAxis axis, double top, boolean narrow) {
        for (int i = 0; i < axis.panels().size(); i++) {
            Panel panel = axis.panels().get(i);
            double x = axis.left().get(i) + (narrow ? 2 : 6);
            canvas.add(new Mark.Dots(
                    Styles.NUMBER, Shape.CIRCLE, 20, List.of(new Position(x + 10, top + 15))));
            canvas.text(Styles.INVERSE, Anchor.MIDDLE, x + 10, top + 19.5, Integer.toString(i + 1));
            if (!narrow) {
                caption(canvas, panel, x + 26, top + 20, axis.width() - CAPTION);
            }
        }
    }

    private static void caption(Canvas canvas, Panel panel, double x, double y, double width) {
        String whole = shortened(panel, width);
        double room = width - cry(panel);
        if (fits(whole, panel, width)) {
            boolean big = Styles.BIG.width(whole) <= room;
            canvas.text(
                    big ? Styles.BIG : Styles.BOLD,
                    x,
                    y,
                    whole,
                    (big ? Styles.BIG : Styles.BOLD).and(Styles.ERROR),
                    panel.wrong());
            return;
        }
        int cut = TextWidth.fitting(whole, Styles.BOLD, width);
        canvas.text(Styles.BOLD, Anchor.START, x, y, whole.substring(0, cut));
        // What does not fit is in the picture, too.
        String below = fits(whole.substring(cut).strip(), panel, width)
                ? whole.substring(cut).strip()
                : "";
        canvas.text(Styles.BOLD, x, y + LINE, below, Styles.BOLD.and(Styles.ERROR), panel.wrong());
    }

    /** The room that it takes. */
    private static double cry(Panel panel) {
        return panel.wrong().isEmpty() ? 0 : Styles.BIG.width(panel.wrong()) + 9;
    }

    /** Without its end if there is no room for it: the picture shows it. */
    private static String shortened(Panel panel, double width) {
        String whole = panel.title() + panel.end();
        return Styles.BIG.width(whole) <= width - cry(panel) ? whole : panel.title();
    }

    /** Whether it needs one line only. */
    private static boolean fits(String caption, Panel panel, double width) {
        return Styles.BOLD.width(caption) <= width - cry(panel);
    }

    private static void names(
            Canvas canvas, FilmRecords records, KeyEvents keyEvents, Lanes lanes, boolean narrow) {
        lanes.y().forEach((party, y) -> {
            String name = records.name(party);
            String clock = clock(records, keyEvents, party, narrow);
            double line = y + (clock.isEmpty() ? 4.5 : -2.5);
            canvas.text(
                    Styles.BIG,
                    0,
                    line,
                    name,
                    Styles.SMALL,
                    narrow ? "" : role(records, keyEvents, party));
            if (!clock.isEmpty()) {
                canvas.text(Styles.SMALL, Anchor.START, 0, y + 13, clock);
            }
        });
        if (lanes.isCut() && !narrow) {
            canvas.text(Styles.BOLD, Anchor.START, 0, lanes.cutY() + 4.5, "network cut");
        }
    }

    /** How wrong a party's clock is at the time of the error; empty if it is right. */
    private static String clock(
            FilmRecords records, KeyEvents keyEvents, int party, boolean narrow) {
        long error = records.clockError(party, moment(keyEvents));
        return Math.abs(error) < CLOCK_NANOS
                ? ""
                : (narrow ? "" : "clock ")
                        + FaultLabels.span(Math.abs(error))
                        + (error > 0 ? " fast" : " slow");
    }

    /** The time of the error. */
    private static long moment(KeyEvents keyEvents) {
        List<PictureSubject.Feat> feats = keyEvents.subject().feats();
        return feats.isEmpty()
                ? keyEvents.wrong().orElse(keyEvents.calls().get(0)).returnedNanos()
                : feats.get(feats.size() - 1).atNanos();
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
            Canvas canvas, KeyEvents keyEvents, BrokenTimeAxis axis, Lanes lanes, Format format) {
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
        canvas.add(new Mark.Curve(
                Styles.ORDER,
                new Position(x, y),
                new Position(x + bend, y + lift),
                new Position(endX - bend, endY + lift),
                new Position(endX, endY)));
        if (!format.narrow()) {
            String later =
                    FaultLabels.span(wrong.invokedNanos() - missed.returnedNanos()) + " later";
            canvas.label(
                    Styles.ERROR_NOTE,
                    Anchor.MIDDLE,
                    (x + endX) / 2,
                    (y + endY) / 2 + (lift == 0 ? 4.5 : lift + 1),
                    Label.Reach.NEARBY,
                    later);
        }
    }
}
