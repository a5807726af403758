package dev.anachron.comparison;

import java.io.Serializable;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;

/**
 * The latencies or ages of one run as a histogram (HdrHistogram's buckets), so that a sweep can
 * pool many runs in little memory. A percentile is wrong by at most {@link #ERROR} of its value,
 * and one microsecond.
 *
 * @param counts the number of durations in each bucket, keyed by its lower end in microseconds
 * @param maxNanos the exact maximum
 * @param exactNanos all durations in ascending order for a single run; none in a sweep
 */
public record Durations(SortedMap<Long, Long> counts, long maxNanos, List<Long> exactNanos)
        implements Serializable {
    /** Two digits give buckets of at most 1/128 of their value. */
    public static final double ERROR = 1.0 / 128;

    private static final int DIGITS = 2;
    private static final long MICRO = 1000;
    private static final Histogram BUCKETS = new Histogram(DIGITS);

    static Durations of(LongStream nanos, boolean exact) {
        long[] sorted = nanos.sorted().toArray();
        SortedMap<Long, Long> counts = new TreeMap<>();
        for (int from = 0, to = 0; from < sorted.length; from = to) {
            long bucket = BUCKETS.lowestEquivalentValue(sorted[from] / MICRO);
            long next = BUCKETS.nextNonEquivalentValue(bucket);
            while (to < sorted.length && sorted[to] / MICRO < next) {
                to++;
            }
            counts.put(bucket, (long) to - from);
        }
        return new Durations(
                counts,
                sorted.length == 0 ? 0 : sorted[sorted.length - 1],
                exact ? LongStream.of(sorted).boxed().toList() : List.of());
    }

    long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The durations of many runs. */
    static final class Pool {
        private final Histogram micros = new Histogram(DIGITS);
        private long maxNanos;
        private List<Long> exactNanos = List.of();

        void add(Durations more) {
            exactNanos = count() == 0 ? more.exactNanos : List.of();
            more.counts.forEach(micros::recordValueWithCount);
            maxNanos = Math.max(maxNanos, more.maxNanos);
        }

        long count() {
            return micros.getTotalCount();
        }

        long maxNanos() {
            return maxNanos;
        }

        /**
         * The duration with this rank, from 1. In the last bucket it is the maximum, so that a
         * timeout is exact.
         */
        long nanosAt(long rank) {
            if (!exactNanos.isEmpty()) {
                return exactNanos.get((int) rank - 1);
            }
            long value = micros.getValueAtPercentile(100 * (rank - 0.5) / count());
            long middle = micros.medianEquivalentValue(value) * MICRO;
            return micros.valuesAreEquivalent(value, maxNanos / MICRO) ? maxNanos : middle;
        }
    }
}
