package dev.anachron.picture.layout;

import dev.anachron.base.SimTime;
import dev.anachron.picture.model.Box;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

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

    /** The box between two instants, at least this wide so that a short time stays visible. */
    public Box box(long fromNanos, long toNanos, double leastWidth, double y, double height) {
        double x = x(fromNanos);
        return new Box(x, y, Math.max(leastWidth, x(toNanos) - x), height);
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
        return roundNanos(SimTime.MILLI, step -> span.lengthNanos() / step <= most);
    }

    /** The shortest time that is enough, among 1, 2, 5, 10, 20 … times the least one. */
    public static long roundNanos(long leastNanos, LongPredicate enough) {
        long nanos = leastNanos;
        for (int digit = 0; !enough.test(nanos); digit = (digit + 1) % 3) {
            nanos = digit == 1 ? nanos / 2 * 5 : nanos * 2;
        }
        return nanos;
    }
}
