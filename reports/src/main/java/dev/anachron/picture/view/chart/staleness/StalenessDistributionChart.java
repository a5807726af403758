package dev.anachron.picture.view.chart.staleness;

import dev.anachron.check.Measures;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A falling line with the share of reads that were staler than each length of time. */
public final class StalenessDistributionChart extends Chart {
    /** More steps would make no visible difference. */
    private static final int MOST_STEPS = 200;

    public StalenessDistributionChart() {
        super(
                "staleness-distribution",
                "Distribution of staleness",
                "The line gives the share of reads that were more out of date than the time below it."
                        + " It begins at the share of stale reads. Median and 99th percentile (p99) are"
                        + " those of the stale reads.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.measures().stream()
                .anyMatch(measured ->
                        measured.measure().is(Measures.STALE_READS) && measured.value() > 0);
    }

    @Override
    public Figure draw(Judged judged) {
        List<Judged> alone = List.of(judged);
        StalenessMarks marks = new StalenessMarks(judged, alone, ClientGroups.coloured(alone));
        Map<String, StaleShare> groups = marks.shares();
        return groups.size() > 1
                ? draw(judged, Staleness.measured(judged.dossier(), ""), groups, marks::colour)
                : draw(judged, Staleness.measured(judged.dossier(), ""));
    }

    /** Draws measured reads as one line. */
    Figure draw(Judged judged, List<ReadStaleness> reads) {
        return draw(judged, reads, Map.of("", StaleShare.of(judged, reads)), all -> Role.VIOLATION);
    }

    private Figure draw(
            Judged judged,
            List<ReadStaleness> reads,
            Map<String, StaleShare> groups,
            Function<String, Role> colour) {
        StaleShare share = StaleShare.of(judged, reads);
        Quantiles stale = share.stale();
        boolean any = share.anyStale();
        Axis.Numbers x = any
                ? Durations.axis(
                        StaleShare.AXIS,
                        stale.at(0).nanos(),
                        stale.median().nanos(),
                        stale.max().nanos())
                : Durations.axis(StaleShare.AXIS, 0, 0, 0);
        List<Series> lines = new ArrayList<>();
        groups.forEach((name, own) -> {
            if (own.anyStale()) {
                lines.add(line(name, colour.apply(name), own, Math.max(0, x.from())));
            }
        });
        double most =
                groups.values().stream().mapToDouble(StaleShare::percent).max().orElse(0);
        double top = any ? Math.min(102, 1.2 * most) : 100;
        return new Figure(
                findingHeading(
                        judged,
                        finding(share, groups.size() > 1),
                        share.details(groups),
                        share.notice()),
                x,
                Axis.Numbers.fromZero("reads that were staler than this", "%", top),
                lines,
                List.of(),
                stale.count() > 1 && lines.size() == 1
                        ? List.of(
                                guide("median", stale.median()),
                                guide(stale.tailName(), stale.p99()))
                        : List.of());
    }

    private static String finding(StaleShare share, boolean severalGroups) {
        return share.stale().count() < 2
                ? share.finding()
                : share.percentText()
                        + (severalGroups ? " of all clients’ reads" : " of reads")
                        + " were stale, half of those by "
                        + share.stale().median().text() + " or more";
    }

    private static Series line(String name, Role role, StaleShare share, double fromMillis) {
        List<Vertex> steps = new ArrayList<>(List.of(new Vertex(fromMillis, share.percent())));
        long count = Math.min(share.stale().count(), MOST_STEPS);
        for (int step = 1; step <= count; step++) {
            double passed = step / (double) count;
            steps.add(new Vertex(
                    share.stale().at(100 * passed).millis(), share.percent() * (1 - passed)));
        }
        return Series.Line.steps(name, role, steps);
    }

    private static Figure.Guide guide(String name, Sample sample) {
        return new Figure.Guide(sample.millis(), "stale reads: " + name + " " + sample.text());
    }
}
