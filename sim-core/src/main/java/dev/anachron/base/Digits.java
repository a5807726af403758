package dev.anachron.base;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Rounds and formats numbers, with the same result on every machine and in every locale. */
public final class Digits {
    /**
     * A number that differs from a whole one only after these decimals counts as whole, since
     * doubles are inexact.
     */
    private static final int DECIMALS_AT_MOST = 9;

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private static final long[] POWERS = {1, 10, 100, 1_000, 10_000, 100_000, 1_000_000};

    private Digits() {}

    /**
     * The number with at most {@code decimals} decimals, or more if it would look like a whole
     * number otherwise: 0.9998 does not become 1.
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

    /** The number with exactly this many decimals, rounded half up. */
    public static String fixed(double number, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", number);
    }

    /**
     * The number with at most this many decimals (up to 6), rounded half up. It is fast enough for
     * the coordinates of pictures.
     *
     * @throws IllegalArgumentException if the number is not finite
     */
    public static String plain(double number, int decimals) {
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException(
                    "a number to print must be finite, not " + text(number, 0));
        }
        long power = POWERS[decimals];
        long scaled = Math.round(Math.abs(number) * power);
        String sign = number < 0 && scaled != 0 ? "-" : "";
        return sign + decimal(scaled, power);
    }

    /** A number that is not negative, divided by a power of ten, without zeros at the end. */
    static String decimal(long scaled, long power) {
        String fraction = Long.toString(scaled % power + power).substring(1);
        int end = fraction.length();
        while (end > 0 && fraction.charAt(end - 1) == '0') {
            end--;
        }
        String whole = Long.toString(scaled / power);
        return end == 0 ? whole : whole + "." + fraction.substring(0, end);
    }

    /** About three significant digits: {@code 0.42}, {@code 4.25}, {@code 42.5}, {@code 425}. */
    public static String brief(double number) {
        double size = Math.abs(number);
        return plain(number, size >= 100 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3);
    }

    /**
     * The number for a file, with at most this many decimals, rounded half to even; null for
     * {@code NaN} and infinities.
     */
    public static @Nullable BigDecimal rounded(double number, int decimals) {
        if (number == (int) number) {
            return BigDecimal.valueOf((int) number); // most are whole, and this is far quicker
        }
        return Double.isFinite(number)
                ? stripped(new BigDecimal(number).setScale(decimals, RoundingMode.HALF_EVEN))
                : null;
    }

    /** Nanoseconds as milliseconds, exactly. */
    public static BigDecimal millis(long nanos) {
        return stripped(BigDecimal.valueOf(nanos, 6));
    }

    private static BigDecimal stripped(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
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
        // Decimal arithmetic: the shortest text of a double may differ in the browser.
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
