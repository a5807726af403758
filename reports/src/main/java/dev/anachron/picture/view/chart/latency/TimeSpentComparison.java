package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Digits;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The critical paths of typical operations and of the slowest hundredth, in each variant. */
public final class TimeSpentComparison extends AbstractChart implements Comparison {
    private static final int MOST_ROWS = 16;

    /** The mean parts of some operations. */
    private static final class Row {
        final String variant;
        final OperationKind kind;
        final boolean typical;
        final String omitted;
        final Map<Kind, Double> parts = new EnumMap<>(Kind.class);

        Row(String variant, OperationKind kind, boolean typical, String omitted) {
            this.variant = variant;
            this.kind = kind;
            this.typical = typical;
            this.omitted = omitted;
        }

        double total() {
            return parts.values().stream().reduce(0.0, Double::sum);
        }

        double nanos(Kind part) {
            return parts.getOrDefault(part, 0.0);
        }
    }

    public TimeSpentComparison() {
        super(
                "where-the-time-went",
                "Where the time went",
                "Each bar divides the mean latency of answered operations along their critical paths. Typical"
                        + " operations are the tenth around the median. Operations without an answer have no path.");
    }

    @Override
    public Optional<Figure> draw(Report report) {
        List<Row> rows = new ArrayList<>();
        int variants = 0;
        for (Judged judged : report.variants()) {
            if (rows.size() + 2 * RequestAccount.of(judged.dossier()).size() > MOST_ROWS) {
                break;
            }
            rows.addAll(rows(judged));
            variants++;
        }
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        rows.sort(Comparator.comparing((Row row) -> row.kind).thenComparing(row -> !row.typical));
        List<Series> series = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<Series.Span> spans = IntStream.range(0, rows.size())
                    .filter(i -> rows.get(i).nanos(kind) > 0)
                    .mapToObj(i -> span(i, rows, kind))
                    .toList();
            series.addAll(Series.withMarks(
                    new Series.Spans(words(kind), role(kind), Series.Height.FULL, spans)));
        }
        series.add(new Series.Labels(
                "",
                Role.MARK,
                IntStream.range(0, rows.size())
                        .filter(i -> !rows.get(i).omitted.isEmpty())
                        .mapToObj(i -> new Series.Label(
                                i,
                                Durations.text(Math.round(rows.get(i).total()))
                                        + rows.get(i).omitted))
                        .toList()));
        List<String> names = rows.stream()
                .map(row -> (row.typical ? "typical " : "slowest 1% of ")
                        + row.kind.plural() + ", " + Durations.text(Math.round(row.total()))
                        + (report.variants().size() > 1
                                ? ": " + TextWidth.brief(row.variant, 32)
                                : ""))
                .toList();
        return Optional.of(new Figure(
                TitleWords.heading(
                        title()
                                + (variants < report.variants().size()
                                        ? ", for the first " + variants + " variants"
                                        : ""),
                        finding(rows),
                        List.of(),
                        ""),
                new Axis.Numbers(
                        variants > 1
                                ? "share of the slowest variant's latency"
                                : "share of the latency",
                        "%",
                        Scale.LINEAR,
                        0,
                        100),
                new Axis.Lanes("", names),
                series));
    }

    private static Series.Span span(int lane, List<Row> rows, Kind kind) {
        Row row = rows.get(lane);
        double longest = rows.stream()
                .filter(other -> other.kind == row.kind && other.typical == row.typical)
                .mapToDouble(Row::total)
                .max()
                .orElseThrow();
        double from = 100
                * Stream.of(Kind.values())
                        .takeWhile(one -> one != kind)
                        .mapToDouble(row::nanos)
                        .reduce(0, Double::sum)
                / longest;
        double share = 100 * row.nanos(kind) / longest;
        return new Series.Span(
                lane,
                from,
                Math.min(100, from + share),
                share < 14 || rows.size() > MOST_ROWS / 2
                        ? ""
                        : Durations.text(Math.round(row.nanos(kind))));
    }

    private static List<Row> rows(Judged judged) {
        Map<Row, List<Operation>> groups = new LinkedHashMap<>();
        for (RequestAccount account : RequestAccount.of(judged.dossier())) {
            List<Operation> sorted = account.answered().stream()
                    .sorted(Comparator.comparingLong(Operation::latencyNanos))
                    .toList();
            int count = sorted.size();
            String omitted = account.unanswered().isEmpty()
                    ? ""
                    : "; " + Digits.grouped(account.unanswered().size()) + " more "
                            + account.fate();
            if (count > 0) {
                groups.put(
                        new Row(judged.variant().name(), account.kind(), true, omitted),
                        sorted.subList(count / 2 - count / 20, count / 2 + count / 20 + 1));
            }
            if (count >= RequestAccount.FEWEST) {
                groups.put(
                        new Row(judged.variant().name(), account.kind(), false, omitted),
                        sorted.subList(count - (count + 99) / 100, count));
            }
        }
        Map<Integer, Long> invokedNanos = new TreeMap<>();
        Map<Integer, Row> rowOf = new TreeMap<>();
        groups.forEach((row, operations) -> operations.forEach(one -> {
            invokedNanos.put(one.id(), one.invokedNanos());
            rowOf.put(one.id(), row);
        }));
        CriticalPaths.of(
                judged.run().trace(), judged.dossier().timeline(), invokedNanos, (id, parts) -> {
                    Row row = Objects.requireNonNull(rowOf.get(id));
                    parts.forEach(part -> row.parts.merge(
                            part.kind(),
                            (double) part.nanos()
                                    / groups.getOrDefault(row, List.of()).size(),
                            Double::sum));
                });
        return groups.keySet().stream().filter(row -> row.total() > 0).toList();
    }

    /** The part in which two variants differ most; or, if they are alike, the longest part of the slowest kind. */
    private static String finding(List<Row> rows) {
        List<Row> typical = rows.stream().filter(row -> row.typical).toList();
        if (typical.isEmpty()) {
            return "Typical operations take no time";
        }
        UnaryOperator<Row> fastest = row -> typical.stream()
                .filter(other -> other.kind == row.kind)
                .min(Comparator.comparingDouble(Row::total))
                .orElseThrow();
        Row slow = Collections.max(
                typical,
                Comparator.comparingDouble(
                                (Row row) -> row.total() - fastest.apply(row).total())
                        .thenComparingDouble(Row::total));
        Row fast = fastest.apply(slow);
        boolean differ = slow.total() > LatencyComparison.DIFFERENT * fast.total();
        ToDoubleFunction<Kind> more = kind -> slow.nanos(kind) - (differ ? fast.nanos(kind) : 0);
        Kind most = Collections.max(List.of(Kind.values()), Comparator.comparingDouble(more));
        return "A typical " + (slow.omitted.isEmpty() && fast.omitted.isEmpty() ? "" : "answered ")
                + slow.kind.noun() + " spends "
                + Durations.text(Math.round(more.applyAsDouble(most)))
                + (differ
                        ? " more on " + words(most) + " in " + slow.variant + " than in "
                                + fast.variant
                        : " of " + Durations.text(Math.round(slow.total())) + " on " + words(most));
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
