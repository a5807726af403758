package dev.anachron.picture.view.chart;

import dev.anachron.base.SimTime;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Scale;

import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/** Chooses a linear or logarithmic axis with round ends for a chart of durations. */
public final class Durations {
    private static final int[] ROUND = {1, 2, 5};

    private Durations() {}

    /**
     * An axis in milliseconds with room for these durations. It is logarithmic if the longest is
     * more than ten times the typical one. Less than a microsecond counts as zero, since it only
     * orders events.
     */
    public static Axis.Numbers axis(String label, long least, long typical, long most) {
        double top = SimTime.toMillis(most);
        if (most <= 10 * typical) {
            return Axis.Numbers.fromZero(label, "ms", most == 0 ? 10 : 1.2 * top);
        }
        return least < SimTime.MICRO
                ? new Axis.Numbers(label, "ms", Scale.SYMLOG, -0.5, tickAbove(Math.max(1, top)))
                : new Axis.Numbers(
                        label, "ms", Scale.LOG, tickBelow(SimTime.toMillis(least)), tickAbove(top));
    }

    /** An axis with room for all these durations, of which there may be none. */
    public static Axis.Numbers axis(String label, LongStream nanos) {
        LongSummaryStatistics all = nanos.summaryStatistics();
        long most = Math.max(0, all.getMax());
        return axis(label, Math.min(all.getMin(), most), Math.min(all.getMin(), most), most);
    }

    /**
     * A start for a logarithmic axis. It is never a 5, whose label would displace that of the next
     * power of ten.
     */
    private static double tickBelow(double value) {
        double most = value / 1.15;
        int exponent = (int) Math.floor(StrictMath.log10(most));
        double power = StrictMath.pow(10, Math.abs(exponent));
        double tick = exponent < 0 ? 1 / power : power;
        return 2 * tick <= most ? 2 * tick : tick;
    }

    /** An end for a logarithmic axis, so that a tick lies above the highest mark. */
    public static double tickAbove(double value) {
        for (int exponent = (int) Math.floor(StrictMath.log10(value)); ; exponent++) {
            for (int digit : ROUND) {
                double tick = digit * StrictMath.pow(10, exponent);
                if (tick > 1.15 * value) {
                    return tick;
                }
            }
        }
    }
}
