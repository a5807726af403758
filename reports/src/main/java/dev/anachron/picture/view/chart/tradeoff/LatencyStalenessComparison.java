package dev.anachron.picture.view.chart.tradeoff;

import dev.anachron.base.SimTime;
import dev.anachron.comparison.Amount;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.VariantRows;
import dev.anachron.picture.view.chart.VariantRows.Line;
import dev.anachron.report.content.Report;
import dev.anachron.report.text.Texts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Plots the read latency of each variant against its staleness: the trade-off of Abadi's PACELC
 * ("else latency or consistency", 2012). It shows the first phase that has a stale read.
 */
public final class LatencyStalenessComparison extends Comparison {
    private static final int FEWEST_VARIANTS = 3;

    private static final int MOST_ROWS = 13;

    private static final double LEAST_TOP_MILLIS = 8;

    public LatencyStalenessComparison() {
        super(
                "latency-staleness",
                "Latency against staleness of reads",
                "Each mark is a row of the table of requests, in the first phase with a stale read: to the left its reads are fast,"
                        + " at the bottom they are fresh. At 0 no read was stale.");
    }

    @Override
    public Optional<Figure> draw(Report report) {
        VariantRows reads = VariantRows.of(report).reads();
        return reads.lines().stream()
                .filter(line ->
                        drawnStaleness(line) > 0 && report.variants().size() >= FEWEST_VARIANTS)
                .findFirst()
                .map(first -> reads.only(line -> line.block().equals(first.block())))
                .map(rows ->
                        draw(rows.fitted(MOST_ROWS, LatencyStalenessComparison::drawnStaleness)));
    }

    private static double drawnStaleness(Line line) {
        return hasPlace(line) && line.row().stale().any() ? line.row().stale().maxMillis() : 0;
    }

    /**
     * Whether a line has both coordinates. Refused reads have no latency, and unanswered ones no
     * staleness.
     */
    private static boolean hasPlace(Line line) {
        return line.requests().median().exists() && line.requests().answeredPercent() > 0;
    }

    private Figure draw(VariantRows rows) {
        List<Series> series = new ArrayList<>();
        List<String> altTexts = new ArrayList<>();
        List<String> details = new ArrayList<>(List.of(rows.note()));
        LongStream.Builder nanos = LongStream.builder();
        double stalest = LEAST_TOP_MILLIS;
        for (Line line : rows.lines()) {
            Amount median = line.requests().median();
            double stale = drawnStaleness(line);
            String name = Texts.joined(": ", line.name(), line.answered());
            if (!hasPlace(line)) {
                details.add("No mark for " + name + ".");
                continue;
            }
            series.add(new Series.Points(
                    "",
                    Role.numbered(line.row().setting().index()),
                    median.atLeast() ? Shape.CROSS : Shape.DIAMOND,
                    List.of(Series.Point.emphasised(median.value(), stale).noted(name))));
            if (median.atLeast()) {
                series.add(new Series.Points("no answer", Role.MARK, Shape.CROSS, List.of()));
            }
            String worst = "up to " + Amount.millis(stale, false).text();
            altTexts.add(name + ", " + median.words() + ", " + (stale == 0 ? "never" : worst)
                    + " stale");
            nanos.add(SimTime.ofMillis(median.value()));
            stalest = Math.max(stalest, stale);
        }
        String title = Texts.joined(
                " ", title(), rows.table().when(rows.lines().getFirst().block()));
        double top = Durations.tickAbove(stalest);
        return new Figure(
                new Figure.Heading(
                        title,
                        String.join(" ", details).strip(),
                        String.join("; ", altTexts) + ".",
                        ""),
                Durations.axis("median latency of reads", nanos.build()),
                new Axis.Numbers("staleness of the stalest read", "ms", Scale.SYMLOG, -0.5, top),
                series);
    }
}
