package dev.anachron.load.section;

import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;

import java.math.BigInteger;

/**
 * Reads {@code at:} and checks that it is within the run.
 *
 * @param durationNanos the run's duration; {@code SimTime.NEVER} if it could not be read
 * @param healNanos the moment from which nothing may happen but the final reads
 */
public record Moments(long durationNanos, long healNanos) {
    private static final BigInteger PPB = BigInteger.valueOf(SimTime.SECOND);

    /** Whether a clock with this error stays within the range of times until the end of the run. */
    boolean canBeShown(long offsetNanos, long driftPpb) {
        if (durationNanos == SimTime.NEVER) {
            return true; // already reported as a problem
        }
        BigInteger shown = BigInteger.valueOf(durationNanos)
                .multiply(PPB.add(BigInteger.valueOf(driftPpb)))
                .divide(PPB)
                .add(BigInteger.valueOf(offsetNanos));
        return shown.compareTo(BigInteger.valueOf(SimTime.LAST)) <= 0;
    }

    /** The moment of a step or a fault. */
    long at(Fields fields) {
        long at = withinRun(fields);
        if (at >= healNanos && at < durationNanos) {
            fields.refuse(
                    "at",
                    "this is in the quiet time before the final reads; expected less than their 'heal' of "
                            + SimTime.span(healNanos));
        }
        return at;
    }

    long withinRun(Fields fields) {
        Tree tree = fields.need("at", "2s");
        long at = fields.read("at", Quantities::moment, 0L);
        if (tree != null && at >= durationNanos) {
            String expected = "less than its duration of " + SimTime.span(durationNanos);
            fields.problems()
                    .add(tree.place(), "this is after the end of the run; expected " + expected);
        }
        return at;
    }
}
