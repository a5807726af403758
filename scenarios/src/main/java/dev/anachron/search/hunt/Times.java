package dev.anachron.search.hunt;

import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Quantities;

/** Times that people can read. */
final class Times {
    private Times() {}

    /** To two significant digits, and at least a microsecond. */
    static long rounded(long nanos) {
        long unit = SimTime.MICRO;
        while (nanos / unit >= 100) {
            unit *= 10;
        }
        return Math.max(unit, nanos - nanos % unit);
    }

    /** A length in the notation of scenarios. */
    static String length(long nanos) {
        return Quantities.durationText(rounded(nanos));
    }
}
