package dev.anachron.picture.view.summary;

import dev.anachron.base.Interval;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Lettering;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.PictureSubject.Silence;
import dev.anachron.player.Film;
import dev.anachron.player.NodeStates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The whole run with a line for each party: when clients got answers, who led, and what was broken. It is for runs without a story.
 */
final class RunOverview {

    private static final int CLIENTS_AT_MOST = 3;
    private static final int NODES_AT_MOST = 7;

    /** With more leaders than this, for example in many shards, only their number is visible. */
    private static final int REIGNS_AT_MOST = 60;

    private final FilmRecords records;
    private final PictureSubject subject;
    private final Canvas canvas;
    private final double left;
    private final double width;
    private final Ruler ruler;
    private final double step;
    private final double half;
    private final Film.@Nullable Fault cut;
    /** The parties with a line. */
    private final List<Integer> shown;

    private final Map<Integer, Double> y = new LinkedHashMap<>();
    private final double cutY;
    private final double bottom;

    RunOverview(
            FilmRecords records, PictureSubject subject, Canvas canvas, double left, double width) {
        this.records = records;
        this.subject = subject;
        this.canvas = canvas;
        this.left = left;
        this.width = width;
        boolean narrow = width < 500;
        this.ruler = new Ruler(canvas, records.film(), left, width);
        this.step = narrow ? 28 : 34;
        this.half = narrow ? 9 : 11;
        List<Integer> clients = clients();
        List<Integer> nodes = nodes();
        this.cut = cut();
        this.shown = Stream.concat(clients.stream(), nodes.stream()).toList();
        Set<Integer> beyond = beyond(shown);
        double next = others().isEmpty() ? 20 : Ruler.FAULT_Y + 10 + step / 2;
        for (int party : ordered(clients, nodes, beyond, false)) {
            y.put(party, next);
            next += step;
        }
        this.cutY = beyond.isEmpty() ? Double.NaN : next + 4;
        next += beyond.isEmpty() ? 0 : step;
        for (int party : ordered(clients, nodes, beyond, true)) {
            y.put(party, next);
            next += step;
        }
        this.bottom = next - step + half + 6;
    }

    /** The parties on one side of the cut: those who ask above, or next to it. */
    private static List<Integer> ordered(
            List<Integer> clients, List<Integer> nodes, Set<Integer> beyond, boolean far) {
        Stream<Integer> all = far
                ? Stream.concat(nodes.stream(), clients.stream())
                : Stream.concat(clients.stream(), nodes.stream());
        return all.filter(party -> beyond.contains(party) == far).toList();
    }

    /** The clients that waited longest. */
    private List<Integer> clients() {
        Map<String, Long> waited = new LinkedHashMap<>();
        subject.silences().forEach(one -> waited.merge(one.client(), one.nanos(), Math::max));
        return IntStream.range(0, records.film().parties().size())
                .boxed()
                .filter(records::isClient)
                .filter(party -> records.calls().stream().anyMatch(one -> one.client() == party))
                .sorted(Comparator.comparing(
                        (Integer party) -> -waited.getOrDefault(records.name(party), 0L)))
                .limit(CLIENTS_AT_MOST)
                .toList();
    }

    /** Leaders and nodes that were stopped come first if there are too many. */
    private List<Integer> nodes() {
        Set<Integer> told = new LinkedHashSet<>();

        if (legible()) {
            records.film().reigns().forEach(one -> told.add(one.party()));
        }
        records.film().faults().stream()
                .filter(FaultLabels::stops)
                .forEach(one -> told.addAll(one.parties()));
        if (legible()) {
            IntStream.range(0, records.film().parties().size()).forEach(told::add);
        }
        return told.stream()
                .filter(party -> !records.isClient(party))
                .limit(NODES_AT_MOST)
                .sorted()
                .toList();
    }

    private boolean legible() {
        return records.film().reigns().size() <= REIGNS_AT_MOST;
    }

    /** The time in which the picture should show who could not reach whom. */
    private long decisiveNanos() {
        Silence longest = longest();
        return longest == null
                ? records.film().endNanos() / 2
                : longest.fromNanos() + longest.nanos() / 2;
    }

    private @Nullable Silence longest() {
        return subject.silences().stream()
                .max(Comparator.comparing(Silence::nanos))
                .orElse(null);
    }

    /** The cut at that time that separates the most parties. */
    private Film.@Nullable Fault cut() {
        long at = decisiveNanos();
        Film.Fault found = null;
        for (NodeStates.Grip grip : records.film().interior().grips()) {
            Film.Fault fault = records.film().faults().get(grip.fault());
            if (fault.splits() && fault.atNanos() <= at && fault.untilNanos() >= at) {
                found = fault;
            }
        }
        return found;
    }

    /** The parties that the first client, or the first node, could not reach. */
    private Set<Integer> beyond(List<Integer> all) {
        return cut == null ? Set.of() : Lanes.beyond(records.film(), cut, all);
    }

    /** The faults without a place of their own in the picture. */
    private List<Film.Fault> others() {
        return records.film().faults().stream()
                .filter(one -> !one.equals(cut))
                .filter(one -> !FaultLabels.stops(one)
                        || one.parties().stream().noneMatch(shown::contains))
                .toList();
    }

    double bottom() {
        return bottom;
    }

    void draw() {
        double top = y.values().stream().mapToDouble(one -> one).min().orElse(0) - step / 2;
        canvas.box(Styles.GROUND, new Box(left, top, width - left, bottom - top), "");
        ruler.drawFaults(others());
        y.forEach((party, at) -> {
            ruler.drawLine(at);
            canvas.text(Styles.BIG, Anchor.START, 0, at + 4.5, records.name(party));
            if (records.isClient(party)) {
                drawAnswers(party, at);

            } else {
                for (Interval bid : Candidacies.of(records.film(), party)) {
                    Segment bar = bar(bid.fromNanos(), bid.toNanos(), 1, at);
                    drawBar(Styles.HAS, Styles.MUTED, bar, List.of("asks for votes"));
                }
                drawReigns(party, at);
            }
        });
        for (Film.Fault fault : records.film().faults()) {
            if (FaultLabels.stops(fault)) {
                fault.parties().stream()
                        .filter(y::containsKey)
                        .forEach(party -> ruler.drawFault(
                                fault, y.getOrDefault(party, 0.0), FaultLabels.state(fault)));
            }
        }
        if (cut != null && !Double.isNaN(cutY)) {
            ruler.drawFault(cut, cutY, FaultLabels.text(records.film(), cut));
        }
        ruler.drawAxis(bottom + 15);
    }

    private void drawAnswers(int party, double at) {
        List<DrawnOperation> own = records.calls().stream()
                .filter(one -> one.client() == party && one.ok())
                .toList();
        ruler.drawMarks(Styles.ANSWERS, own, at);
        for (Silence silence : subject.silences()) {
            if (silence.client().equals(records.name(party))) {
                Segment bar = bar(silence.fromNanos(), silence.toNanos(), 0, at);
                drawBar(Styles.WRONG, Styles.INVERSE, bar, texts(silence));
            }
        }
    }

    private static List<String> texts(Silence silence) {
        String span = FaultLabels.span(silence.nanos());
        return List.of("no answer for " + span, "no answer", span);
    }

    private void drawReigns(int party, double at) {
        List<Film.Reign> all = legible() ? records.film().reigns() : List.of();
        for (int i = 0; i < all.size(); i++) {
            Film.Reign reign = all.get(i);
            if (reign.party() != party) {
                continue;
            }
            long outvoted = Math.min(reign.toNanos(), reign.outvotedNanos());
            List<String> texts = subject.kind() == PictureSubject.Kind.ELECTIONS
                    ? List.of("leader no. " + (i + 1), "no. " + (i + 1), Integer.toString(i + 1))
                    : List.of("leads");
            drawBar(Styles.LEADS, Styles.INVERSE, bar(reign.fromNanos(), outvoted, 1, at), texts);
            if (outvoted < reign.toNanos()) {
                drawBar(
                        Styles.BELIEVES,
                        Styles.BOLD.and(Styles.ON_LIGHT),
                        bar(outvoted, reign.toNanos(), 1, at),
                        List.of("believes it leads"));
            }
        }
    }

    /** The middle line of a bar. */
    private Segment bar(long fromNanos, long toNanos, double leastWidth, double at) {
        double from = ruler.x(fromNanos);
        return Segment.level(from, Math.max(from + leastWidth, ruler.x(toNanos)), at);
    }

    private void drawBar(Style style, Lettering font, Segment bar, List<String> texts) {
        double length = bar.endX() - bar.x();
        canvas.box(style, new Box(bar.x(), bar.y() - half, length, 2 * half), "");
        String text = Styles.fitting(texts, length);
        canvas.text(font, Anchor.MIDDLE, bar.middle().x(), bar.y() + 4.5, text);
    }

    /** The whole picture in a few words. */
    List<SummaryPicture.Caption> captions() {
        List<SummaryPicture.Caption> captions = new ArrayList<>();
        if (subject.kind() == PictureSubject.Kind.ELECTIONS && legible()) {
            int count = records.film().reigns().size();
            captions.add(new SummaryPicture.Caption(
                    count == 1
                            ? "A leader is elected once"
                            : "Leaders are elected " + count + " times",
                    ""));
        }
        Silence longest = longest();
        if (longest != null) {
            captions.add(new SummaryPicture.Caption(
                    longest.client() + " gets", texts(longest).get(0)));
        }
        return captions;
    }
}
