package dev.anachron.comparison;

import dev.anachron.check.Measures;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.report.Findings;
import dev.anachron.subject.Subject;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * A column of the table of requests, such as the median of reads. It gives its heading and cells,
 * and decides whether it is worth showing and whether two cells clearly differ.
 */
public record RequestColumn(OperationKind kind, Statistic statistic) {
    /** All columns in the order of the table. Transactions take the place of writes. */
    public static final List<RequestColumn> ALL = Stream.of(
                    OperationKind.READ, OperationKind.WRITE, OperationKind.LOCK)
            .flatMap(kind -> Stream.of(Statistic.values())
                    .map(statistic -> new RequestColumn(kind, statistic)))
            .filter(column -> column.kind == OperationKind.READ || !column.isOfStaleness())
            .toList();

    /** Shares that differ by fewer percentage points are alike. */
    public static final double CLEAR_POINTS = 5;

    /**
     * The factor by which two p99s or maxima clearly differ. Few requests decide them, so they vary
     * more than medians.
     */
    private static final double CLEAR_IN_TAIL = 3;

    /** A p99 above this multiple of its median shows a tail. */
    private static final double TAIL = 5;

    /** The factor by which two values clearly differ if the question is about them. */
    private static final double CLEAR_IF_ASKED = 1.1;

    public enum Statistic {
        ANSWERED,
        MEDIAN,
        P99,
        STALE,
        STALENESS
    }

    /** {@code read}, {@code write}, {@code transaction} or {@code lock request}. */
    public String noun(ComparisonTable table) {
        return kind == OperationKind.WRITE ? table.writes() : kind.noun();
    }

    public String heading(ComparisonTable table) {
        return switch (statistic) {
            case ANSWERED -> noun(table) + "s answered";
            case MEDIAN -> noun(table) + " median";
            case P99 -> noun(table) + " p99";
            case STALE -> "stale reads";
            case STALENESS -> "by up to";
        };
    }

    public Amount in(Row row) {
        return switch (statistic) {
            case ANSWERED -> Amount.of(row.requests(kind).answeredPercent(), "%");
            case MEDIAN -> row.requests(kind).median();
            case P99 -> row.requests(kind).p99();
            case STALE -> Amount.of(row.stale().percent(), "%");
            case STALENESS ->
                row.stale().any() ? Amount.millis(row.stale().maxMillis(), false) : Amount.NONE;
        };
    }

    public String text(Row row) {
        return isShare() ? Row.percent(in(row).value()) : in(row).text();
    }

    /** Whether the row has stale reads or lacks answers, and this column shows that. */
    public boolean showsHarm(Row row) {
        return isOfStaleness() ? row.stale().any() : isShare() && in(row).value() < 100;
    }

    public boolean isShare() {
        return statistic == Statistic.ANSWERED || statistic == Statistic.STALE;
    }

    public boolean isOfStaleness() {
        return statistic == Statistic.STALE || statistic == Statistic.STALENESS;
    }

    /** Whether this column shows this measure, for whichever clients. */
    public boolean shows(Subject measure) {
        Percentile percentile = statistic == Statistic.MEDIAN ? Percentile.P50 : Percentile.P99;
        return switch (statistic) {
            case ANSWERED -> false;
            case STALE -> measure.whole().is(Measures.STALE_READS, Measures.STALE_SHARE);
            case STALENESS -> measure.whole().is(Measures.STALENESS_MAX);
            case MEDIAN, P99 ->
                OperationLatency.of(measure)
                        .filter(latency ->
                                latency.countsAllSent() && percentile.equals(latency.percentile()))
                        .filter(latency -> kind
                                == (latency.reads() ? OperationKind.READ : OperationKind.WRITE))
                        .isPresent();
        };
    }

    public boolean hasCells(List<Row> rows) {
        return rows.stream().anyMatch(row -> !in(row).text().isEmpty());
    }

    /** Whether a short table needs it, although the question does not name it. */
    boolean saysSomething(List<Row> rows) {
        return switch (statistic) {
            case ANSWERED -> rows.stream().anyMatch(row -> in(row).value() < 100);
            case MEDIAN ->
                kind == OperationKind.READ
                        || !new RequestColumn(OperationKind.READ, statistic).hasCells(rows)
                        || varies(rows);
            case P99 ->
                rows.stream()
                        .anyMatch(row -> in(row).isExact()
                                && in(row).value()
                                        > TAIL * row.requests(kind).median().value());
            case STALE, STALENESS -> true;
        };
    }

    /** A column with a single value counts as varying, so that the value is shown. */
    private boolean varies(List<Row> rows) {
        DoubleSummaryStatistics exact = rows.stream()
                .map(this::in)
                .filter(Amount::isExact)
                .mapToDouble(Amount::value)
                .summaryStatistics();
        return exact.getCount() == 1 || exact.getMax() > Findings.CLEARLY_WORSE * exact.getMin();
    }

    /** Whether a share is full in this row, and was nearly full in an earlier one. */
    public boolean isFullAgain(Row row, Row earlier) {
        return isShare() && in(row).value() == 100 && in(earlier).value() >= 100 - CLEAR_POINTS;
    }

    /** Whether two rows differ too little to tell them apart. A missing number counts as alike. */
    public boolean isAlike(Row row, Row other, boolean asked) {
        Amount first = in(row);
        Amount second = in(other);
        double low = Math.min(first.value(), second.value());
        double high = Math.max(first.value(), second.value());
        if (first.text().isEmpty() || second.text().isEmpty()) {
            return true;
        } else if (isShare()) {
            return low == high || (high - low <= CLEAR_POINTS && low > 0 && high < 100);
        }
        double factor = asked
                ? CLEAR_IF_ASKED
                : statistic == Statistic.MEDIAN ? Findings.CLEARLY_WORSE : CLEAR_IN_TAIL;
        return first.mark() == second.mark() && (!first.isExact() || high <= factor * low);
    }
}
