package dev.anachron.picture.view.chart.elections;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.measure.ElectionTime;
import dev.anachron.check.measure.ElectionTimes;
import dev.anachron.check.measure.Percentile;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.subject.Family;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cumulative curves of figure 16 in the Raft paper: the share of elections that had ended by a
 * time, with a curve for each variant and the published numbers.
 */
public final class ElectionTimesComparison extends Comparison {
    /** The end of the axis in the lower graph of figure 16. */
    private static final double NEAR_MILLIS = 600;

    /** The published numbers that the picture can show. The mean is not one of them. */
    private static final List<Percentile> QUANTILES =
            List.of(Percentile.P10, Percentile.P50, Percentile.P90, Percentile.P99, Percentile.MAX);

    private final boolean zoomed;

    private ElectionTimesComparison(boolean zoomed) {
        String caption =
                "Each curve says which share of the elections of a variant was over after so many"
                        + " milliseconds, from the crash of a leader until all others had heard the next one.";
        super(
                zoomed ? "election-times-near" : "election-times",
                "Time without a leader"
                        + (zoomed ? ": the first " + Digits.plain(NEAR_MILLIS, 0) + " ms" : ""),
                zoomed
                        ? caption + " A part of the picture above, on a linear axis."
                        : caption
                                + " Diamonds are published quantiles: the closer to the curve of their colour,"
                                + " the better it is reproduced. Hollow ones belong to dashed curves.");
        this.zoomed = zoomed;
    }

    /** All elections on a logarithmic axis, like the upper graph of figure 16. */
    public static Comparison whole() {
        return new ElectionTimesComparison(false);
    }

    /** The first 600 ms on a linear axis, like the lower graph. */
    public static Comparison near() {
        return new ElectionTimesComparison(true);
    }

    /** The elections of one variant, shortest first. */
    private record Curve(String name, int number, List<Double> millis, List<Published> published) {
        Role role() {
            return Role.numbered(number);
        }

        boolean repeats() {
            return Role.repeats(number);
        }

        double last() {
            return millis.getLast();
        }

        Stream<Double> all() {
            return Stream.concat(millis.stream(), published.stream().map(Published::value));
        }
    }

    @Override
    public Optional<Figure> draw(Report report) {
        List<Curve> curves = asked(report) ? curves(report) : List.of();
        List<Curve> shown = curves.stream()
                .filter(curve -> !zoomed || curve.millis().getFirst() < NEAR_MILLIS)
                .toList();
        boolean repeatsWhole =
                zoomed && curves.stream().allMatch(curve -> curve.last() < NEAR_MILLIS);
        if (shown.isEmpty() || repeatsWhole) {
            return Optional.empty();
        }
        List<Series> series = new ArrayList<>();
        shown.forEach(curve -> series.add(line(curve)));
        shown.forEach(curve -> series.add(marks(curve)));
        return Optional.of(new Figure(
                heading(shown),
                axis(shown),
                Axis.Numbers.fromZero("share of elections", "%", 102),
                series));
    }

    /** Whether the report is about election times. */
    private static boolean asked(Report report) {
        return report.variants().stream()
                .map(Judged::variant)
                .flatMap(variant -> Stream.concat(
                        variant.published().stream().map(Published::measure),
                        variant.expectations().stream().map(Expectation::subject)))
                .anyMatch(measure -> measure.isIn(Family.ELECTION_TIME));
    }

    private static List<Curve> curves(Report report) {
        List<Curve> curves = new ArrayList<>();
        int number = 0;
        for (Judged judged : report.variants()) {
            List<Double> millis = ElectionTimes.of(judged.dossier()).stream()
                    .map(SimTime::toMillis)
                    .sorted()
                    .toList();
            if (!millis.isEmpty()) {
                curves.add(new Curve(
                        judged.variant().name()
                                + (ElectionTimes.isUnfinished(judged.dossier())
                                        ? " (the longest did not end)"
                                        : ""),
                        number,
                        millis,
                        judged.variant().published()));
            }
            number++;
        }
        return curves;
    }

    private Axis axis(List<Curve> curves) {
        if (zoomed) {
            return Axis.Numbers.fromZero("time without a leader", "ms", NEAR_MILLIS);
        }
        List<Double> millis = curves.stream().flatMap(Curve::all).toList();
        double least = Collections.min(millis);
        double most = Collections.max(millis);
        return new Axis.Numbers(
                "time without a leader", "ms", Scale.LOG, Math.max(0.001, least) / 1.2, most * 1.2);
    }

    /**
     * A line that rises at the end of each election. Elections beyond the picture end at its edge.
     */
    private Series line(Curve curve) {
        List<Series.Vertex> vertices = new ArrayList<>();
        int count = curve.millis().size();
        vertices.add(new Series.Vertex(curve.millis().getFirst(), 0));
        for (int i = 0; i < count; i++) {
            double millis = curve.millis().get(i);
            boolean last = i + 1 == count || curve.millis().get(i + 1) > millis;
            if (last && inside(millis)) {
                vertices.add(new Series.Vertex(millis, 100.0 * (i + 1) / count));
            }
        }
        if (zoomed && curve.last() > NEAR_MILLIS) {
            double reached = vertices.getLast().y();
            vertices.add(new Series.Vertex(NEAR_MILLIS, reached));
        }
        return Series.Line.steps(curve.name(), curve.role(), vertices).dashedIf(curve.repeats());
    }

    private Series marks(Curve curve) {
        List<Series.Point> points = new ArrayList<>();
        for (Percentile quantile : QUANTILES) {
            Measure measure = new ElectionTime(quantile);
            curve.published().stream()
                    .filter(published ->
                            published.measure().equals(measure) && inside(published.value()))
                    .map(published ->
                            Series.Point.emphasised(published.value(), quantile.perMille() / 10.0))
                    .forEach(points::add);
        }
        Shape shape = curve.repeats() ? Shape.HOLLOW_DIAMOND : Shape.DIAMOND;
        return new Series.Points("", curve.role(), shape, points);
    }

    private boolean inside(double millis) {
        return !zoomed || millis <= NEAR_MILLIS;
    }

    private Figure.Heading heading(List<Curve> curves) {
        boolean published = curves.stream().anyMatch(curve -> !curve.published().isEmpty());
        String subtitle = "Curves: measured here, " + elections(curves)
                + (published ? "; diamonds: published quantiles" : "");
        return new Figure.Heading(
                title(),
                subtitle,
                "Cumulative curves of the time without a leader. "
                        + String.join("; ", medians(curves)) + ".",
                "");
    }

    private static String elections(List<Curve> curves) {
        int least =
                curves.stream().mapToInt(curve -> curve.millis().size()).min().orElse(0);
        int most =
                curves.stream().mapToInt(curve -> curve.millis().size()).max().orElse(0);
        return least == most ? most + " elections each" : least + " to " + most + " elections each";
    }

    private static List<String> medians(List<Curve> curves) {
        return curves.stream()
                .map(curve -> curve.name() + ": half of " + curve.millis().size()
                        + " elections within "
                        + SimTime.length(SimTime.ofMillis(
                                curve.millis().get((curve.millis().size() - 1) / 2))))
                .toList();
    }
}
