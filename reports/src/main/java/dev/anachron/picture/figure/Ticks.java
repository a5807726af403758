package dev.anachron.picture.figure;

import dev.anachron.base.Digits;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;

/** Chooses round values for the ticks of an axis, and gives their positions and labels. */
final class Ticks {
    /** A tick at a fraction of the axis. */
    record Entry(double fraction, String label) {}

    private static final List<Double> PERCENTILE_TICKS =
            List.of(0.0, 50.0, 90.0, 95.0, 99.0, 99.9, 99.99);

    private Ticks() {}

    /** At most about {@code maxTicks} ticks. */
    static List<Entry> of(Axis axis, int maxTicks) {
        return of(axis, maxTicks, value -> Digits.plain(value, 6));
    }

    /** The ticks of an axis of durations, with labels such as {@code 100 ms} and {@code 1 s}. */
    static List<Entry> withUnits(Axis axis, int maxTicks) {
        String unit = ((Axis.Numbers) axis.withUsualTicks()).unit();
        return of(
                axis,
                maxTicks,
                value -> unit.equals("ms") && Math.abs(value) >= 1000
                        ? Digits.plain(value / 1000, 6) + " s"
                        : Digits.plain(value, 6) + (value == 0 ? "" : " " + unit));
    }

    private static List<Entry> of(Axis axis, int maxTicks, DoubleFunction<String> label) {
        List<Entry> ticks = new ArrayList<>();
        switch (axis) {
            case Axis.Lanes lanes -> {
                for (int i = 0; i < lanes.names().size(); i++) {
                    ticks.add(new Entry(lanes.fraction(i), lanes.names().get(i)));
                }
            }
            case Axis.Ticked ticked ->
                ticked.ticks()
                        .forEach(value ->
                                ticks.add(new Entry(axis.fraction(value), label.apply(value))));
            case Axis.Numbers numbers -> {
                for (double value : values(numbers, maxTicks)) {
                    double fraction = numbers.fraction(value);
                    if (fraction >= -1e-9 && fraction <= 1 + 1e-9) {
                        ticks.add(new Entry(fraction, label.apply(value)));
                    }
                }
            }
            case Axis.Bare _ -> {}
        }
        return ticks;
    }

    private static List<Double> values(Axis.Numbers axis, int maxTicks) {
        List<Double> values = switch (axis.scale()) {
            case LOG -> decades(axis.from(), axis.to(), maxTicks);
            case SYMLOG -> fromZero(axis, maxTicks);
            case NINES -> PERCENTILE_TICKS;
            case LINEAR -> List.of();
        };
        return values.size() >= 2 ? values : linear(axis, maxTicks);
    }

    /** Multiples of 1, 2 or 5 times a power of ten. */
    private static List<Double> linear(Axis.Numbers axis, int maxTicks) {
        double rough = (axis.to() - axis.from()) / maxTicks;
        // A step is digit * 10^exponent. Fractions come from division, since 3 * 0.1 is not 0.3.
        int exponent = (int) Math.floor(StrictMath.log10(rough));
        int digit = 1;
        while (scaled(digit, exponent) < rough * (1 - 1e-9)) {
            digit = digit == 1 ? 2 : digit == 2 ? 5 : 10;
        }
        List<Double> values = new ArrayList<>();
        double step = scaled(digit, exponent);
        long first = (long) Math.ceil(axis.from() / step - 1e-9);
        long last = (long) Math.floor(axis.to() / step + 1e-9);
        for (long i = first; i <= last; i++) {
            values.add(scaled(i * digit, exponent));
        }
        return values;
    }

    /** Zero, and the ticks of a logarithmic axis from 1 on. */
    private static List<Double> fromZero(Axis.Numbers axis, int maxTicks) {
        List<Double> values = new ArrayList<>();
        if (axis.from() <= 0) {
            values.add(0.0);
        }
        if (axis.to() >= 1) {
            values.addAll(decades(Math.max(1, axis.from()), axis.to(), maxTicks));
        }
        return values;
    }

    /** 1, 2 and 5 in each power of ten; only 1 if there would be too many. */
    private static List<Double> decades(double from, double to, int maxTicks) {
        int first = (int) Math.floor(StrictMath.log10(from));
        int last = (int) Math.floor(StrictMath.log10(to));
        int[] digits = 3 * (last - first) <= maxTicks ? new int[] {1, 2, 5} : new int[] {1};
        List<Double> values = new ArrayList<>();
        for (int exponent = first; exponent <= last; exponent++) {
            for (int digit : digits) {
                double value = scaled(digit, exponent);
                if (value >= from && value <= to) {
                    values.add(value);
                }
            }
        }
        // An axis has a tick at each end that is a round number, so that its marks lie between
        // ticks.
        if (digits.length == 1 && from == scaled(2, first)) {
            values.add(0, from);
        }
        if (digits.length == 1 && (to == scaled(2, last) || to == scaled(5, last))) {
            values.add(to);
        }
        return values;
    }

    private static double scaled(long number, int exponent) {
        double power = StrictMath.pow(10, Math.abs(exponent));
        return exponent < 0 ? number / power : number * power;
    }
}
