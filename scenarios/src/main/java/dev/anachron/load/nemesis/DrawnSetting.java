package dev.anachron.load.nemesis;

import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Span;

/**
 * A setting of a fault that a nemesis draws from a range.
 *
 * @param usual the range, unless the scenario has another one
 */
public record DrawnSetting(String name, Unit unit, Span usual) {
    /** Shares are drawn in units of 1/100,000: as percentages with three decimals. */
    private static final double SHARE_UNITS = 100_000;

    static final DrawnSetting SHARE =
            new DrawnSetting("share", Unit.SHARE, new Span(1_000, 30_000));
    static final DrawnSetting DRIFT =
            new DrawnSetting("drift", Unit.SHARE, new Span(1_000, 20_000));
    static final DrawnSetting JUMP = millis("jump", 10, 2000);
    static final DrawnSetting BY = millis("by", 5, 100);
    static final DrawnSetting SLOW = millis("slow", 5, 50);
    static final DrawnSetting TIMES = new DrawnSetting("times", Unit.TIMES, new Span(2, 20));

    /** The unit of a setting. */
    public enum Unit {
        DURATION,
        SHARE,
        TIMES;

        Span read(String text) throws Malformed {
            return switch (this) {
                case DURATION -> Quantities.span(text, Quantities::positiveDuration, "duration");
                case SHARE -> Quantities.span(text, Unit::positiveUnits, "share");
                case TIMES -> Quantities.span(text, Unit::times, "number");
            };
        }

        /** Reads a range of shares, which may begin with 0. */
        static Span anyShare(String text) throws Malformed {
            return Quantities.span(text, Unit::units, "share");
        }

        public String text(long value) {
            return switch (this) {
                case DURATION -> SimTime.span(readable(value));
                case SHARE -> Shares.percent(value / SHARE_UNITS);
                case TIMES -> Long.toString(value);
            };
        }

        /**
         * Reads a share. 100% is refused, since then no party would be connected, or a clock would
         * stop.
         */
        private static long units(String text) throws Malformed {
            double share = Quantities.probability(text);
            if (share >= 1) {
                throw new Malformed(text, "is outside its bounds; expected less than 100%");
            }
            return (long) StrictMath.rint(share * SHARE_UNITS);
        }

        private static long positiveUnits(String text) throws Malformed {
            long units = units(text);
            if (units == 0) {
                throw new Malformed(text, "is too small; expected at least " + SHARE.text(1));
            }
            return units;
        }

        private static long times(String text) throws Malformed {
            return NemesisReader.between(text, 2, 1000);
        }
    }

    /** Rounds to few digits, so that the text is readable and exact. */
    private static long readable(long nanos) {
        long unit = nanos >= SimTime.SECOND
                ? SimTime.MILLI
                : nanos >= SimTime.MILLI ? SimTime.MICRO : 1;
        return nanos - nanos % unit;
    }

    private static DrawnSetting millis(String name, long low, long high) {
        return new DrawnSetting(
                name, Unit.DURATION, new Span(SimTime.millis(low), SimTime.millis(high)));
    }
}
