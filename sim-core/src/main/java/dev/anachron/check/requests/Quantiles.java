package dev.anachron.check.requests;

import dev.anachron.base.SimTime;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Percentiles of durations by the nearest rank: the p-th is the least sample that p percent do not
 * exceed. Waits without an answer rank behind all answers.
 */
public final class Quantiles {
    /**
     * A duration.
     *
     * @param over whether no answer came in this time, so that it is only a lower bound
     */
    public record Sample(long nanos, boolean over) {
        public static Sample of(long nanos) {
            return new Sample(nanos, false);
        }

        public double millis() {
            return SimTime.toMillis(nanos);
        }

        /** {@code 8.2 ms}, or {@code over 3.8 s}. */
        public String text() {
            return (over ? "over " : "") + SimTime.length(nanos);
        }
    }

    /** The answers in order, then the other waits in order. */
    private final long[] nanos;

    private final int answers;

    public Quantiles(List<Sample> samples) {
        nanos = new long[samples.size()];
        int front = 0;
        int back = nanos.length;
        for (Sample sample : samples) {
            nanos[sample.over ? --back : front++] = sample.nanos;
        }
        answers = front;
        Arrays.sort(nanos, 0, answers);
        Arrays.sort(nanos, answers, nanos.length);
    }

    private Quantiles(long[] sorted, int answers) {
        this.nanos = sorted;
        this.answers = answers;
    }

    /** Adds samples, without sorting the earlier samples again. */
    Quantiles plus(List<Sample> samples) {
        if (samples.isEmpty()) {
            return this;
        }
        Quantiles other = new Quantiles(samples);
        long[] merged = new long[nanos.length + other.nanos.length];
        int ownIndex = 0;
        int otherIndex = 0;
        for (int at = 0; at < merged.length; at++) {
            boolean ownFirst = otherIndex == other.nanos.length
                    || (ownIndex < nanos.length && ranksBefore(ownIndex, other, otherIndex));
            merged[at] = ownFirst ? nanos[ownIndex++] : other.nanos[otherIndex++];
        }
        return new Quantiles(merged, answers + other.answers);
    }

    private boolean ranksBefore(int rank, Quantiles other, int otherRank) {
        boolean answered = rank < answers;
        return answered == (otherRank < other.answers)
                ? nanos[rank] <= other.nanos[otherRank]
                : answered;
    }

    /** Adds waits that had no answer. */
    public Quantiles with(LongStream waitsNanos) {
        return new Quantiles(
                LongStream.concat(LongStream.of(Arrays.copyOf(nanos, answers)), waitsNanos.sorted())
                        .toArray(),
                answers);
    }

    /** Omits the waits that had no answer. */
    public Quantiles answered() {
        return answers == nanos.length
                ? this
                : new Quantiles(Arrays.copyOf(nanos, answers), answers);
    }

    public long count() {
        return nanos.length;
    }

    /**
     * The sample with this rank, from 0. A request without an answer is never shown as faster than
     * one with it.
     */
    public Sample ranked(int rank) {
        return rank < answers
                ? Sample.of(nanos[rank])
                : new Sample(Math.max(nanos[rank], answers == 0 ? 0 : nanos[answers - 1]), true);
    }

    /** The sample that this percentage of all does not exceed. There must be at least one. */
    public Sample at(double percentile) {
        // The correction keeps a product like 56.999999999999996 from becoming the next rank.
        return ranked(Math.max(0, (int) Math.ceil(percentile / 100 * nanos.length - 1e-9) - 1));
    }

    public Sample median() {
        return at(50);
    }

    /**
     * Whether there are enough samples for a percentile to differ from the maximum: a p99
     * needs 100. Tables and charts show no other.
     */
    public static boolean exists(double percentile, double samples) {
        return samples * (100 - percentile) >= 100 - 1e-6;
    }

    public boolean hasP99() {
        return exists(99, (double) count());
    }

    /** The name under which readers get {@link #p99}: with too few samples, it is the maximum. */
    public String tailName() {
        return hasP99() ? "p99" : "max";
    }

    public Sample p99() {
        return at(99);
    }

    public Sample max() {
        return at(100);
    }

    public double meanMillis() {
        return SimTime.toMillis(LongStream.of(nanos).sum()) / nanos.length;
    }
}
