package dev.anachron.picture.view.chart.staleness;

import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.AbstractChart;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.picture.view.chart.VariantRows;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The share of stale reads in each variant, with their median and p99. */
public final class StalenessComparison extends AbstractChart implements Comparison {
    private record Row(String variant, StaleShare share) {}

    public StalenessComparison() {
        super(
                "staleness-by-variant",
                "Staleness by variant",
                "Each line reaches from the median to the 99th percentile (p99) of a variant's stale"
                        + " reads. Staleness is the time since the value that a read returned had been"
                        + " overwritten.");
    }

    @Override
    public Optional<Figure> draw(Report report) {
        return draw(report, judged -> Staleness.measured(judged.dossier(), ""));
    }

    /** Draws measured reads. */
    Optional<Figure> draw(Report report, Function<Judged, List<ReadStaleness>> reads) {
        List<Row> rows = report.variants().stream()
                .limit(VariantRows.MOST_ROWS)
                .map(judged -> new Row(
                        judged.variant().name(), StaleShare.of(judged, reads.apply(judged))))
                .toList();
        List<Row> stale = rows.stream().filter(row -> row.share.anyStale()).toList();
        if (rows.size() < 2 || stale.isEmpty()) {
            return Optional.empty();
        }
        VariantRows chart = new VariantRows();
        for (int lane = 0; lane < rows.size(); lane++) {
            StaleShare share = rows.get(lane).share;
            if (share.anyStale()) {
                chart.range(lane, Role.VIOLATION, share.stale());
            }
            chart.label(lane, share.anyStale() ? Role.VIOLATION : Role.FRESH, label(share));
        }
        return Optional.of(chart.figure(
                this,
                report,
                rows.size(),
                StaleShare.AXIS,
                "Median and p99 are those of the stale reads."));
    }

    private static String label(StaleShare share) {
        String missing = share.unanswered().isEmpty() ? "" : "; " + share.missing();
        if (!share.anyStale()) {
            return (share.reads() == 0 ? share.notice() : share.share() + " stale") + missing;
        }
        return TitleWords.percent(share.percent()) + " stale: median "
                + share.stale().median().text() + ", p99 " + share.stale().p99().text() + missing;
    }
}
