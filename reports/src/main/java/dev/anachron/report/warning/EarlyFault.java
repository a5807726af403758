package dev.anachron.report.warning;

import dev.anachron.base.SimTime;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.UnmeasuredTime;

import java.util.Optional;

/**
 * Warns of a fault before the first leader. The user chose no start, so nothing else would show
 * that most of a fault is left out.
 */
public final class EarlyFault {
    private static final String CAME_EARLY =
            " came before measuring began with the first leader. To count that time, set 'measure: { from: 0s }'.";

    /** The warning of a sweep, whose runs differ in their faults. */
    public static final String OF_SWEEP = "A fault" + CAME_EARLY;

    private EarlyFault() {}

    static Optional<Warning> warning(Judged judged) {
        return UnmeasuredTime.earlyFault(judged)
                .map(strike -> Warning.besideAnswer(
                        "The " + strike.began().description().type().noun() + " at "
                                + SimTime.moment(strike.fromNanos()) + CAME_EARLY,
                        OF_SWEEP));
    }
}
