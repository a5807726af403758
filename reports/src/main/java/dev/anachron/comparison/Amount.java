package dev.anachron.comparison;

import dev.anachron.base.Digits;
import dev.anachron.check.words.MeasureSentences;

import java.io.Serializable;

/**
 * A number in a table, with its unit. It may be missing or only a lower bound, and formats itself
 * for cells and sentences.
 *
 * @param value NaN if there is none
 * @param low the lower end of the 95 % interval of a mean of runs; NaN for any other number
 */
public record Amount(double value, String unit, Mark mark, double low, double high)
        implements Serializable {
    public static final Amount NONE = of(Double.NaN, "");

    /**
     * A percentile that falls on a refusal has no value, since the time until a refusal is no
     * latency.
     */
    public static final Amount REFUSED = NONE.marked(Mark.REFUSED);

    /** What a reader must know besides the value. */
    public enum Mark {
        EXACT,
        /** The request got no answer in this time, or the run ended first. */
        AT_LEAST,
        REFUSED
    }

    public static Amount of(double value, String unit) {
        return new Amount(value, unit, Mark.EXACT, Double.NaN, Double.NaN);
    }

    public static Amount millis(double millis, boolean atLeast) {
        return of(millis, "ms").marked(atLeast ? Mark.AT_LEAST : Mark.EXACT);
    }

    public Amount marked(Mark other) {
        return new Amount(value, unit, other, low, high);
    }

    public boolean exists() {
        return !Double.isNaN(value);
    }

    public boolean isExact() {
        return exists() && mark == Mark.EXACT;
    }

    public boolean atLeast() {
        return mark == Mark.AT_LEAST;
    }

    /** {@code 91 ms}, {@code > 1 s} or {@code refused}; empty if there is none. */
    public String text() {
        return mark == Mark.REFUSED
                ? "refused"
                : exists() ? (atLeast() ? "> " : "") + text(value) : "";
    }

    /** The amount as a sentence says it: a lower bound begins with "over". */
    public String words() {
        return atLeast() ? "over " + text(value) : text();
    }

    /** {@code 4 ms (3 ms to 5 ms)}. */
    public String withInterval() {
        return text()
                + (isExact() && low < high ? " (" + text(low) + " to " + text(high) + ")" : "");
    }

    private String text(double number) {
        return unit.isEmpty() && Double.isFinite(number)
                ? Math.abs(number) < 1000
                        ? Digits.brief(number)
                        : Digits.grouped(Math.round(number))
                : MeasureSentences.number(number, unit);
    }
}
