package dev.anachron.check;

import java.util.function.DoublePredicate;

/**
 * The result of a measure, with what a reader needs in order to trust it.
 *
 * @param value in the measure's unit; NaN if it is absent
 * @param atLeast whether the run ended before the measured time did, so that the true value may be
 *     any greater one
 * @param failures those among the operations that the measure concerns
 */
public record Measurement(double value, boolean atLeast, FailureCount failures) {
    public static final Measurement ABSENT = exactly(Double.NaN);

    public Measurement {
        atLeast = atLeast && Double.isFinite(value);
    }

    /** A value about which nothing else is known. */
    public static Measurement exactly(double value) {
        return new Measurement(value, false, FailureCount.NONE);
    }

    public boolean isAbsent() {
        return Double.isNaN(value);
    }

    /** Why an absent value is absent. */
    public String reason() {
        return failures.areAll() ? "no result" : "nothing to measure";
    }

    /** Whether every value that this may stand for passes a comparison with a bound. */
    public boolean meets(DoublePredicate comparison) {
        return !isAbsent()
                && comparison.test(value)
                && (!atLeast || comparison.test(Double.POSITIVE_INFINITY));
    }

    /** The text of the value with its mark: {@code at least 3 s}. */
    public String marked(String number) {
        return atLeast ? "at least " + number : number;
    }
}
