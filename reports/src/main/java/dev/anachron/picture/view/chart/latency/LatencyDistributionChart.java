package dev.anachron.picture.view.chart.latency;

import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.Phases;
import dev.anachron.comparison.Row;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.PercentileLines;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.report.Judged;
import dev.anachron.subject.Family;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Draws latency by percentile for the whole run, with a line for each kind of request and group of
 * clients.
 */
public final class LatencyDistributionChart extends Chart {
    private static final double LAST_PERCENTILE = 99.9;

    private static final int LINES_AT_MOST = 6;

    private static final Figure.Guide MEDIAN = new Figure.Guide(50, "median");
    private static final Figure.Guide P99 = new Figure.Guide(99, "p99");

    public LatencyDistributionChart() {
        super(
                "latency-distribution",
                "Latency by percentile",
                "The height at 99 is the latency that 99 of 100 operations did not exceed. Operations"
                        + " without an answer count as the slowest. They have no latency, so a line ends where they begin.");
    }

    @Override
    public Figure draw(Judged judged) {
        return draw(judged, List.of(judged));
    }

    @Override
    public Figure drawAmong(Judged judged, List<Judged> variants) {
        return draw(TitleWords.namedAmong(judged, variants), variants);
    }

    private Figure draw(Judged judged, List<Judged> variants) {
        ClientGroups groups =
                ClientGroups.of(variants, some -> some.rows(judged).size() <= LINES_AT_MOST);
        List<ClientGroups.Row> rows = groups.rows(judged);
        List<Series> series = new ArrayList<>();
        List<RequestAccount> kinds = RequestAccount.of(judged.dossier());
        Axis.Numbers latency = Durations.axis(
                "latency",
                kinds.stream()
                        .flatMap(kind -> kind.answered().stream())
                        .mapToLong(Operation::latencyNanos));
        Set<Figure.Guide> guides = new LinkedHashSet<>();
        for (ClientGroups.Row row : rows) {
            RequestAccount account = row.requests();
            Quantiles sent = account.sent();
            Role role = groups.names().size() > 1
                    ? Role.numbered(rows.indexOf(row))
                    : KindStyles.role(account.kind());
            String name = groups.prefix(judged, row.group(), account.kind())
                    + account.kind().noun();
            double end =
                    Math.min(LAST_PERCENTILE, 100.0 * account.answered().size() / sent.count());
            if (end > 0) {
                series.add(Series.Line.steps(name, role, PercentileLines.steps(sent, end)));
            }
            if (end < LAST_PERCENTILE) {
                series.add(Series.Labels.single(
                        role, latency.to(), name + "s: " + Row.percent(end) + " answered"));
            }
            for (Figure.Guide guide : sent.hasP99() ? List.of(MEDIAN, P99) : List.of(MEDIAN)) {
                guides.add(guide);
                Sample sample = sent.at(guide.at());
                if (!sample.over()) {
                    Series.Point mark = Series.Point.emphasised(guide.at(), sample.millis());
                    series.add(Series.Labels.single(
                            role,
                            sample.millis(),
                            name + " " + guide.label() + " " + sample.text()));
                    series.add(new Series.Points("", role, Shape.CIRCLE, List.of(mark)));
                }
            }
        }
        List<String> details = new ArrayList<>(new LatencyDetails(judged, kinds).details(groups));
        Phases phases =
                new Phases(judged, variants.stream().map(Judged::variant).toList());
        Stream<Phase> ofRequests =
                kinds.stream().flatMap(RequestAccount::requests).map(phases::of);
        if (ofRequests.distinct().count() > 1) {
            details.addFirst("All phases together; the table has each.");
        }
        String notice = kinds.stream().allMatch(kind -> kind.answered().isEmpty())
                ? "no operation succeeded"
                : "";
        return new Figure(
                heading(judged, subject -> subject.isIn(Family.LATENCY), details, notice),
                new Axis.Numbers("percentile of operations", "", Scale.NINES, 0, LAST_PERCENTILE),
                latency,
                series,
                List.of(),
                List.copyOf(guides));
    }
}
