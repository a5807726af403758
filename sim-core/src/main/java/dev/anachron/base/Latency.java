package dev.anachron.base;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The delay of a link or a disk.
 *
 * @param nanos its distribution in nanoseconds
 * @param text its description in reports
 */
public record Latency(Distribution nanos, String text) {
    /** The 90th percentile of the standard normal distribution. */
    private static final double NORMAL_P90 = 1.2815515655446004;

    /** A sample in whole nanoseconds, from 0 to {@link SimTime#NEVER}. */
    public long sampleNanos(RandomStream random) {
        return nanos.sampleWhole(random);
    }

    /** Roughly its median, from fixed draws that belong to no run. */
    public long typicalNanos() {
        RandomStream random = RandomStream.root(0);
        long[] samples = new long[nanos instanceof Distribution.Constant ? 1 : 101];
        for (int i = 0; i < samples.length; i++) {
            samples[i] = sampleNanos(random);
        }
        Arrays.sort(samples);
        return samples[samples.length / 2];
    }

    /**
     * The 90th percentile, computed from the parameters. For a sum, the percentiles of the parts
     * are added.
     */
    public long percentile90Nanos() {
        return (long) percentile90(nanos);
    }

    private static double percentile90(Distribution distribution) {
        return switch (distribution) {
            case Distribution.Constant(double value) -> value;
            case Distribution.Uniform(double low, double high) -> low + 0.9 * (high - low);
            case Distribution.Exponential(double floor, double mean) ->
                floor + mean * StrictMath.log(10);
            case Distribution.Normal(double mean, double deviation) ->
                mean + NORMAL_P90 * deviation;
            case Distribution.Lognormal(double mu, double sigma) ->
                StrictMath.exp(mu + NORMAL_P90 * sigma);
            case Distribution.Pareto(double scale, double alpha) ->
                scale * PureMath.pow(10, 1 / alpha);
            case Distribution.Empirical(List<Double> values) ->
                values.get((9 * values.size() - 1) / 10);
            case Distribution.Sum sum -> {
                double total = 0;
                for (Distribution part : sum.parts()) {
                    total += percentile90(part);
                }
                yield total;
            }
            case Distribution.Mixture mixture -> percentile90OfMixture(mixture);
            case Distribution.InTurn _ -> 0; // values in turn leave nothing to chance
        };
    }

    /**
     * The 90th percentile of the quickest parts that weigh 90 % together, so a rare slow part
     * changes nothing.
     */
    private static double percentile90OfMixture(Distribution.Mixture mixture) {
        List<Distribution.Mixture.Part> parts = mixture.parts().stream()
                .sorted(Comparator.comparingDouble(part -> percentile90(part.of())))
                .toList();
        int last = 0;
        double share = parts.getFirst().weight();
        while (share < 0.9 - 1e-9 && last < parts.size() - 1) {
            share += parts.get(++last).weight();
        }
        return percentile90(parts.get(last).of());
    }

    /** A constant: exact up to 104 days, and beyond that to the 53 bits of a {@code double}. */
    public static Latency constant(long nanos) {
        return new Latency(new Distribution.Constant(nanos), SimTime.span(nanos));
    }

    /** Uniform between two bounds. */
    public static Latency uniform(long lowNanos, long highNanos) {
        return new Latency(
                new Distribution.Uniform(lowNanos, highNanos),
                "uniform " + SimTime.span(lowNanos) + ".." + SimTime.span(highNanos));
    }

    /** A fixed floor plus an exponential part. */
    public static Latency exponential(long meanNanos, long floorNanos) {
        String floor = floorNanos == 0 ? "" : " above " + SimTime.span(floorNanos);
        return new Latency(
                new Distribution.Exponential(floorNanos, meanNanos),
                "exponential, mean " + SimTime.span(meanNanos) + floor);
    }

    /** Normal, cut off at zero. */
    public static Latency normal(long meanNanos, long deviationNanos) {
        return new Latency(
                new Distribution.Normal(meanNanos, deviationNanos),
                "normal, mean " + SimTime.span(meanNanos) + ", deviation "
                        + SimTime.span(deviationNanos));
    }

    /** Lognormal, given by its median and its 99th percentile. */
    public static Latency lognormal(long medianNanos, long p99Nanos) {
        return new Latency(
                Distribution.Lognormal.of((double) medianNanos, (double) p99Nanos),
                "lognormal, median " + SimTime.span(medianNanos) + ", p99 "
                        + SimTime.span(p99Nanos));
    }

    /**
     * Pareto: never below {@code scaleNanos}, with a tail the heavier the smaller {@code alpha}.
     */
    public static Latency pareto(long scaleNanos, double alpha) {
        return new Latency(
                new Distribution.Pareto(scaleNanos, alpha),
                "pareto from " + SimTime.span(scaleNanos) + ", alpha " + Digits.text(alpha, 3));
    }

    /** One of several latencies, with probabilities that sum to 1. */
    public static Latency mixture(List<Part> parts) {
        return new Latency(
                new Distribution.Mixture(parts.stream()
                        .map(part -> new Distribution.Mixture.Part(
                                part.share(), part.latency().nanos()))
                        .toList()),
                "mixture of "
                        + parts.stream()
                                .map(part -> Shares.percent(part.share()) + " "
                                        + part.latency().text())
                                .collect(Collectors.joining("; ")));
    }

    /** A part of a mixture. */
    public record Part(double share, Latency latency) {}

    /** The sum of several latencies. */
    public static Latency sum(List<Latency> parts) {
        return new Latency(
                new Distribution.Sum(parts.stream().map(Latency::nanos).toList()),
                parts.stream().map(Latency::text).collect(Collectors.joining(" plus ")));
    }

    /** One of several measured values, each equally likely. */
    public static Latency empirical(List<Long> nanos) {
        Distribution.Empirical values =
                new Distribution.Empirical(nanos.stream().map(Long::doubleValue).toList());
        return new Latency(
                values,
                "one of " + nanos.size() + " values from "
                        + SimTime.span(values.values().getFirst().longValue()) + " to "
                        + SimTime.span(values.values().get(nanos.size() - 1).longValue()));
    }

    /** The values in order, then always the last one; {@link SimTime#NEVER} means lost. */
    public static Latency inTurn(List<Long> nanos) {
        return new Latency(
                new Distribution.InTurn(nanos),
                nanos.stream()
                        .map(each -> each == SimTime.NEVER ? "never" : SimTime.span(each))
                        .collect(Collectors.joining(", ", "in turn ", "")));
    }
}
