package dev.anachron.picture.view.comparison;

import dev.anachron.base.SimTime;
import dev.anachron.comparison.Row;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The scale of a dot plot's panel: percent or, with {@code times}, milliseconds from 10^{@code low}
 * to 10^{@code high}.
 *
 * @param zero whether the left end stands for a time of 0, which has no logarithm
 */
record Ruler(boolean times, int low, int high, boolean zero) {
    static final Ruler PERCENT = new Ruler(false, 0, 100, false);

    /** A shorter time lies at 0. */
    private static final double LEAST_MILLIS = 0.001;

    /** The scale spans whole powers of ten, so that a small difference looks small. */
    static Ruler ofTimes(List<Double> millis) {
        List<Double> powers = millis.stream()
                .filter(time -> time >= LEAST_MILLIS)
                .map(StrictMath::log10)
                .sorted()
                .toList();
        boolean zero = powers.size() < millis.size();
        int low = (powers.isEmpty() ? 0 : (int) Math.floor(powers.getFirst())) - (zero ? 1 : 0);
        int high = powers.isEmpty() ? 0 : (int) Math.ceil(powers.getLast());
        return new Ruler(true, low, Math.max(high, low + 1), zero);
    }

    /** From 0 at the left to 1 at the right. */
    double fraction(double value) {
        if (!times) {
            return value / high;
        }
        return value < LEAST_MILLIS ? 0 : (StrictMath.log10(value) - low) / (high - low);
    }

    /** The values of the grid, from the left end to the right end. */
    List<Double> ticks() {
        return times
                ? IntStream.rangeClosed(low, high)
                        .mapToObj(power -> zero && power == low ? 0 : StrictMath.pow(10, power))
                        .toList()
                : List.of(0.0, 50.0, 100.0);
    }

    String label(double tick) {
        if (tick == 0) {
            return "0";
        }
        return times ? SimTime.length(SimTime.ofMillis(tick)) : Row.percent(tick);
    }
}
