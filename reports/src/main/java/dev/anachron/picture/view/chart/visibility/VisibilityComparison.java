package dev.anachron.picture.view.chart.visibility;

import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.FreshAfter;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.text.Texts;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;
import dev.anachron.trace.Visibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The curves of figure 6 in Bailis and others (2012): the share of reads that return a write, by
 * the time since its acknowledgement, with a curve for each variant and the published numbers.
 */
public final class VisibilityComparison extends Comparison {
    public static final String NAME = "t-visibility";

    private static final double P999 = 99.9;
    /** Above this percentage, there are too few stale reads. */
    private static final double TOP = 99.99;

    private static final int CURVE_STEPS = 240;
    /** A key with latencies takes a whole row, and more rows would squeeze the plot. */
    private static final int MAX_LONG_KEYS = 4;

    /**
     * A variant with probing clients.
     *
     * @param label the variant's name and its own settings; empty if it is the only variant
     */
    private record Curve(String label, int number, Judged judged) {
        Visibility visibility() {
            return judged.run().trace().visibility();
        }

        /** Variants that are never stale share the line along the top, and so its colour. */
        Role role() {
            return stale() ? Role.numbered(number) : Role.PLAIN;
        }

        String key(int curves) {
            String fresh =
                    stale() ? "99.9 % after " + Texts.quantity(p999Millis(), "ms") : "never stale";
            String medians = "; median read " + median(Measures.READ_P50) + ", write "
                    + median(Measures.WRITE_P50);
            return Texts.joined(": ", label, fresh) + (curves > MAX_LONG_KEYS ? "" : medians);
        }

        private String median(Measure median) {
            return Texts.quantity(judged.measure(median), "ms");
        }

        boolean stale() {
            return visibility().freshAt(0) < 1;
        }

        double percentAt(double millis) {
            return Math.min(TOP, 100 * visibility().freshAt((long) (millis * SimTime.MILLI)));
        }

        double p999Millis() {
            return FreshAfter.P999.measure(judged.dossier());
        }

        double lastMillis() {
            return Stream.concat(Stream.of(p999Millis()), diamonds().stream().map(p -> p.at().x()))
                    .filter(Double::isFinite)
                    .mapToDouble(Double::doubleValue)
                    .max()
                    .orElse(0);
        }

        /** The published numbers that the picture can show. */
        List<Series.Point> diamonds() {
            List<Series.Point> points = new ArrayList<>();
            for (Published published : judged.variant().published()) {
                if (published.measure().equals(FreshAfter.P999_SWEPT)) {
                    points.add(Series.Point.emphasised(published.value(), P999));
                } else if (published.measure() instanceof FreshReads at) {
                    points.add(Series.Point.emphasised(
                            SimTime.toMillis(at.afterNanos()), Math.min(TOP, published.value())));
                }
            }
            return points;
        }
    }

    public VisibilityComparison() {
        super(
                NAME,
                "How soon a write is seen",
                "Each curve says how many in a hundred reads of a variant see a write when they begin so"
                        + " long after it was acknowledged, by the times for which the messages of its writes"
                        + " and reads were under way; each further nine has the same height."
                        + " Diamonds are published: those on the line of 99.9"
                        + " were found by the first step of a sweep that looked good enough, and lie to the"
                        + " left of their curves.");
    }

    @Override
    public Optional<Figure> draw(Report report) {
        List<Judged> probed = report.variants().stream()
                .filter(judged -> !judged.run().trace().visibility().isEmpty())
                .toList();
        if (probed.isEmpty()) {
            return Optional.empty();
        }
        List<Curve> curves = new ArrayList<>();
        for (Judged judged : probed) {
            String ownSettings = settings(SetUpLine.of(judged, probed).own().values().stream());
            String label = judged.variant().name()
                    + (ownSettings.isEmpty() ? "" : " (" + ownSettings + ")");
            int number = (int) curves.stream().filter(Curve::stale).count();
            curves.add(new Curve(report.variants().size() > 1 ? label : "", number, judged));
        }
        double last =
                1.12 * curves.stream().mapToDouble(Curve::lastMillis).max().orElse(0);
        double end = last > 0 ? last : 1;
        List<Series> series = new ArrayList<>();
        curves.forEach(curve -> series.add(line(curve, curve.key(curves.size()), end)));
        List<Curve> published = curves.stream()
                .filter(curve -> curve.stale() && !curve.diamonds().isEmpty())
                .toList();
        published.forEach(curve ->
                series.add(new Series.Points("", curve.role(), Shape.DIAMOND, curve.diamonds())));
        if (!published.isEmpty()) {
            // One key explains the diamonds of all colours.
            series.add(new Series.Points("published", Role.PLAIN, Shape.DIAMOND, List.of()));
        }
        return Optional.of(new Figure(
                heading(probed, curves),
                Axis.Numbers.fromZero("from the acknowledgement of a write to a read", "ms", end),
                new Axis.Numbers("reads that see it", "%", Scale.NINES, 0, TOP),
                series));
    }

    private static Series line(Curve curve, String key, double end) {
        List<Series.Vertex> vertices = new ArrayList<>();
        for (int i = 0; i <= CURVE_STEPS; i++) {
            double millis = end * i / CURVE_STEPS;
            vertices.add(new Series.Vertex(millis, curve.percentAt(millis)));
            if (curve.stale() && vertices.get(i).y() >= TOP) {
                break;
            }
        }
        boolean dashed = !curve.stale() || Role.repeats(curve.number());
        return Series.Line.straight(key, curve.role(), vertices).dashedIf(dashed);
    }

    /** The subtitle has what all curves share of N, R, W and the network. */
    private Figure.Heading heading(List<Judged> probed, List<Curve> curves) {
        List<SetupValue> differing = SetUpLine.of(probed.getFirst(), probed).differing();
        String shared = settings(probed.getFirst().variant().values().stream()
                .filter(value -> value.rank() == Rank.QUORUM || value.rank() == Rank.BACKGROUND)
                .filter(value -> !differing.contains(value)));
        List<String> keys =
                curves.stream().map(curve -> curve.key(curves.size())).toList();
        return new Figure.Heading(
                title(),
                shared,
                "How many in a hundred reads see a write against the time since it was acknowledged. "
                        + String.join(". ", keys) + ".",
                "");
    }

    /**
     * The stated values of the store and the network. Those of a probing client only decide how
     * many trials there are, and when.
     */
    private static String settings(Stream<SetupValue> values) {
        List<SetupValue> shown = values.filter(
                        value -> value.party().isEmpty() && value.rank() != Rank.DEFAULT)
                .toList();
        return new SetUpLine("", shown, List.of()).text();
    }
}
