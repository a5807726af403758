package dev.anachron.sweep;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * Collects the distribution of one measure over the runs of a sweep: mean, extremes and
 * percentiles. Values are never negative. The buckets of an HdrHistogram keep percentiles to three
 * digits, in memory that does not depend on the number of runs.
 */
public final class Spread {
    private static final double UNITS_IN_ONE = 1e6;
    private static final double LARGEST = 1e12;
    private static final Histogram BUCKETS = new Histogram(3);

    /**
     * By the greatest number of a bucket, its count. A {@link Histogram} for each measure and cell
     * would take 16 KB or more.
     */
    private final SortedMap<Long, Long> histogram = new TreeMap<>();

    private final Moments moments = new Moments();
    private long infiniteCount;
    private boolean allWhole = true;
    private double least = Double.POSITIVE_INFINITY;
    private double most = Double.NEGATIVE_INFINITY;

    /** Adds a number. Infinite ones are counted separately. */
    public void add(double number) {
        if (Double.isInfinite(number) || number > LARGEST) {
            infiniteCount++;
            return;
        }
        moments.add(number);
        allWhole &= number == Math.rint(number);
        least = Math.min(least, number);
        most = Math.max(most, number);
        long units = Math.round(Math.max(0, number) * UNITS_IN_ONE);
        histogram.merge(BUCKETS.highestEquivalentValue(units), 1L, Long::sum);
    }

    /** The number of finite values. */
    public long count() {
        return moments.count();
    }

    /** The number of infinite values, for example of times of events that never happened. */
    public long endless() {
        return infiniteCount;
    }

    /** The mean; {@code NaN} without values. */
    public double mean() {
        return moments.mean();
    }

    /** The moments of the finite values. */
    public Moments moments() {
        return moments;
    }

    public double least() {
        return count() == 0 ? Double.NaN : least;
    }

    public double most() {
        return count() == 0 ? Double.NaN : most;
    }

    /** A percentile to three digits; {@code NaN} without values. */
    public double percentile(double percent) {
        if (count() == 0) {
            return Double.NaN;
        } else if (least == most) {
            return least;
        }
        long remaining = (long) Math.ceil(percent * count() / 100);
        for (Map.Entry<Long, Long> bucket : histogram.entrySet()) {
            remaining -= bucket.getValue();
            if (remaining <= 0) {
                double top = bucket.getKey() / UNITS_IN_ONE;
                return Math.max(least, Math.min(most, allWhole ? Math.floor(top) : top));
            }
        }
        return most;
    }
}
