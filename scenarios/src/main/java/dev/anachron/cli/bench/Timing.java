package dev.anachron.cli.bench;

import dev.anachron.engine.Run;

import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Measures a benchmark: after a warm-up, it alternates with a {@link PlainQueue}, so that both see
 * the same state of the machine. The results are medians.
 */
public final class Timing {
    private static final int ROUNDS = 5;
    /** Some systems count processor time in steps of ten milliseconds. */
    private static final long LEAST_NANOS = 20_000_000;

    private static final int QUEUE_SIZE = 100;
    private static final int QUEUE_EVENTS = 100_000;
    private static final double NANOS_PER_SECOND = 1e9;

    /** The warm-up takes most of the time, since Java needs long to compile a protocol. */
    private static final int WARMING_ROUNDS = 9;

    private final long roundNanos;

    /**
     * Prepares the measurement.
     *
     * @param seconds the approximate processor time for warm-up and measurement
     */
    public Timing(int seconds) {
        int rounds = WARMING_ROUNDS + 1 + 2 * ROUNDS;
        roundNanos = Math.max(LEAST_NANOS, (long) (seconds * NANOS_PER_SECOND / rounds));
    }

    public Measured measure(Benchmark benchmark) {
        Run run = benchmark.run();
        PlainQueue queue = new PlainQueue(QUEUE_SIZE);
        LongSupplier simulating = () -> benchmark.run().events();
        LongSupplier queueing = () -> {
            queue.run(QUEUE_EVENTS);
            return QUEUE_EVENTS;
        };
        perSecond(simulating, WARMING_ROUNDS * roundNanos);
        perSecond(queueing, roundNanos);
        double[] rates = new double[ROUNDS];
        double[] ratios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            rates[round] = perSecond(simulating, roundNanos);
            ratios[round] = rates[round] / perSecond(queueing, roundNanos);
        }
        return new Measured(benchmark, run, median(rates), median(ratios));
    }

    /**
     * The number of events per second of processor time.
     *
     * @param batch executes some events and returns their number
     * @param leastNanos the least time to measure
     */
    public static double perSecond(LongSupplier batch, long leastNanos) {
        Stopwatch stopwatch = new Stopwatch();
        long events = 0;
        long nanos;
        do {
            events += batch.getAsLong();
            nanos = stopwatch.nanos();
        } while (nanos < leastNanos);
        return events * NANOS_PER_SECOND / nanos;
    }

    /** The median; for an even number of values, the mean of the middle two. */
    public static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
