package dev.anachron.check.measure;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;

import java.util.stream.LongStream;

/**
 * A percentile by the nearest-rank method: the least of the numbers that is at least as large as
 * this share of all numbers. It is always one of them; nothing is interpolated.
 *
 * @param perMille the share in thousandths; 1000 is the maximum
 */
public record Percentile(int perMille) {
    public static final Percentile P10 = new Percentile(100);
    /** The median. */
    public static final Percentile P50 = new Percentile(500);

    public static final Percentile P90 = new Percentile(900);
    public static final Percentile P95 = new Percentile(950);
    public static final Percentile P99 = new Percentile(990);
    public static final Percentile P999 = new Percentile(999);
    public static final Percentile MAX = new Percentile(1000);

    /** {@code p99}, {@code p999}, {@code max}. */
    public String text() {
        if (perMille == 1000) {
            return "max";
        }
        return "p" + (perMille % 10 == 0 ? perMille / 10 : perMille);
    }

    /** The word before a noun: {@code median}, {@code p99.9}, {@code greatest}. */
    public String adjective() {
        return switch (perMille) {
            case 1000 -> "greatest";
            case 500 -> "median";
            default -> "p" + Digits.plain(perMille / 10.0, 1);
        };
    }

    /** The percentile's name at the beginning of a sentence: {@code The 99th percentile}. */
    public String words() {
        return switch (perMille) {
            case 1000 -> "The maximum";
            case 500 -> "The median";
            default ->
                "The " + perMille / 10 + (perMille % 10 == 0 ? "" : "." + perMille % 10)
                        + "th percentile";
        };
    }

    /** The percentile of some durations, in milliseconds; {@code NaN} if there are none. */
    public double ofNanos(LongStream nanos) {
        long[] sorted = nanos.sorted().toArray();
        if (sorted.length == 0) {
            return Double.NaN;
        }
        long rank = (sorted.length * (long) perMille + 999) / 1000;
        return SimTime.toMillis(sorted[(int) Math.max(0, rank - 1)]);
    }

    /**
     * The number of samples with which five lie beyond the percentile. With fewer, it is mostly
     * chance, and tends to be too low.
     */
    public long fewestSamples() {
        return perMille == 1000 ? 1 : 5000 / (1000 - perMille);
    }
}
