package dev.anachron.sweep;

import dev.anachron.base.Counts;

import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A quantity in one cell: its mean over the seeds with a 95 % interval, Student's for measures and Wilson's for chances. */
public final class Estimate {
    private final Quantity quantity;
    private final Tally tally;
    /** By seed; NaN for a run that does not tell. */
    private final double[] values;

    private final Moments finite = new Moments();
    private final Share broken;
    private final long endless;
    private final boolean signed;
    private final String typical;

    /** @param replays the commands of the first runs */
    Estimate(Quantity quantity, Tally tally, double[] values, List<String> replays) {
        this.quantity = quantity;
        this.tally = tally;
        this.values = values;
        DoubleStream.of(values).filter(Double::isFinite).forEach(finite::add);
        this.endless = DoubleStream.of(values).filter(Double::isInfinite).count();
        this.signed = DoubleStream.of(values).anyMatch(one -> one < 0);
        this.broken =
                new Share(DoubleStream.of(values).filter(one -> one > 0).count(), finite.count());
        List<Integer> order = IntStream.range(0, replays.size())
                .filter(i -> !Double.isNaN(values[i]))
                .boxed()
                .sorted(Comparator.comparingDouble(i -> -values[i]))
                .toList();
        this.typical = replays.isEmpty()
                ? ""
                : replays.get(
                        order.isEmpty()
                                ? 0
                                : order.get(
                                        quantity.isChance() || endless > 0
                                                ? 0
                                                : (order.size() - 1) / 2));
    }

    public Quantity quantity() {
        return quantity;
    }

    public Tally tally() {
        return tally;
    }

    public Cell cell() {
        return tally.cell();
    }

    /** Infinite if it is so in any run, since a mean of the others would flatter. */
    public double mean() {
        return endless > 0 ? Double.POSITIVE_INFINITY : finite.mean();
    }

    public boolean hasInterval() {
        return endless == 0 && finite.count() > (quantity.isChance() ? 0 : 1);
    }

    public double low() {
        return !hasInterval()
                ? mean()
                : quantity.isChance()
                        ? 100 * broken.low()
                        : Math.max(signed ? Double.NEGATIVE_INFINITY : 0, mean() - finite.half());
    }

    public double high() {
        return !hasInterval()
                ? mean()
                : quantity.isChance()
                        ? 100 * broken.high()
                        : Math.min(
                                quantity.unit().equals("%") ? 100 : Double.POSITIVE_INFINITY,
                                mean() + finite.half());
    }

    /** The number of runs that have a value. */
    long measured() {
        return finite.count() + endless;
    }

    /** The command of the median run, or of one that broke the promise or got no answer. */
    public String typical() {
        return typical;
    }

    public String text() {
        return quantity.text(mean());
    }

    /** {@code 4.8 to 5.6}, or the reason why there is no interval. */
    public String interval() {
        return hasInterval()
                ? quantity.number(low()) + " to " + quantity.number(high())
                : endless > 0
                        ? "in " + endless + " of " + Counts.of(measured(), "run")
                        : measured() == 1 ? "one run only" : "";
    }

    /**
     * Whether the seeds show that it is less than the other one. Measures are compared seed by seed.
     *
     * @param among the number of pairs from which this one was picked
     */
    boolean isBelow(Estimate other, long among) {
        if (quantity.isChance() || !hasInterval() || !other.hasInterval()) {
            return hasInterval()
                    && (other.hasInterval() || other.endless == other.measured())
                    && high() < other.low();
        }
        Moments difference = new Moments();
        IntStream.range(0, Math.min(values.length, other.values.length))
                .mapToDouble(i -> other.values[i] - values[i])
                .filter(Double::isFinite)
                .forEach(difference::add);
        return difference.mean() > 0 && difference.isClear(among) && !text().equals(other.text());
    }
}
