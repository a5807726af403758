package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.SimTime;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Phases;
import dev.anachron.comparison.Row;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.VariantRows;
import dev.anachron.picture.view.chart.VariantRows.Line;
import dev.anachron.report.Grouping;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws where the time of requests went in each variant, as bars divided into network, queues,
 * disks and so on along the critical path. It takes typical requests, or the slowest hundredth if
 * the scenario is about those.
 */
public final class TimeSpentComparison extends Comparison {
    /** With more lanes, the parts of a bar have no room for their numbers. */
    private static final int LABELLED_LANES = 8;

    public TimeSpentComparison() {
        super(
                "where-the-time-went",
                "Where the time went",
                "Each bar is a row of the table of requests, and divides the mean latency of some answers along their critical paths. Typical"
                        + " operations are the tenth around the median. Operations without a result count as the slowest, and have no path.");
    }

    @Override
    public Optional<Figure> draw(Report report) {
        boolean tail = OperationLatency.of(report.summary().subject())
                .map(OperationLatency::percentile)
                .filter(percentile -> percentile.perMille() > Percentile.P50.perMille())
                .isPresent();
        // If no typical operation got an answer, the slowest answers come nearest to one.
        return tail ? draw(report, true) : draw(report, false).or(() -> draw(report, true));
    }

    private Optional<Figure> draw(Report report, boolean tail) {
        VariantRows rows = VariantRows.of(report).fitted(VariantRows.MOST_LANES, line -> {
            Amount median = line.requests().median();
            return median.isExact() ? median.value() : 0;
        });
        Map<Line, Map<Kind, Double>> bars = new HashMap<>();
        Grouping.by(rows.lines().stream(), line -> line.row().setting().index())
                .forEach((variant, lines) -> bars.putAll(
                        meanNanos(report, report.variants().get(variant), lines, tail)));
        long longest = Math.round(bars.values().stream()
                .mapToDouble(parts -> parts.values().stream().reduce(0.0, Double::sum))
                .max()
                .orElse(0));
        if (longest == 0) {
            return Optional.empty();
        }
        boolean inMillis = longest < SimTime.SECOND;
        double unitNanos = inMillis ? SimTime.MILLI : SimTime.SECOND;
        boolean roomy = rows.lane(rows.lines().getLast()) < LABELLED_LANES;
        Map<Kind, List<Series.Span>> spans = new EnumMap<>(Kind.class);
        List<Series> series = new ArrayList<>();
        for (Line line : rows.lines()) {
            long from = 0;
            for (Map.Entry<Kind, Double> part :
                    bars.getOrDefault(line, Map.of()).entrySet()) {
                long nanos = Math.round(part.getValue());
                String label = roomy && nanos >= 0.14 * longest ? SimTime.length(nanos) : "";
                Series.Span span = new Series.Span(
                        rows.lane(line), from / unitNanos, (from + nanos) / unitNanos, label);
                spans.computeIfAbsent(part.getKey(), _ -> new ArrayList<>()).add(span);
                from += nanos;
            }
            Row.Requests requests = line.requests();
            // A single request, as in a script, is both the slowest and the median.
            boolean p99 = tail && requests.count() > 1;
            String number = (p99 ? requests.p99() : requests.median()).text();
            String statistic = number.isEmpty() ? "s" : p99 ? " p99 " : " median ";
            series.add(rows.label(line, Role.MARK, rows.noun(line) + statistic + number));
        }
        spans.forEach((kind, ofKind) ->
                series.add(new Series.Spans(words(kind), role(kind), Series.Height.FULL, ofKind)));
        return Optional.of(rows.figure(
                title(),
                tail
                        ? "Means of the slowest hundredth of the answers."
                        : "Means of typical requests.",
                Axis.Numbers.fromZero("latency", inMillis ? "ms" : "s", longest / unitNanos),
                series));
    }

    /** The parts of the critical paths of some lines of one variant. */
    private static Map<Line, Map<Kind, Double>> meanNanos(
            Report report, Judged judged, List<Line> lines, boolean tail) {
        Phases phases = new Phases(judged, report.whole());
        Map<Integer, Long> invokedNanos = new HashMap<>();
        Map<Line, List<Operation>> chosen = new HashMap<>();
        for (Line line : lines) {
            List<Operation> some = operations(line, phases.answers(line.row(), line.kind()), tail);
            some.forEach(answer -> invokedNanos.put(answer.id(), answer.invokedNanos()));
            chosen.put(line, some);
        }
        Map<Integer, List<CriticalPaths.Part>> paths = new HashMap<>();
        CriticalPaths.of(judged.run().trace(), judged.timeline(), invokedNanos, paths::put);
        Map<Line, Map<Kind, Double>> bars = new HashMap<>();
        chosen.forEach((line, some) -> bars.put(
                line,
                some.stream()
                        .flatMap(answer -> paths.getOrDefault(answer.id(), List.of()).stream())
                        .filter(part -> part.nanos() > 0)
                        .collect(Collectors.toMap(
                                CriticalPaths.Part::kind,
                                part -> (double) part.nanos() / some.size(),
                                Double::sum,
                                () -> new EnumMap<>(Kind.class)))));
        return bars;
    }

    /**
     * The slowest hundredth of the answers, or the tenth around the median of all sent requests;
     * none if that median got no answer.
     */
    private static List<Operation> operations(Line line, Stream<Operation> answers, boolean tail) {
        List<Operation> sorted = answers.sorted(Comparator.comparingLong(Operation::latencyNanos))
                .toList();
        int count = sorted.size();
        if (tail) {
            return sorted.subList(count - (count + 99) / 100, count);
        }
        int median = (int) (line.requests().count() - 1) / 2;
        int reach = Math.min(median / 10, count - 1 - median);
        return reach < 0 ? List.of() : sorted.subList(median - reach, median + reach + 1);
    }

    private static String words(Kind kind) {
        return switch (kind) {
            case NETWORK -> "the network";
            case QUEUE -> "queues";
            case DISK_QUEUE -> "queues for disks";
            case WORK -> "work";
            case DISK -> "disks";
            case PAUSE -> "pauses";
            case TIMER -> "timers";
            case OTHER -> "restarts or unknown";
        };
    }

    private static Role role(Kind kind) {
        return switch (kind) {
            case NETWORK -> Role.SECOND;
            case QUEUE -> Role.THIRD;
            case DISK_QUEUE -> Role.FOURTH;
            case WORK -> Role.FIFTH;
            case DISK -> Role.SEVENTH;
            case PAUSE -> Role.FIRST;
            case TIMER -> Role.SIXTH;
            case OTHER -> Role.FAINT;
        };
    }
}
