package dev.anachron.picture.view.chart;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.spi.Spelling;

import java.util.List;

/** Common parts of all charts over true time: the axis and the windows of the faults. */
public final class OverTime {
    private static final int LONGEST_NAME = 100;

    private OverTime() {}

    /** Seconds since the start of the run. */
    public static double seconds(long atNanos) {
        return atNanos / (double) SimTime.SECOND;
    }

    /** The place of a value at an instant. */
    public static Series.Vertex at(long atNanos, double y) {
        return new Series.Vertex(seconds(atNanos), y);
    }

    /** The stretch of a lane between two instants. */
    public static Series.Span span(int lane, long fromNanos, long toNanos, String label) {
        return new Series.Span(lane, seconds(fromNanos), seconds(toNanos), label);
    }

    /** The end of the axis, which has a length even if the run has none. */
    public static long endNanos(Run run) {
        return Math.max(run.simulatedNanos(), SimTime.MILLI);
    }

    /** A chart of the whole run, in front of its faults. */
    public static Figure figure(Run run, Figure.Heading heading, Axis y, List<Series> series) {
        return new Figure(heading, axis(run), y, series, bands(run), List.of());
    }

    /** From the start of the run to its end. */
    public static Axis.Numbers axis(Run run) {
        return new Axis.Numbers(Axis.Numbers.TIME, "s", Scale.LINEAR, 0, seconds(endNanos(run)));
    }

    /** A band for each fault, cut off at the end of the run. Faults of recorded histories keep their spelling. */
    public static List<Figure.Band> bands(Run run) {
        long end = endNanos(run);
        return run.faults().stream()
                .filter(fault -> fault.atNanos() <= end)
                .map(fault -> new Figure.Band(
                        seconds(fault.atNanos()),
                        seconds(Math.min(fault.untilNanos(), end)),
                        fault.label().equals(fault.what())
                                ? name(fault)
                                : TitleWords.capitalised(name(fault))))
                .toList();
    }

    /** The description of a fault, or only its type if that names too many parties for a line. */
    static String name(Run.FaultReport fault) {
        return fault.label().length() <= LONGEST_NAME
                ? fault.label()
                : Spelling.of(fault.type()).replace('-', ' ');
    }

    /** The bands within a stretch of time, in seconds, and cut off at its ends. */
    public static List<Figure.Band> bands(Run run, double from, double to) {
        return bands(run).stream()
                .filter(band -> band.to() > from && band.from() < to)
                .map(band -> new Figure.Band(
                        Math.max(from, band.from()), Math.min(to, band.to()), band.label()))
                .toList();
    }

    /** {@code during the partition}, {@code during faults}; with a space before it, and empty for none. */
    public static String during(List<Run.FaultReport> faults) {
        if (faults.isEmpty()) {
            return "";
        }
        return faults.size() == 1 ? " during the " + faults.get(0).type().noun() : " during faults";
    }
}
