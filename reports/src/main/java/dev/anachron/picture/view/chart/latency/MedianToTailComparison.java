package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.SimTime;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Row;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.VariantRows;
import dev.anachron.picture.view.chart.VariantRows.Line;
import dev.anachron.report.content.Report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares variants by a line for each row of the table of requests: from median to p99 for
 * latency, and from median to maximum for staleness.
 */
public final class MedianToTailComparison extends Comparison {
    public static final Comparison LATENCY = new MedianToTailComparison(
            "latency-by-variant",
            "Latency by variant",
            "Each line is a row of the table of requests, from the median to the 99th percentile (p99),"
                    + " which needs 100 requests. Requests without an answer count as the slowest. A refusal has no mark.",
            false);

    public static final Comparison STALENESS = new MedianToTailComparison(
            "staleness-by-variant",
            "Staleness by variant",
            "Each line is a row of the table of requests, from the median of its stale reads to the stalest."
                    + " Staleness is the time since the value that a read returned had been overwritten.",
            true);

    private final boolean ofStaleness;

    private record Range(Role role, Amount median, Amount end, String words) {
        Stream<Amount> drawn() {
            return Stream.of(median, end).filter(Amount::exists);
        }

        double millis() {
            return drawn().mapToDouble(Amount::value).max().orElse(0);
        }
    }

    private MedianToTailComparison(String name, String title, String caption, boolean ofStaleness) {
        super(name, title, caption);
        this.ofStaleness = ofStaleness;
    }

    @Override
    public Optional<Figure> draw(Report report) {
        VariantRows all = VariantRows.of(report);
        Function<Line, Range> ranges =
                line -> ofStaleness ? staleness(line) : latency(line, all.noun(line));
        VariantRows rows = (ofStaleness ? all.reads() : all)
                .fitted(VariantRows.MOST_LANES, line -> ranges.apply(line).millis());
        List<Amount> drawn =
                rows.lines().stream().map(ranges).flatMap(Range::drawn).toList();
        if (report.variants().size() < 2 || drawn.isEmpty()) {
            return Optional.empty();
        }
        String endName = ofStaleness ? "stalest" : "p99";
        List<Series> series = new ArrayList<>();
        for (Line line : rows.lines()) {
            Range range = ranges.apply(line);
            List<Vertex> ends = range.drawn()
                    .map(end -> new Vertex(end.value(), rows.lane(line)))
                    .toList();
            if (ends.size() > 1) {
                series.add(Series.Line.straight("", range.role, ends));
            }
            series.addAll(mark(range.role, range.median, rows.lane(line), "median", Shape.CIRCLE));
            series.addAll(mark(range.role, range.end, rows.lane(line), endName, Shape.DIAMOND));
            series.add(rows.label(line, range.role, range.words));
        }
        String axis = ofStaleness ? "staleness: time since the value was overwritten" : "latency";
        return Optional.of(rows.figure(
                title(),
                ofStaleness ? "Times are those of the stale reads." : "",
                Durations.axis(
                        axis, drawn.stream().mapToLong(end -> SimTime.ofMillis(end.value()))),
                series));
    }

    private static Range latency(Line line, String noun) {
        Amount median = line.requests().median();
        Amount p99 = line.requests().p99();
        String tail = p99.text().isEmpty() || !median.isExact() ? "" : ", p99 " + p99.text();
        return new Range(
                KindStyles.role(line.kind()),
                median,
                median.isExact() ? p99 : Amount.NONE,
                noun + " median " + median.text() + tail);
    }

    private static Range staleness(Line line) {
        Row.Stale stale = line.row().stale();
        String share = Double.isNaN(stale.percent()) ? "" : Row.percent(stale.percent()) + " stale";
        if (!stale.any()) {
            return new Range(Role.FRESH, Amount.NONE, Amount.NONE, share);
        }
        Amount median = Amount.millis(stale.medianMillis(), false);
        Amount most = Amount.millis(stale.maxMillis(), false);
        String words = share + ": median " + median.text() + ", up to " + most.text();
        return new Range(Role.VIOLATION, median, most, words);
    }

    /** A mark with its key in the legend; nothing for a refusal or a missing number. */
    private static List<Series> mark(Role role, Amount amount, int lane, String name, Shape usual) {
        if (!amount.exists()) {
            return List.of();
        }
        Shape shape = amount.atLeast() ? Shape.CROSS : usual;
        return List.of(
                new Series.Points(
                        amount.atLeast() ? "no answer" : name, Role.MARK, shape, List.of()),
                new Series.Points(
                        "", role, shape, List.of(Series.Point.emphasised(amount.value(), lane))));
    }
}
