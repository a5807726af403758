package dev.anachron.picture.view.sweep;

import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Latencies;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The percentile curves of several cells. Each ends where its runs have too few requests, or with a cross where they got no answer. */
final class PercentilesChart {
    private PercentilesChart() {}

    /** The cells at the greatest value of the setting without overload; all of them if they make only one line. */
    private static List<Estimate> cells(Curve latency) {
        List<List<Estimate>> lines = List.copyOf(latency.lines().values());
        if (lines.size() == 1) {
            return lines.get(0);
        }
        int at = IntStream.range(0, lines.get(0).size())
                .filter(i -> lines.stream().allMatch(line -> line.get(i).tally().overloaded() == 0))
                .max()
                .orElse(0);
        return lines.stream().map(line -> line.get(at)).toList();
    }

    static Optional<Figure> of(Curve latency, int most) {
        boolean reads = latency.quantity().latency().orElseThrow().reads();
        List<Estimate> cells = cells(latency);
        List<Series> series = new ArrayList<>();
        List<Vertex> all = new ArrayList<>();
        List<Series.Point> ends = new ArrayList<>();
        for (Estimate cell : cells.subList(0, Math.min(most, cells.size()))) {
            List<Vertex> line =
                    cell.tally().latencies(reads).map(sums -> line(sums, ends)).orElse(List.of());
            all.addAll(line);
            series.add(SweepMarks.line(
                    latency.name(cell.cell())
                            + (cell.result().failures().areMany()
                                    ? " (" + cell.result().failures().text() + ")"
                                    : 2 * cell.tally().overloaded()
                                                    > cell.tally().runs()
                                            ? " (overloaded)"
                                            : ""),
                    series.size(),
                    line));
        }
        double last = all.stream().mapToDouble(Vertex::x).max().orElse(0);
        if (last < 50) {
            return Optional.empty();
        }
        series.addAll(Series.withMarks(
                new Series.Points("slower ones got no result", Role.PLAIN, Shape.CROSS, ends)));
        DoubleSummaryStatistics heights = SweepAxes.finite(all.stream().mapToDouble(Vertex::y));
        String kind = Latencies.kind(reads);
        String title = "Latency of " + kind + "s by percentile"
                + SelectedMeasure.suffix(latency.variables().about());
        return Optional.of(new Figure(
                new Figure.Heading(
                        title,
                        cells.size() > most ? "The first " + most + " settings" : "",
                        title + ".",
                        ""),
                new Axis.Numbers(
                        "percentile of " + kind + "s",
                        "",
                        Scale.NINES,
                        0,
                        100 - 0.9 * (100 - last)),
                SweepAxes.of("latency", "ms", heights, heights.getMax()),
                series));
    }

    private static List<Vertex> line(Latencies sums, List<Series.Point> ends) {
        List<Vertex> line = new ArrayList<>();
        for (Percentile percentile : Latencies.PERCENTILES) {
            double millis = sums.millis().get(line.size()) / sums.runs();
            if (Double.isInfinite(millis) && !line.isEmpty()) {
                ends.add(new Series.Point(line.get(line.size() - 1), true, ""));
            }
            if (Double.isInfinite(millis)
                    || !Quantiles.exists(
                            percentile.perMille() / 10.0, sums.count() / (double) sums.runs())) {
                break;
            }
            line.add(new Vertex(percentile.perMille() / 10.0, millis));
        }
        return line;
    }
}
