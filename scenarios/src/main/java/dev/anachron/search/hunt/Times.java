package dev.anachron.search.hunt;

import dev.anachron.base.SimTime;

/** Times that people can read. */
final class Times {
    private Times() {}

    /** Rounds down to two significant digits, and at least a microsecond. */
    static long rounded(long nanos) {
        long unit = SimTime.MICRO;
        while (nanos / unit >= 100) {
            unit *= 10;
        }
        return Math.max(unit, nanos - nanos % unit);
    }

    /** The rounded time as a scenario writes it. */
    static String text(long nanos) {
        return SimTime.span(rounded(nanos));
    }
}
