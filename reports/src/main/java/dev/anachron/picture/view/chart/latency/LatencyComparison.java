package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Digits;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.VariantRows;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The median and p99 of each kind of operation in each variant. */
public final class LatencyComparison extends AbstractChart implements Comparison {

    /** The operations of one kind in a variant. */
    private record Row(int lane, RequestAccount latencies) {}

    public LatencyComparison() {
        super(
                "latency-by-variant",
                "Latency by variant",
                "Each line reaches from the median to the 99th percentile (p99). Operations without a"
                        + " result count as the slowest. Dashes lead to the p99 that also counts the requests"
                        + " that waiting clients never sent.");
    }

    @Override
    public Optional<Figure> draw(Report report) {
        List<Row> rows = new ArrayList<>();
        int lanes = 0;
        for (Judged judged : report.variants()) {
            List<RequestAccount> kinds = RequestAccount.of(judged.dossier());
            if (Math.max(1, kinds(rows, kinds).size()) * (lanes + 1) > VariantRows.MOST_ROWS) {
                break;
            }
            for (RequestAccount one : kinds) {
                rows.add(new Row(lanes, one));
            }
            lanes++;
        }
        if (lanes < 2 || rows.stream().noneMatch(row -> row.latencies.measured())) {
            return Optional.empty();
        }
        List<OperationKind> kinds = kinds(rows, List.of());
        VariantRows chart = new VariantRows();
        kinds.forEach(kind -> chart.key(
                new Series.Ways(kind.noun(), KindStyles.role(kind), Series.Pen.FULL, List.of())));
        double gap = Math.min(lanes / (double) VariantRows.MOST_ROWS * 1.3, 0.85 / kinds.size());
        for (Row row : rows) {
            double offset = kinds.indexOf(row.latencies.kind()) - (kinds.size() - 1) / 2.0;
            add(chart, row.lane + offset * gap, row.latencies);
        }

        return Optional.of(chart.figure(this, report, lanes, "latency", ""));
    }

    private static List<OperationKind> kinds(List<Row> rows, List<RequestAccount> more) {
        return Stream.concat(rows.stream().map(Row::latencies), more.stream())
                .map(RequestAccount::kind)
                .distinct()
                .sorted()
                .toList();
    }

    private static void add(VariantRows chart, double y, RequestAccount one) {
        Role role = KindStyles.role(one.kind());
        List<String> parts = new ArrayList<>();
        if (one.measured()) {
            Quantiles sent = one.sent();
            if (one.omissionHidesTail()) {
                chart.extension(
                        y, role, sent.p99(), one.due().p99(), "if clients had kept sending");
            }
            chart.range(y, role, sent);
            parts.add("median " + sent.median().text() + ", p99 " + sent.p99().text());
        }
        if (!one.unanswered().isEmpty()) {
            parts.add(Digits.grouped(one.unanswered().size()) + " " + one.fate());
        }
        if (!one.refused().isEmpty()) {
            parts.add(Digits.grouped(one.refused().size()) + " failed");
        }
        chart.label(y, role, one.kind().noun() + ": " + String.join("; ", parts));
    }
}
