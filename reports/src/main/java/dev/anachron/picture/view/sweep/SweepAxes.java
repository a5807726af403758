package dev.anachron.picture.view.sweep;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Scale;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.Quantity;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Axes that fit their numbers, and are logarithmic if those need it. */
final class SweepAxes {
    private static final double MARGIN = 0.06;
    private static final int TICKS_AT_MOST = 12;
    /** From this ratio on, the smaller results would lie flat on a linear axis. */
    private static final double WIDE_RATIO = 25;

    private static final double VERY_WIDE_RATIO = 75;
    private static final double LOG_RATIO = 8;

    private SweepAxes() {}

    /** Logarithmic if the values are spread more evenly so. */
    static Axis of(Factor factor) {
        double[] values = factor.numbers().values().stream()
                .mapToDouble(one -> one)
                .sorted()
                .toArray();
        double least = values[0];
        double most = values[values.length - 1];
        boolean logarithmic = least > 0
                && most >= LOG_RATIO * least
                && values.length > 2
                && widestGap(values, Scale.LOG) < widestGap(values, Scale.LINEAR);
        Axis.Numbers axis = around(factor.words(), factor.unit(), logarithmic, least, most);
        return values.length > TICKS_AT_MOST
                ? axis
                : new Axis.Ticked(axis, DoubleStream.of(values).boxed().toList());
    }

    private static double widestGap(double[] sorted, Scale scale) {
        return IntStream.range(1, sorted.length)
                        .mapToDouble(i -> scale.position(sorted[i]) - scale.position(sorted[i - 1]))
                        .max()
                        .orElseThrow()
                / (scale.position(sorted[sorted.length - 1]) - scale.position(sorted[0]));
    }

    static boolean isLogarithmic(Axis axis) {
        return (axis instanceof Axis.Ticked ticked ? ticked.numbers() : axis)
                        instanceof Axis.Numbers numbers
                && numbers.scale() == Scale.LOG;
    }

    static Axis.Numbers of(Quantity quantity, List<Estimate> estimates) {
        return of(quantity, estimates, false);
    }

    /** @param besideLog whether the other axis is logarithmic; a proportional result is a straight line only if both are, or neither */
    static Axis.Numbers of(Quantity quantity, List<Estimate> estimates, boolean besideLog) {
        DoubleSummaryStatistics means = finite(estimates.stream().mapToDouble(Estimate::mean));
        double most = finite(estimates.stream().mapToDouble(Estimate::high)).getMax();
        if (quantity.unit().equals("%") && means.getCount() > 0 && means.getMin() > 80) {
            return around(
                    quantity.words(),
                    "%",
                    false,
                    Math.min(
                            99.9,
                            finite(estimates.stream().mapToDouble(Estimate::low))
                                    .getMin()),
                    100);
        }
        // Results without a number are marked at the upper edge.
        double top = Math.min(
                quantity.unit().equals("%") ? 100 : Double.POSITIVE_INFINITY,
                most * (means.getCount() < estimates.size() ? 1.25 : 1));

        double bottom = Math.min(
                0, finite(estimates.stream().mapToDouble(Estimate::low)).getMin());
        boolean logarithmic = bottom == 0
                && !quantity.unit().equals("%")
                && spans(means, besideLog ? LOG_RATIO : VERY_WIDE_RATIO);
        return around(
                quantity.words(),
                quantity.unit(),
                logarithmic,
                logarithmic ? means.getMin() : bottom,
                top > 0 ? top : 1);
    }

    static Axis.Numbers of(String label, String unit, DoubleSummaryStatistics values, double most) {
        boolean logarithmic = spans(values, WIDE_RATIO);
        return around(
                label,
                unit,
                logarithmic,
                logarithmic ? values.getMin() : Math.min(0, values.getMin()),
                most > 0 ? most : 1);
    }

    private static boolean spans(DoubleSummaryStatistics values, double ratio) {
        return values.getCount() > 0
                && values.getMin() > 0
                && values.getMax() >= ratio * values.getMin();
    }

    static DoubleSummaryStatistics finite(DoubleStream values) {
        return values.filter(Double::isFinite).summaryStatistics();
    }

    private static Axis.Numbers around(
            String label, String unit, boolean logarithmic, double least, double most) {
        String named = unit.equals("/s") ? "per second" : unit;
        if (logarithmic) {
            double room = StrictMath.pow(most / least, MARGIN);
            return new Axis.Numbers(
                    label,
                    (named.isEmpty() ? "" : named + ", ") + "log scale",
                    Scale.LOG,
                    least / room,
                    most * room);
        }
        double room = MARGIN * (most - least);
        return new Axis.Numbers(label, named, Scale.LINEAR, least - room / 2, most + room);
    }

    /** The place of a mean. One without a number is at the worse edge, so that it cannot look good. */
    static double place(Estimate one, Axis.Numbers axis) {
        return place(
                !one.result().isAbsent()
                        ? one.mean()
                        : one.quantity().moreIsBetter() ? 0 : Double.POSITIVE_INFINITY,
                axis);
    }

    /** The place of a value; just inside the far edge if it is infinite. */
    static double place(double value, Axis.Numbers axis) {
        if (Double.isInfinite(value)) {
            return axis.scale() == Scale.LOG
                    ? axis.to() / StrictMath.pow(axis.to() / axis.from(), MARGIN / 2)
                    : axis.to() - (axis.to() - axis.from()) * MARGIN / 2;
        }
        return Math.max(axis.from(), Math.min(axis.to(), value));
    }
}
