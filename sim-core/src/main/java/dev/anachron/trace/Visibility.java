package dev.anachron.trace;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;

import java.util.Arrays;
import java.util.List;

/**
 * Computes, from measured trials, how long after a write reads return it: t-visibility (Bailis and
 * others, "Probabilistically bounded staleness for practical partial quorums", 2012, section 4).
 * For each pair of a write and a read, it has the time after the acknowledgement of the write from
 * which on the read would have returned it.
 */
public final class Visibility {
    /** For a run without measurements. */
    public static final Visibility NONE =
            new Visibility(new long[0], new long[0], new long[0], List.of(), 1, 0);

    /** The number of trials of Bailis and others. */
    private static final int SWEEP_TRIALS = 50_000;

    private static final int SWEEPS = 101;
    /**
     * A step with this many times the permitted number of stale reads practically never succeeds by
     * chance, so the search skips it.
     */
    private static final int HOPELESS = 2;

    private static final int STEPS_AT_MOST = 20_000;

    private final long[] freshFromNanos;
    private final long[] writeNanos;
    private final long[] readNanos;
    private final List<Trial> trials;
    private final long stepNanos;
    private final long endNanos;

    /**
     * A write and the read that followed it.
     *
     * @param afterNanos the time from the acknowledgement of the write to the start of the read at
     *     its coordinator
     * @param freshFromNanos the time after which the read would have returned the write
     * @param fresh whether it did return it
     */
    public record Trial(long afterNanos, long freshFromNanos, boolean fresh) {}

    /**
     * The measured times.
     *
     * @param freshFromNanos for each pair of a write and a read, the time after which the read
     *     returns the write
     * @param writeNanos the durations of writes at their coordinators
     * @param readNanos the durations of reads
     * @param trials the pairs as they happened
     * @param stepNanos the step of {@link #sweptNanos}
     */
    public Visibility(
            long[] freshFromNanos,
            long[] writeNanos,
            long[] readNanos,
            List<Trial> trials,
            long stepNanos,
            long endNanos) {
        this.freshFromNanos = sorted(freshFromNanos);
        this.writeNanos = sorted(writeNanos);
        this.readNanos = sorted(readNanos);
        this.trials = List.copyOf(trials);
        this.stepNanos = stepNanos;
        this.endNanos = endNanos;
    }

    private static long[] sorted(long[] numbers) {
        long[] sorted = numbers.clone();
        Arrays.sort(sorted);
        return sorted;
    }

    public boolean isEmpty() {
        return trials.isEmpty();
    }

    /** The end of the last trial. */
    public long endNanos() {
        return endNanos;
    }

    /** The pairs of writes and reads, in the order of time. */
    public List<Trial> trials() {
        return trials;
    }

    /**
     * The share of reads that return the write if they begin this long after its acknowledgement.
     */
    public double freshAt(long nanos) {
        int fresh = BinarySearch.first(0, freshFromNanos.length, i -> freshFromNanos[i] > nanos);
        return (double) fresh / freshFromNanos.length;
    }

    /**
     * The time after which this share of reads returns the write; 0 if they do so at once.
     */
    public long freshAfterNanos(double share) {
        return Math.max(0, quantile(freshFromNanos, share));
    }

    /** A quantile of the durations of writes. */
    public long writeNanos(double share) {
        return quantile(writeNanos, share);
    }

    /** A quantile of the durations of reads. */
    public long readNanos(double share) {
        return quantile(readNanos, share);
    }

    private static long quantile(long[] sorted, double share) {
        int rank = (int) Math.ceil(share * sorted.length - 1e-9);
        return sorted[Math.max(0, rank - 1)];
    }

    /**
     * The value {@code t} as Bailis and others compute it. They increase the time in steps, run
     * 50,000 trials at each, and stop at the first step that reaches the share. On average this is
     * too early, since every step can reach it by chance. This method repeats the procedure with
     * the measured distribution, and returns the median.
     *
     * @param share the share to reach
     */
    public long sweptNanos(double share) {
        long latest = freshAfterNanos(share);
        if (latest == SimTime.NEVER) {
            return latest;
        }
        RandomStream random = RandomStream.root(freshFromNanos.length).child("sweep");
        long step = Math.max(stepNanos, latest / STEPS_AT_MOST);
        long from = freshAfterNanos(1 - HOPELESS * (1 - share)) / step * step;
        long[] found = new long[SWEEPS];
        for (int i = 0; i < found.length; i++) {
            found[i] = sweep(from, step, (1 - share) * SWEEP_TRIALS, random);
        }
        Arrays.sort(found);
        return found[found.length / 2];
    }

    private long sweep(long fromNanos, long step, double staleAtMost, RandomStream random) {
        long nanos = fromNanos;
        while (drawStaleCount(freshAt(nanos), random) > staleAtMost) {
            nanos += step;
        }
        return nanos;
    }

    /** A random number of stale trials in one step, drawn by the gaps between them. */
    private static int drawStaleCount(double fresh, RandomStream random) {
        if (fresh >= 1) {
            return 0;
        }
        double meanGap = -1 / StrictMath.log(fresh);
        int stale = 0;
        long at = (long) random.exponential(meanGap);
        while (at < SWEEP_TRIALS) {
            stale++;
            at += 1 + (long) random.exponential(meanGap);
        }
        return stale;
    }

    @Override
    public String toString() {
        return trials.size() + " trials";
    }
}
