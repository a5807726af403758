package dev.anachron.base;

/**
 * Virtual time: nanoseconds since the start of the run, in a {@code long}.
 *
 * <p>This class has the units, sums without overflow, and the text form. A {@code long} of
 * nanoseconds covers 292 years. The loader refuses longer scenarios; if chance or a wrong clock
 * leads to a later instant, it is {@link #NEVER}, after the end of every run.
 */
public final class SimTime {
    /** Later than any event, for example the end of an operation that never returned. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The last instant before {@link #NEVER}, and the longest time: 292 years. */
    public static final long LAST = NEVER - 1;

    public static final long MICRO = 1_000;
    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000_000_000;

    private static final int DECIMALS_AT_MOST = 6;

    private SimTime() {}

    public static long millis(long millis) {
        return Math.multiplyExact(millis, MILLI);
    }

    public static long micros(long micros) {
        return Math.multiplyExact(micros, MICRO);
    }

    public static long seconds(long seconds) {
        return Math.multiplyExact(seconds, SECOND);
    }

    /**
     * The instant {@code nanos} after {@code atNanos}; {@link #NEVER} if a {@code long} cannot hold
     * it.
     *
     * @throws ArithmeticException if the sum is more than 292 years before the start
     */
    public static long plus(long atNanos, long nanos) {
        long sum = atNanos + nanos;
        boolean wrapped = ((atNanos ^ sum) & (nanos ^ sum)) < 0;
        if (!wrapped) {
            return sum;
        }
        if (nanos < 0) {
            throw new ArithmeticException("more than 292 years before the start");
        }
        return NEVER;
    }

    /** Fractional milliseconds, for figures and reports only. */
    public static double toMillis(long nanos) {
        return nanos / 1e6;
    }

    /** The nanoseconds of a measure in milliseconds, which must be a number. */
    public static long ofMillis(double millis) {
        return Math.round(millis * MILLI);
    }

    /** Seconds with six decimals, as transcripts print instants: {@code 2.004310s}. */
    public static String text(long atNanos) {
        if (atNanos == NEVER) {
            return "never";
        }
        String sign = atNanos < 0 ? "-" : "";
        long micros = Math.abs(atNanos) / MICRO;
        return sign + micros / 1_000_000 + "." + padded(micros % 1_000_000, 6) + "s";
    }

    /** An instant in a sentence, to the millisecond: {@code 2.004 s}. */
    public static String moment(long atNanos) {
        if (atNanos == NEVER) {
            return "never";
        }
        long millis = rounded(Math.abs(atNanos), MILLI);
        String sign = atNanos < 0 && millis > 0 ? "-" : "";
        return sign + millis / 1000 + "." + padded(millis % 1000, 3) + " s";
    }

    /**
     * An instant in a sentence that also names another one, with enough decimals to distinguish
     * them.
     */
    public static String moment(long atNanos, long otherNanos) {
        if (atNanos == otherNanos || !moment(atNanos).equals(moment(otherNanos))) {
            return moment(atNanos);
        }
        long size = Math.abs(atNanos);
        boolean inMicros = atNanos / MICRO != otherNanos / MICRO;
        return (atNanos < 0 ? "-" : "") + size / SECOND + "."
                + (inMicros ? padded(size % SECOND / MICRO, 6) : padded(size % SECOND, 9)) + " s";
    }

    /**
     * A length of time for readers, rounded and without its sign: {@code 0.25 ms}, {@code 4.5 ms},
     * {@code 139 ms}, {@code 3.8 s}. Whole hundredths of a second stay, since an author chose them:
     * {@code 1.25 s}.
     */
    public static String length(long nanos) {
        return length(nanos, nanos);
    }

    /**
     * A length of time in a sentence that contrasts it with another one, with enough decimals to
     * distinguish them.
     */
    public static String length(long nanos, long otherNanos) {
        if (nanos == NEVER) {
            return "for ever";
        }
        long size = Math.abs(nanos);
        long other = Math.abs(otherNanos);
        if (size > 0 && size < MICRO) {
            return "less than 0.001 ms";
        }
        int extraDecimals = 0;
        while (size != other
                && extraDecimals < DECIMALS_AT_MOST
                && withDecimals(size, extraDecimals).equals(withDecimals(other, extraDecimals))) {
            extraDecimals++;
        }
        return withDecimals(size, extraDecimals);
    }

    /** The length with this many decimals more than usual. */
    private static String withDecimals(long nanos, int extraDecimals) {
        boolean seconds = nanos >= SECOND - MILLI / 2;
        int usual;
        if (seconds) {
            usual = nanos % (10 * MILLI) == 0 ? 2 : 1;
        } else {
            usual = nanos < MILLI / 10 ? 3 : nanos < MILLI ? 2 : nanos < 10 * MILLI ? 1 : 0;
        }
        double number = nanos / (double) (seconds ? SECOND : MILLI);
        return Digits.plain(number, Math.min(DECIMALS_AT_MOST, usual + extraDecimals))
                + (seconds ? " s" : " ms");
    }

    private static long rounded(long nanos, long unit) {
        return (nanos + unit / 2) / unit;
    }

    /**
     * A length of time as scenarios write it, in the largest readable unit: {@code 1.5s},
     * {@code 20ms}.
     */
    public static String span(long nanos) {
        if (nanos == NEVER) {
            return "for ever";
        }
        long size = Math.abs(nanos);
        if (size >= SECOND) {
            return decimal(nanos, SECOND) + "s";
        }
        if (size >= MILLI) {
            return decimal(nanos, MILLI) + "ms";
        }
        if (size >= MICRO) {
            return decimal(nanos, MICRO) + "us";
        }
        return nanos == 0 ? "0ms" : nanos + "ns";
    }

    /**
     * At most three decimals, without trailing zeros. Integer arithmetic gives the same text
     * everywhere.
     */
    private static String decimal(long nanos, long unit) {
        long thousandths = Math.abs(nanos) / (unit / 1000);
        String sign = nanos < 0 ? "-" : "";
        return sign + Digits.decimal(thousandths, 1000);
    }

    private static String padded(long value, int width) {
        String digits = Long.toString(value);
        return "0".repeat(width - digits.length()) + digits;
    }
}
