package dev.anachron.picture.view.chart;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series.Vertex;

import java.util.ArrayList;
import java.util.List;

/**
 * Percentiles of durations by the nearest rank: the p-th is the least sample that p percent do not
 * exceed. Waits without an answer rank behind all answers.
 */
public final class Quantiles {
    /** A step of the curve that is narrower than this, in nines, would not be visible. */
    private static final double NARROWEST_STEP = 0.01;

    /** The same for its height, as a factor. */
    private static final double LOWEST_STEP = 1.05;

    /**
     * A duration.
     *
     * @param over whether no answer came in this time, so that it is only a lower bound
     * @param count how often it occurred
     */
    public record Sample(long nanos, boolean over, long count) {
        public static Sample of(long nanos) {
            return new Sample(nanos, false, 1);
        }

        public double millis() {
            return SimTime.toMillis(nanos);
        }

        /** {@code 8.2 ms}, or {@code over 300 ms}. */
        public String text() {
            return (over ? "over " : "") + Durations.text(nanos);
        }
    }

    private final List<Sample> sorted;
    private final long count;

    public Quantiles(List<Sample> samples) {
        sorted = new ArrayList<>(samples);
        sorted.sort((one, other) -> one.over == other.over
                ? Long.compare(one.nanos, other.nanos)
                : Boolean.compare(one.over, other.over));
        count = samples.stream().mapToLong(Sample::count).sum();
    }

    public long count() {
        return count;
    }

    /** The sample that this percentage of all does not exceed. There must be at least one. */
    public Sample at(double percentile) {
        // The correction keeps a product like 56.999999999999996 from becoming the next rank.
        long rank = (long) Math.ceil(percentile / 100 * count - 1e-9);
        long passed = 0;
        for (Sample sample : sorted) {
            passed += sample.count;
            if (passed >= rank) {
                return sample;
            }
        }
        throw new IllegalArgumentException("no sample at " + Digits.plain(percentile, 3));
    }

    public Sample median() {
        return at(50);
    }

    public Sample p99() {
        return at(99);
    }

    public Sample max() {
        return at(100);
    }

    /** The percentage of waits without an answer. */
    public double percentOver() {
        long over =
                sorted.stream().filter(Sample::over).mapToLong(Sample::count).sum();
        return over == 0 ? 0 : 100.0 * over / count;
    }

    /** The steps of the milliseconds over the percentiles, up to the given one. They never fall. */
    public List<Vertex> steps(double lastPercentile) {
        List<Vertex> steps = new ArrayList<>();
        long passed = 0;
        double height = 0;
        for (Sample sample : sorted) {
            double percentile = 100.0 * passed / count;
            if (percentile >= lastPercentile) {
                break;
            }
            height = Math.max(height, sample.millis());
            if (steps.isEmpty() || isVisible(steps.get(steps.size() - 1), percentile, height)) {
                steps.add(new Vertex(percentile, height));
            }
            passed += sample.count;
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
