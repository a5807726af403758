package dev.anachron.histories.event;

import dev.anachron.histories.TimeUnit;
import dev.anachron.histories.edn.Edn;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the {@code :time} of events into nanoseconds, and notes the unit that it took. */
public final class Times {
    /** The note about a unit for a history without {@code :time}. */
    public static final String UNUSED = "It has no :time, so --time-unit has no effect.";

    private static final Pattern FRACTION = Pattern.compile("\\d+\\.\\d+");

    private final @Nullable TimeUnit namedUnit;
    private final Findings findings;
    private boolean anyTime;
    private boolean overflowReported;

    /**
     * Prepares the conversion.
     *
     * @param namedUnit the unit that the user named; null for Jepsen's nanoseconds
     */
    public Times(@Nullable TimeUnit namedUnit, Findings findings) {
        this.namedUnit = namedUnit;
        this.findings = findings;
    }

    /** The time of an event, or of its line in a log; {@link Recorded#UNKNOWN} if it has none. */
    public long nanos(Event event) {
        long whole = event.number(":time");
        Edn time = event.more(":time");
        boolean fraction =
                time instanceof Edn.Word word && FRACTION.matcher(word.word()).matches();
        if (time == null || (whole == Recorded.UNKNOWN && !fraction)) {
            return event.loggedNanos();
        }
        if (namedUnit == null && fraction) {
            findings.note(
                    "Its times have fractions, so they are not nanoseconds; --time-unit names their unit.");
        } else if (!anyTime && namedUnit != null) {
            findings.note("Its times are taken as " + namedUnit.title() + ".");
        } else if (!anyTime && event.more(":client") == null) {
            findings.note("Its times are taken as nanoseconds; --time-unit names another unit.");
        }
        anyTime = true;
        if (namedUnit == null) {
            return whole;
        }
        BigDecimal nanos = new BigDecimal(time.name()).movePointRight(namedUnit.exponent());
        if (nanos.toBigInteger().bitLength() < Long.SIZE - 1) {
            return nanos.longValue();
        }
        if (!overflowReported) {
            findings.add(
                    time,
                    time.name() + " " + namedUnit.title()
                            + " are more than 146 years; expected a smaller --time-unit");
        }
        overflowReported = true;
        return Recorded.UNKNOWN;
    }

    /** A time with a fraction, which shows an order even without a unit; 0 for any other. */
    static double fraction(Event event) {
        return event.more(":time") instanceof Edn.Word time
                        && FRACTION.matcher(time.word()).matches()
                ? Double.parseDouble(time.word())
                : 0;
    }

    /** Notes an option without effect, after the last event. */
    public void end() {
        if (namedUnit != null && !anyTime) {
            findings.note(UNUSED);
        }
    }
}
