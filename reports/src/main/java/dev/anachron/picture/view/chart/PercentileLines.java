package dev.anachron.picture.view.chart;

import dev.anachron.check.requests.Quantiles;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series.Vertex;

import java.util.ArrayList;
import java.util.List;

/**
 * Turns latencies or ages into the stepped line of a chart over percentiles, without the steps that
 * are too small to see.
 */
public final class PercentileLines {
    /** A step of a curve that is narrower than this, in nines, would not be visible. */
    private static final double NARROWEST_STEP = 0.01;

    /** A step of a line has at least this height, as a factor. */
    private static final double LOWEST_STEP = 1.05;

    private PercentileLines() {}

    /** The steps of the milliseconds over the percentiles, up to the given one. They never fall. */
    public static List<Vertex> steps(Quantiles quantiles, double lastPercentile) {
        List<Vertex> steps = new ArrayList<>();
        double height = 0;
        for (int rank = 0; rank < quantiles.count(); rank++) {
            double percentile = 100.0 * rank / quantiles.count();
            if (percentile >= lastPercentile) {
                break;
            }
            height = Math.max(height, quantiles.ranked(rank).millis());
            if (steps.isEmpty() || isVisible(steps.getLast(), percentile, height)) {
                steps.add(new Vertex(percentile, height));
            }
        }
        steps.add(new Vertex(lastPercentile, height));
        return steps;
    }

    private static boolean isVisible(Vertex last, double percentile, double height) {
        return height > last.y() * LOWEST_STEP
                || Scale.NINES.position(percentile) - Scale.NINES.position(last.x())
                        > NARROWEST_STEP;
    }
}
