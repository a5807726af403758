package dev.anachron.picture.view.chart;

import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.layout.TimeScale;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Divides a run into stretches of equal length, to count the events in each. The last one may be
 * shorter.
 *
 * @param lengthNanos 1, 2 or 5 times a power of ten
 * @param endNanos the run's end
 */
public record Windows(long lengthNanos, long endNanos) {
    private static final int MAX_WINDOWS = 60;

    /** At most {@value #MAX_WINDOWS} windows, so that each is visible. */
    public static Windows of(Run run) {
        long end = OverTime.endNanos(run);
        return new Windows(TimeScale.roundNanos(1, length -> length * MAX_WINDOWS >= end), end);
    }

    public int count() {
        return (int) Math.ceilDiv(endNanos, lengthNanos);
    }

    /**
     * The number of the window that contains a moment. The end of the run belongs to the last
     * window.
     */
    public int at(long atNanos) {
        return (int) Math.min(count() - 1, atNanos / lengthNanos);
    }

    public long fromNanos(int window) {
        return window * lengthNanos;
    }

    public long toNanos(int window) {
        return Math.min(endNanos, (window + 1) * lengthNanos);
    }

    /** A step for each window. */
    public List<Series.Vertex> steps(IntToDoubleFunction height) {
        List<Series.Vertex> steps = new ArrayList<>();
        for (int window = 0; window < count(); window++) {
            steps.add(OverTime.at(fromNanos(window), height.applyAsDouble(window)));
        }
        steps.add(OverTime.at(endNanos, height.applyAsDouble(count() - 1)));
        return steps;
    }
}
