package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Quantiles.Sample;

import java.util.List;

/** Horizontal lines at the median and at p99, with their values beside the plot. */
public final class PercentileLines {
    private PercentileLines() {}

    /** A full line and a dashed one across a chart over time, and their labels. */
    public static List<Series> across(
            Axis.Numbers x, Quantiles quantiles, String subject, Role role, Unit unit) {
        return List.of(
                line(x, unit.of(quantiles.median().nanos()), role, false),
                line(x, unit.of(quantiles.p99().nanos()), role, true),
                labels(quantiles, subject, role, unit));
    }

    /** {@code read median 8.2 ms} and {@code read p99 over 300 ms}, each at its height. */
    public static Series labels(Quantiles quantiles, String subject, Role role, Unit unit) {
        Sample median = quantiles.median();
        Sample p99 = quantiles.p99();
        return new Series.Labels(
                "",
                role,
                List.of(
                        new Series.Label(unit.of(p99.nanos()), subject + " p99 " + p99.text()),
                        new Series.Label(
                                unit.of(median.nanos()), subject + " median " + median.text())));
    }

    private static Series line(Axis.Numbers x, double y, Role role, boolean dashed) {
        return new Series.Line(
                "", role, false, dashed, List.of(new Vertex(x.from(), y), new Vertex(x.to(), y)));
    }
}
