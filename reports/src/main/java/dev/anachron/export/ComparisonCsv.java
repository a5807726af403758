package dev.anachron.export;

import dev.anachron.base.Digits;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Row;
import dev.anachron.comparison.Row.Requests;
import dev.anachron.result.Content;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.Summary;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * {@code table.csv}: the {@link ComparisonTable} of a sweep with plain numbers, whose units are in
 * the headings.
 */
public final class ComparisonCsv {
    private static final int DECIMALS = 3;

    private record Column(String heading, Function<Row, String> value) {}

    private record Time(String heading, Function<Row, Amount> latency) {}

    private ComparisonCsv() {}

    public static Content of(Summary summary) {
        List<Column> columns = columns(summary);
        return Content.lines(out -> {
            out.append(Csv.row(
                    columns.stream().map(column -> Csv.text(column.heading)).toList()));
            for (Row row : summary.table().rows()) {
                out.append(Csv.row(
                        columns.stream().map(column -> column.value.apply(row)).toList()));
            }
        });
    }

    private static List<Column> columns(Summary summary) {
        List<Column> columns = new ArrayList<>(
                List.of(new Column("variant", row -> Csv.name(row.setting().variant()))));
        for (Factor factor : summary.variables().factors()) {
            Function<Row, Cell> cell =
                    row -> summary.tallies().get(row.setting().index()).cell();
            columns.add(
                    factor.isNumeric()
                            ? new Column(
                                    factor.path() + suffix(factor.unit()),
                                    row -> Digits.plain(
                                            factor.number(cell.apply(row)), RunLine.DECIMALS))
                            : new Column(
                                    factor.path(), row -> Csv.name(factor.value(cell.apply(row)))));
        }
        columns.add(new Column(
                "clients", row -> Csv.name(row.clients().isEmpty() ? "all" : row.clients())));
        columns.add(new Column("phase", row -> row.phase().key()));
        columns.add(number("runs", Row::runs));
        List<Time> times = new ArrayList<>();
        // A stored sweep may not know its counts.
        double zero = summary.table().pooled() ? 0 : Double.NaN;
        for (String kind : List.of("read", "write")) {
            Function<Row, Requests> requests = kind.equals("read") ? Row::reads : Row::writes;
            columns.add(number(
                    kind + "s",
                    row -> requests.apply(row).count() == 0
                            ? zero
                            : requests.apply(row).count()));
            columns.add(
                    number(kind + "s_answered_pct", row -> requests.apply(row).answeredPercent()));
            for (Time time : List.of(
                    new Time(kind + "_p50_ms", requests.andThen(Requests::median)),
                    new Time(kind + "_p99_ms", requests.andThen(Requests::p99)))) {
                times.add(time);
                columns.add(number(time.heading, row -> time.latency.apply(row).value()));
            }
        }
        columns.add(number("stale_reads_pct", row -> row.stale().percent()));
        columns.add(number("staleness_p50_ms", row -> row.stale().medianMillis()));
        columns.add(number("staleness_max_ms", row -> row.stale().maxMillis()));
        columns.add(number("unsent", row -> row.unsent() + zero));
        columns.add(number("pending", row -> row.pending() + zero));
        columns.add(number("lost_writes", Row::lostWrites));
        columns.add(new Column(
                "at_least",
                row -> times.stream()
                        .filter(time -> time.latency.apply(row).atLeast())
                        .map(Time::heading)
                        .collect(Collectors.joining(" "))));
        columns.add(new Column(
                "fault", row -> row.phase().isDuring() ? summary.table().fault(row.phase()) : ""));
        return columns;
    }

    /** {@code _per_s}, {@code _pct} or {@code _ms}. */
    private static String suffix(String unit) {
        return unit.isEmpty()
                ? ""
                : ("_" + unit.replace("%", "pct").replace("/", "_per_")).replace("__", "_");
    }

    /** A share below the last decimal must not look like none or all. */
    private static Column number(String heading, ToDoubleFunction<Row> value) {
        return new Column(heading, row -> {
            double number = value.applyAsDouble(row);
            return Double.isNaN(number)
                    ? ""
                    : heading.endsWith("_pct")
                            ? Digits.percent(number, DECIMALS)
                            : Digits.plain(number, DECIMALS);
        });
    }
}
