package dev.anachron.picture.view.chart;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.Proof;
import dev.anachron.report.violation.SimilarViolations;
import dev.anachron.subject.Measuring;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Helpers for all charts whose x axis is the time of the run: the axis, the shaded bands of the
 * faults, and the operations to mark as violations.
 */
public final class OverTime {
    public static final int LONGEST_NAME = 100;
    public static final String VIOLATING = "example of a violation";
    private static final int LANES_AT_MOST = 5;

    private static final double INSET = 0.008;

    private OverTime() {}

    /** Seconds since the start of the run. */
    public static double seconds(long atNanos) {
        return atNanos / (double) SimTime.SECOND;
    }

    /** The place of a value at an instant. */
    public static Series.Vertex at(long atNanos, double y) {
        return new Series.Vertex(seconds(atNanos), y);
    }

    /**
     * The seconds of an instant, moved so far from the ends of the axis that a mark there is whole.
     */
    public static double inside(Axis.Numbers x, long atNanos) {
        double inset = INSET * (x.to() - x.from());
        return Math.clamp(seconds(atNanos), x.from() + inset, x.to() - inset);
    }

    /**
     * The numbers of the operations that prove the violations which a table names. Stale reads
     * stand out anyway.
     */
    public static Set<Integer> violating(Judged judged) {
        return BrokenPromises.named(Findings.subjects(judged.findings(), Status.INVALID)).stream()
                .flatMap(promise -> Findings.named(judged, promise).stream())
                .flatMap(finding -> new Proof(judged, finding).wrong().stream())
                .filter(wrong ->
                        SimilarViolations.staleReads(judged.dossier()).noneMatch(wrong::equals))
                .map(Operation::id)
                .collect(Collectors.toSet());
    }

    /** One plot of the overview picture, with its caption as its title. */
    public static Figure band(
            String caption, Judged judged, Axis.Numbers x, Axis y, List<Series> series) {
        Figure.Heading heading = new Figure.Heading(caption, "", "", "");
        return new Figure(heading, x, y, series, bands(judged, x), List.of());
    }

    /** A plot of the overview as a picture of its own, which names the variant and its set-up. */
    public static Figure enlarged(
            Figure band, String title, Judged judged, List<Judged> variants, String notice) {
        String name = TitleWords.namedAmong(judged, variants).variant().name();
        String setUp = SetUpLine.of(judged, variants)
                .named(name)
                .text(text -> text.length() <= 2 * TitleWords.LONGEST_SUBTITLE);
        String subtitle = Texts.joined("\n", setUp, band.title());
        return band.with(new Figure.Heading(title, subtitle, title + ". " + subtitle, notice));
    }

    /** The stretch of a lane between two instants. */
    public static Series.Span span(int lane, long fromNanos, long toNanos, String label) {
        return new Series.Span(lane, seconds(fromNanos), seconds(toNanos), label);
    }

    /** The end of the axis, which has a length even if the run has none. */
    public static long endNanos(Run run) {
        return Math.max(run.simulatedNanos(), SimTime.MILLI);
    }

    /** A chart of the whole run, in front of its faults. */
    public static Figure figure(Run run, Figure.Heading heading, Axis y, List<Series> series) {
        return new Figure(heading, axis(run), y, series, bands(run), List.of());
    }

    /** The axis runs from the start of the run to its end. */
    public static Axis.Numbers axis(Run run) {
        return Axis.Numbers.seconds(0, seconds(endNanos(run)));
    }

    /** A band for each fault, cut off at the end of the run. */
    public static List<Figure.Band> bands(Run run) {
        return bands(run, fault -> Stream.of(new Interval(fault.atNanos(), fault.untilNanos())));
    }

    /** The bands on an axis, with one for each pause of a garbage collector. */
    private static List<Figure.Band> bands(Judged judged, Axis.Numbers x) {
        return within(bands(judged.run(), fault -> times(fault, judged)), x.from(), x.to());
    }

    private static Stream<Interval> times(FaultReport fault, Judged judged) {
        if (fault.type() != FaultType.GARBAGE_COLLECTION) {
            return Stream.of(new Interval(fault.atNanos(), fault.untilNanos()));
        }
        return judged.timeline().stops().stream()
                .filter(stop -> stop.began().fault() == fault.number())
                .map(stop -> new Interval(stop.fromNanos(), stop.toNanos()));
    }

    /**
     * Many faults are labelled by type, so that they need few lanes. Faults of recorded histories
     * keep their spelling.
     */
    private static List<Figure.Band> bands(Run run, Function<FaultReport, Stream<Interval>> times) {
        long end = endNanos(run);
        boolean labelByType =
                run.faults().stream().map(FaultReport::label).distinct().count()
                        > LANES_AT_MOST - 1;
        List<FaultType> types =
                run.faults().stream().map(FaultReport::type).distinct().toList();
        List<Figure.Band> bands = new ArrayList<>();
        for (FaultReport fault : run.faults()) {
            String type =
                    types.size() > LANES_AT_MOST && types.indexOf(fault.type()) >= LANES_AT_MOST - 1
                            ? "other faults"
                            : fault.type().noun();
            String name =
                    labelByType || fault.label().length() > LONGEST_NAME ? type : fault.label();
            String label = name.equals(fault.what()) ? name : Texts.capital(name);
            times.apply(fault)
                    .filter(time -> time.fromNanos() <= end)
                    .forEach(time -> bands.add(new Figure.Band(
                            seconds(time.fromNanos()),
                            seconds(Math.min(time.toNanos(), end)),
                            label)));
        }
        return bands;
    }

    /** The time that any of these variants measures. */
    public static Axis.Numbers measured(List<Judged> variants) {
        long fromNanos = SimTime.NEVER;
        long toNanos = 0;
        for (Judged variant : variants) {
            Measuring measuring = variant.dossier().load().measuring();
            Interval window = variant.setup().script().isEmpty()
                    ? measuring.window()
                    : measuring.givenWindow();
            fromNanos = Math.min(fromNanos, window.fromNanos());
            toNanos = Math.max(toNanos, Math.min(window.toNanos(), endNanos(variant.run())));
        }
        return Axis.Numbers.seconds(fromNanos < toNanos ? seconds(fromNanos) : 0, seconds(toNanos));
    }

    /** The description of a fault, or only its type if that names too many parties for a line. */
    static String name(FaultReport fault) {
        return fault.label().length() <= LONGEST_NAME
                ? fault.label()
                : fault.type().noun();
    }

    /** The bands within a stretch of time, in seconds, and cut off at its ends. */
    public static List<Figure.Band> bands(Run run, double from, double to) {
        return within(bands(run), from, to);
    }

    private static List<Figure.Band> within(List<Figure.Band> bands, double from, double to) {
        return bands.stream()
                .filter(band -> band.to() > from && band.from() < to)
                .map(band -> new Figure.Band(
                        Math.max(from, band.from()), Math.min(to, band.to()), band.label()))
                .toList();
    }
}
