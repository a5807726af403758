package dev.anachron.picture.view.chart;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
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

    /** From the start of the run to its end. */
    public static Axis.Numbers axis(Run run) {
        long end = Math.max(run.simulatedNanos(), SimTime.MILLI);
        return new Axis.Numbers(Axis.Numbers.TIME, "s", Scale.LINEAR, 0, seconds(end));
    }

    /** A band for each fault, cut off at the end of the run. */
    public static List<Figure.Band> bands(Run run) {
        long end = Math.max(run.simulatedNanos(), SimTime.MILLI);
        return run.faults().stream()
                .filter(fault -> fault.atNanos() <= end)
                .map(fault -> new Figure.Band(
                        seconds(fault.atNanos()),
                        seconds(Math.min(fault.untilNanos(), end)),
                        name(fault)))
                .toList();
    }

    /** The description of a fault, or only its type if that names too many parties for a line. */
    static String name(Run.FaultReport fault) {
        return fault.what().length() <= LONGEST_NAME
                ? fault.what()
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
}
