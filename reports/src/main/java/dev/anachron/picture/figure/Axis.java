package dev.anachron.picture.figure;

import dev.anachron.base.Digits;

import java.util.List;

/**
 * An axis of a chart, with numbers or with named lanes. It maps a value to its position between the
 * two ends.
 */
public sealed interface Axis {
    /** This axis without its fixed ticks, if it has any. */
    default Axis withUsualTicks() {
        return this instanceof Ticked ticked ? ticked.numbers() : this;
    }

    /** The label of the axis; empty if it is obvious. */
    String label();

    /** The position of a value: 0 at the left or bottom end, 1 at the right or top end. */
    double fraction(double value);

    /** Whether the axis is true time since the start of the run, in seconds. */
    default boolean isTime() {
        return false;
    }

    /** One line for listings. */
    String text();

    private static void requireRange(double from, double to) {
        if (!(FiniteNumbers.require(from, "an axis") < FiniteNumbers.require(to, "an axis"))) {
            throw new IllegalArgumentException("an axis from " + from + " to " + to);
        }
    }

    /**
     * Numbers.
     *
     * @param unit of the numbers, empty for none
     * @param from the left or bottom end
     * @param to the right or top end, more than {@code from}
     */
    record Numbers(String label, String unit, Scale scale, double from, double to) implements Axis {
        public Numbers {
            requireRange(from, to);
            if (!Double.isFinite(scale.position(from)) || !Double.isFinite(scale.position(to))) {
                throw new IllegalArgumentException(
                        "a " + scale.text() + " axis cannot reach from " + from + " to " + to);
            }
        }

        /** A linear axis that begins at 0. */
        public static Numbers fromZero(String label, String unit, double to) {
            return new Numbers(label, unit, Scale.LINEAR, 0, to);
        }

        /** An axis of true time. */
        public static Numbers seconds(double from, double to) {
            return new Numbers(TIME, "s", Scale.LINEAR, from, to);
        }

        /** The label by which {@link #isTime} recognises time. */
        public static final String TIME = "time";

        @Override
        public boolean isTime() {
            return label.equals(TIME) && scale == Scale.LINEAR;
        }

        @Override
        public double fraction(double value) {
            double start = scale.position(from);
            return (scale.position(value) - start) / (scale.position(to) - start);
        }

        @Override
        public String text() {
            String measured = unit.isEmpty() ? label : label + " [" + unit + "]";
            return measured + " " + scale.text() + " " + Digits.plain(from, 6) + " .. "
                    + Digits.plain(to, 6);
        }
    }

    /** Numbers with ticks at given values. */
    record Ticked(Numbers numbers, List<Double> ticks) implements Axis {
        @Override
        public String label() {
            return numbers.label();
        }

        @Override
        public double fraction(double value) {
            return numbers.fraction(value);
        }

        @Override
        public String text() {
            return numbers.text();
        }
    }

    /** An axis without labels, for positions that are not measured. */
    record Bare(double from, double to) implements Axis {
        public Bare {
            requireRange(from, to);
        }

        @Override
        public String label() {
            return "";
        }

        @Override
        public double fraction(double value) {
            return (value - from) / (to - from);
        }

        @Override
        public String text() {
            return "bare " + Digits.plain(from, 6) + " .. " + Digits.plain(to, 6);
        }
    }

    /**
     * Categories from top to bottom. The middle of lane {@code i} has the value {@code i}.
     *
     * @param names the name of each lane
     */
    record Lanes(String label, List<String> names) implements Axis {
        public Lanes {
            names = List.copyOf(names);
        }

        @Override
        public double fraction(double value) {
            return 1 - (value + 0.5) / Math.max(1, names.size());
        }

        @Override
        public String text() {
            return (label.isEmpty() ? "" : label + " ") + "lanes " + String.join(", ", names);
        }
    }
}
