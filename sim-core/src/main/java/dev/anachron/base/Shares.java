package dev.anachron.base;

/** Percentages for readers. */
public final class Shares {
    private static final long THOUSANDTHS_OF_PERCENT = 100_000;

    private Shares() {}

    /** A fraction as a percentage with at most three decimals: {@code 25%}, {@code -0.02%}. */
    public static String percent(double share) {
        long thousandths = (long) StrictMath.rint(Math.abs(share) * THOUSANDTHS_OF_PERCENT);
        String sign = share < 0 && thousandths > 0 ? "-" : "";
        return sign + Digits.decimal(thousandths, 1000) + "%";
    }
}
