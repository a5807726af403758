package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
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
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The median and p99 of each kind of operation in each variant. */
public final class LatencyComparison extends AbstractChart implements Comparison {
    /** Latencies that differ by a smaller factor are about the same. */
    static final double DIFFERENT = 1.25;

    /** A title names at most this many variants in a list. */
    private static final int NAMED = 3;

    /** The operations of one kind in a variant. */
    private record Row(int lane, String variant, RequestAccount latencies) {}

    /** The factor between the slowest and the fastest variant, and the finding about it. */
    private record Difference(double factor, String text) {}

    public LatencyComparison() {
        super(
                "latency-by-variant",
                "Latency by variant",
                "Each line reaches from the median to the 99th percentile (p99). Operations without an"
                        + " answer count as the slowest. Dashes lead to the p99 that also counts the requests"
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
                rows.add(new Row(lanes, judged.variant().name(), one));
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
        List<Judged> shown = report.variants().subList(0, lanes);
        List<String> findings = findings(
                rows, kinds, ExpectedLatency.of(report).flatMap(one -> one.comparison(shown)));
        return Optional.of(chart.figure(
                this,
                report,
                lanes,
                "latency",
                findings.get(0),
                findings.size() > 1 ? findings.get(1) + "." : ""));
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
        chart.label(y, role, String.join("; ", parts));
    }

    /** At least one, the expected number and then the gravest first. */
    private static List<String> findings(
            List<Row> all, List<OperationKind> kinds, Optional<String> expected) {
        List<List<Row>> byKind = kinds.stream()
                .map(kind -> all.stream()
                        .filter(row -> row.latencies.kind() == kind && row.latencies.measured())
                        .toList())
                .filter(rows -> !rows.isEmpty())
                .toList();
        List<String> findings = new ArrayList<>();
        expected.ifPresent(findings::add);
        byKind.stream()
                .filter(rows ->
                        rows.stream().anyMatch(row -> row.latencies.sent().p99().over()))
                .sorted(Comparator.comparing(rows -> unanswered(rows) == rows.size()))
                .findFirst()
                .ifPresent(rows -> findings.add(outages(rows)));
        if (expected.isEmpty()) {
            greatestDifference(byKind).ifPresent(one -> findings.add(one.text));
        }
        if (findings.isEmpty()) {
            findings.add("The median is about the same in every variant");
        }
        return findings;
    }

    /** Medians are steadier, so the p99 is preferred only if it differs twice as much. */
    private static Optional<Difference> greatestDifference(List<List<Row>> byKind) {
        Optional<Difference> median = difference(byKind, "median", Quantiles::median);
        return difference(byKind, "p99", Quantiles::p99)
                .filter(tail -> median.isEmpty() || tail.factor > 2 * median.get().factor)
                .or(() -> median);
    }

    /** The number of variants whose p99 falls among the operations without an answer. */
    private static long unanswered(List<Row> rows) {
        return rows.stream().filter(row -> row.latencies.sent().p99().over()).count();
    }

    private static String outages(List<Row> rows) {
        List<String> hit = new ArrayList<>();
        List<String> spared = new ArrayList<>();
        rows.forEach(row -> (row.latencies.sent().p99().over() ? hit : spared).add(row.variant));
        String what = "Over 1% of " + rows.get(0).latencies.kind().plural() + " "
                + RequestAccount.fate(rows.stream().map(Row::latencies));
        if (hit.size() <= NAMED && hit.size() <= spared.size()) {
            return what + " only in " + Enumerations.all(hit);
        }
        if (spared.size() <= NAMED) {
            return what + " in every variant"
                    + (spared.isEmpty() ? "" : " except " + Enumerations.all(spared));
        }
        return what + " in " + hit.size() + " of " + rows.size() + " variants";
    }

    /** The fastest and the slowest variant, for the kind in which they differ most. */
    private static Optional<Difference> difference(
            List<List<Row>> byKind, String name, Function<Quantiles, Sample> which) {
        Comparator<Row> bySpeed = Comparator.comparingLong(
                row -> which.apply(row.latencies.sent()).nanos());
        Difference finding = null;
        double greatest = DIFFERENT;
        for (List<Row> rows : byKind) {
            Row fastest = Collections.min(rows, bySpeed);
            Row slowest = Collections.max(rows, bySpeed);
            Sample fast = which.apply(fastest.latencies.sent());
            Sample slow = which.apply(slowest.latencies.sent());
            double factor = slow.nanos() / (double) Math.max(1, fast.nanos());
            if (factor > greatest) {
                greatest = factor;
                finding = new Difference(
                        factor,
                        "The " + fastest.latencies.kind().noun() + " " + name + " is "
                                + fast.text() + " in " + fastest.variant + " and " + slow.text()
                                + " in "
                                + slowest.variant);
            }
        }
        return Optional.ofNullable(finding);
    }
}
