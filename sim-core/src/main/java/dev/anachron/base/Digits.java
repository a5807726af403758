package dev.anachron.base;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.Predicate;

/** Rounds numbers for readers, but never to a misleading whole number: 0.9998 does not become 1. */
public final class Digits {
    /**
     * A number that differs from a whole one only after these decimals counts as whole, since
     * doubles are inexact.
     */
    private static final int DECIMALS_AT_MOST = 9;

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private Digits() {}

    /**
     * The number with at most {@code decimals} decimals, or more if it would look like a whole
     * number otherwise.
     *
     * @param number if it is not finite, the text is Infinity or NaN
     */
    public static String text(double number, int decimals) {
        return text(number, decimals, Digits::isWhole);
    }

    /**
     * As {@link #text(double, int)}, with enough decimals to distinguish the number from
     * {@code other}.
     */
    public static String textBeside(double number, double other, int decimals) {
        BigDecimal bound = new BigDecimal(other).setScale(DECIMALS_AT_MOST, RoundingMode.HALF_EVEN);
        return text(number, decimals, rounded -> isWhole(rounded) || rounded.compareTo(bound) == 0);
    }

    /** A percentage, which may be rounded to a whole number, but not to 0 or 100. */
    public static String percent(double percent, int decimals) {
        return text(
                percent,
                decimals,
                rounded -> rounded.signum() == 0 || rounded.compareTo(HUNDRED) == 0);
    }

    /** {@code 4,000}. Java's formatter would take ten milliseconds to start. */
    public static String grouped(long number) {
        StringBuilder text = new StringBuilder(Long.toString(number));
        int first = number < 0 ? 1 : 0;
        for (int at = text.length() - 3; at > first; at -= 3) {
            text.insert(at, ',');
        }
        return text.toString();
    }

    private static String text(double number, int decimals, Predicate<BigDecimal> misleads) {
        if (!Double.isFinite(number)) {
            return Double.isNaN(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity";
        }
        if (number == StrictMath.rint(number) && Math.abs(number) < 1e15) {
            return Long.toString((long) number);
        }
        // Decimal arithmetic: the shortest text of a double differs between Java versions.
        BigDecimal exact = new BigDecimal(number);
        BigDecimal rounded = exact.setScale(decimals, RoundingMode.HALF_EVEN);
        for (int more = decimals + 1; misleads.test(rounded) && more <= DECIMALS_AT_MOST; more++) {
            rounded = exact.setScale(more, RoundingMode.HALF_EVEN);
        }
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }

    private static boolean isWhole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }
}
