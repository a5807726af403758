package dev.anachron.picture.view.chart;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.report.real.RealComparison;
import dev.anachron.report.real.RunSample;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The charts over time that compare real servers with the simulation: a mark per real run and
 * window, in front of the range of the seeds.
 */
public enum RealBesideSimulated {
    THROUGHPUT("Acknowledged changes", "per second"),
    STALENESS("Stale reads", "%"),
    LATENCY("Median latency", "ms");

    private static final double HEADROOM = 1.2;
    private static final double LEAST_MILLIS = 0.01;

    private final String title;
    private final String unit;

    RealBesideSimulated(String title, String unit) {
        this.title = title;
        this.unit = unit;
    }

    private double value(RunSample.Window window) {
        return switch (this) {
            case THROUGHPUT -> window.changesPerSecond();
            case STALENESS -> window.stalePercent();
            case LATENCY -> Math.max(LEAST_MILLIS, window.medianMillis());
        };
    }

    /** The chart of a variant; empty if neither side has anything to show. */
    public Optional<Figure> draw(RealComparison.Variant variant) {
        List<Series.Point> real = points(variant.real());
        List<Series.Point> simulated = points(variant.simulated());
        double[] heights = Stream.concat(real.stream(), simulated.stream())
                .mapToDouble(point -> point.at().y())
                .sorted()
                .toArray();
        if (heights.length == 0 || heights[heights.length - 1] == 0) {
            return Optional.empty();
        }
        double top = HEADROOM * heights[heights.length - 1];
        String label = title.toLowerCase(Locale.ROOT);
        Run first = variant.runs().getFirst().report().judged().run();
        String sides = variant.server() + " beside " + variant.simulated().size()
                + " simulated seeds, in windows of "
                + SimTime.span(Windows.of(first).lengthNanos());
        return Optional.of(OverTime.figure(
                first,
                new Figure.Heading(
                        title + " · " + variant.name(),
                        sides,
                        title + " over time: " + sides + ".",
                        ""),
                this == LATENCY
                        ? new Axis.Numbers(label, unit, Scale.LOG, heights[0] / 2, 2 * top)
                        : Axis.Numbers.fromZero(label, unit, top),
                List.of(
                        new Series.Ways("", Role.FAINT, Series.Pen.FULL, ranges(simulated)),
                        new Series.Points("simulated seeds", Role.FAINT, Shape.SQUARE, simulated),
                        new Series.Points("real", Role.FIRST, Shape.CIRCLE, real))));
    }

    private List<Series.Point> points(List<RunSample> runs) {
        return runs.stream()
                .flatMap(run -> run.windows().stream())
                .filter(window -> !Double.isNaN(value(window)))
                .map(window -> Series.Point.of(window.middleSeconds(), value(window)))
                .distinct()
                .toList();
    }

    private static List<Series.Link> ranges(List<Series.Point> points) {
        Comparator<Series.Vertex> byHeight = Comparator.comparingDouble(Series.Vertex::y);
        return points.stream()
                .map(Series.Point::at)
                .collect(Collectors.groupingBy(Series.Vertex::x, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(column -> new Series.Link(
                        Collections.min(column, byHeight), Collections.max(column, byHeight)))
                .toList();
    }
}
