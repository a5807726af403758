package dev.anachron.picture.layout;

import dev.anachron.base.SimTime;

import java.util.ArrayList;
import java.util.List;

/** Converts instants to horizontal positions, and places the ticks of the axis. */
public record TimeScale(TimeSpan span, double left, double right) {

    /** The position of an instant; the nearest edge if it is outside. */
    public double x(long atNanos) {
        if (atNanos <= span.fromNanos()) {
            return left;
        }
        if (atNanos >= span.toNanos()) {
            return right;
        }
        double share = (double) (atNanos - span.fromNanos()) / span.lengthNanos();
        return left + share * (right - left);
    }

    /** Round instants within the span: 1, 2 or 5 times a power of ten apart. */
    public List<Long> ticks(int most) {
        List<Long> ticks = new ArrayList<>();
        long step = stepNanos(most);
        long first = (span.fromNanos() + step - 1) / step * step;
        for (long at = first; at <= span.toNanos(); at += step) {
            ticks.add(at);
        }
        return ticks;
    }

    /** The label of a tick, with enough decimals to differ from its neighbours. */
    public String label(long atNanos, int most) {
        long step = stepNanos(most);
        long millis = atNanos / SimTime.MILLI;
        String whole = Long.toString(millis / 1000);
        if (step >= SimTime.SECOND) {
            return whole + " s";
        }
        String fraction = Long.toString(1000 + millis % 1000).substring(1);
        int decimals = step >= 100 * SimTime.MILLI ? 1 : step >= 10 * SimTime.MILLI ? 2 : 3;
        return whole + "." + fraction.substring(0, decimals) + " s";
    }

    private long stepNanos(int most) {
        long step = SimTime.MILLI;
        int[] factors = {2, 5, 10};
        long decade = step;
        int next = 0;
        while (span.lengthNanos() / step > most) {
            step = decade * factors[next];
            if (factors[next] == 10) {
                decade = step;
            }
            next = (next + 1) % factors.length;
        }
        return step;
    }
}
