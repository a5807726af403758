package dev.anachron.picture.view.sweep;

import dev.anachron.base.Counts;
import dev.anachron.comparison.Amount;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.Quantity;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Makes the axes of a sweep's charts, for a varied setting (a factor) or for results: range, label,
 * and linear or log scale. It also places values.
 */
final class SweepAxes {
    private static final double MARGIN = 0.06;
    private static final int TICKS_AT_MOST = 12;
    /** From this ratio on, the smaller results would lie flat on a linear axis. */
    private static final double WIDE_RATIO = 75;

    /**
     * A factor needs at least this ratio of its greatest to its least value for a logarithmic axis.
     */
    private static final double LOG_RATIO = 8;

    /** Steps count as equal within this ratio, since the values of a range are rounded. */
    private static final double EVEN_RATIO = 1.25;

    private SweepAxes() {}

    /** Whether the values are spread more evenly on a logarithmic axis. */
    private static boolean suitsLogarithm(Factor factor) {
        double[] values = sorted(factor);
        return values[0] > 0
                && values[values.length - 1] >= LOG_RATIO * values[0]
                && values.length > 2
                && gaps(values, Scale.LOG).getMax() < gaps(values, Scale.LINEAR).getMax();
    }

    /**
     * The scale of a factor's axis. A factor that suits a logarithm gets one if the results are
     * shares or its values are spaced as by {@code scale: log}; otherwise the axis follows the
     * results.
     */
    static Scale scale(Factor factor, Quantity quantity, Axis.Numbers results) {
        if (!suitsLogarithm(factor)) {
            return results.scale();
        }
        return quantity.unit().equals("%") || growsByRatio(factor) ? Scale.LOG : results.scale();
    }

    private static boolean growsByRatio(Factor factor) {
        DoubleSummaryStatistics steps = gaps(sorted(factor), Scale.LOG);
        return steps.getMax() < EVEN_RATIO * steps.getMin();
    }

    /** The axis of a factor, with a tick at each of its values if there is room. */
    static Axis of(Factor factor, Scale scale) {
        double[] values = sorted(factor);
        Axis.Numbers axis = axisAround(
                factor.words(),
                factor.unit(),
                scale == Scale.LOG,
                values[0],
                values[values.length - 1]);
        return gaps(values, scale).getMin() < 1.0 / TICKS_AT_MOST
                ? axis
                : new Axis.Ticked(axis, DoubleStream.of(values).boxed().toList());
    }

    private static double[] sorted(Factor factor) {
        return factor.numbers().values().stream()
                .mapToDouble(number -> number)
                .sorted()
                .toArray();
    }

    /** The distances between neighbours, as shares of the whole range. */
    private static DoubleSummaryStatistics gaps(double[] sorted, Scale scale) {
        double range = scale.position(sorted[sorted.length - 1]) - scale.position(sorted[0]);
        return IntStream.range(1, sorted.length)
                .mapToDouble(
                        i -> (scale.position(sorted[i]) - scale.position(sorted[i - 1])) / range)
                .summaryStatistics();
    }

    /** @param compared the estimates of all charts that share the scale */
    static Axis.Numbers of(Quantity quantity, List<Estimate> drawn, List<Estimate> compared) {
        return of(quantity, drawn, compared, WIDE_RATIO);
    }

    /**
     * The axis of results against a factor. It is logarithmic only if the factor suits that too, so
     * that proportional results form a straight line.
     */
    static Axis.Numbers against(Factor factor, Quantity quantity, List<Estimate> estimates) {
        double logRatio = growsByRatio(factor) ? LOG_RATIO / 2 : WIDE_RATIO;
        return of(
                quantity,
                estimates,
                estimates,
                suitsLogarithm(factor) ? logRatio : Double.POSITIVE_INFINITY);
    }

    /**
     * @param logRatio the ratio of the greatest and the least value from which the axis is
     *     logarithmic
     */
    private static Axis.Numbers of(
            Quantity quantity, List<Estimate> drawn, List<Estimate> all, double logRatio) {
        String label = quantity.label() + basisSuffix(quantity, drawn);
        boolean share = quantity.unit().equals("%");
        DoubleSummaryStatistics values =
                finiteStats(all, amount -> DoubleStream.of(amount.value()));
        DoubleSummaryStatistics range = finiteStats(
                all, amount -> DoubleStream.of(amount.low(), amount.value(), amount.high()));
        if (share && quantity.moreIsBetter() && values.getCount() > 0 && values.getMin() > 80) {
            return axisAround(label, "%", false, Math.min(99.9, range.getMin()), 100);
        }
        // Results without a number are marked at the upper edge.
        double top = Math.min(
                share ? 100 : Double.POSITIVE_INFINITY,
                range.getMax() * (values.getCount() < all.size() ? 1.25 : 1));
        double bottom = Math.min(0, range.getMin());
        if (share
                || bottom < 0
                || values.getMin() <= 0
                || values.getMax() < logRatio * values.getMin()) {
            return axisAround(label, quantity.unit(), false, bottom, top > 0 ? top : 1);
        }
        Axis.Numbers axis = axisAround(label, quantity.unit(), true, values.getMin(), top);
        // Nobody can read a value above the last tick of a logarithmic axis.
        return new Axis.Numbers(
                label, axis.unit(), Scale.LOG, axis.from(), Durations.tickAbove(top));
    }

    /**
     * Names a mean or a sum of runs. One chart may have both the pooled requests of some clients
     * and the means of others.
     */
    private static String basisSuffix(Quantity quantity, List<Estimate> all) {
        List<Estimate> known = all.stream()
                .filter(estimate ->
                        estimate.amount().exists() && estimate.tally().ended() > 1)
                .toList();
        String runs = " of " + Counts.grouped(all.getFirst().tally().runs(), "run");
        if (known.stream().anyMatch(Estimate::isMean)) {
            return (known.stream().allMatch(Estimate::isMean) ? ", mean" : ", partly means") + runs;
        }
        return quantity.subject().countsErrors() && !known.isEmpty() ? ", sum" + runs : "";
    }

    private static DoubleSummaryStatistics finiteStats(
            List<Estimate> all, Function<Amount, DoubleStream> numbers) {
        return all.stream()
                .map(Estimate::amount)
                .flatMapToDouble(numbers)
                .filter(Double::isFinite)
                .summaryStatistics();
    }

    private static Axis.Numbers axisAround(
            String label, String unit, boolean logarithmic, double least, double most) {
        String shownUnit = unit.equals("/s") ? "per second" : unit;
        if (logarithmic) {
            double margin = StrictMath.pow(most / least, MARGIN);
            return new Axis.Numbers(
                    label,
                    (shownUnit.isEmpty() ? "" : shownUnit + ", ") + "log scale",
                    Scale.LOG,
                    least / margin,
                    most * margin);
        }
        double margin = MARGIN * (most - least);
        return new Axis.Numbers(label, shownUnit, Scale.LINEAR, least - margin / 2, most + margin);
    }

    /**
     * The place of an amount. One without a number is at the worse edge, so that it cannot look
     * good.
     */
    static double place(Estimate estimate, Axis.Numbers axis) {
        double worst = estimate.quantity().moreIsBetter() ? 0 : Double.POSITIVE_INFINITY;
        return place(estimate.amount().exists() ? estimate.amount().value() : worst, axis);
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
