package dev.anachron.load.experiment;

import dev.anachron.base.Digits;
import dev.anachron.load.yaml.Malformed;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * A range of a sweep, such as {@code 10ms..100ms}. It lists the values to run, both ends included:
 * a number of points, or in fixed steps.
 */
public record ValueRange(Amount from, Amount to) {
    public static final int MOST = 1000;
    private static final int USUAL_POINTS = 5;
    /** Up to this many whole numbers are all taken. */
    private static final int EVERY_WHOLE = 12;

    private static final int DIGITS = 3;

    /** Reads {@code 10ms..100ms}. */
    public static ValueRange read(String text) throws Malformed {
        String[] ends = text.split("\\.\\.", -1);
        if (ends.length != 2) {
            throw new Malformed(
                    text,
                    "is neither a list nor a range; expected for example [10ms, 20ms, 50ms] or 10ms..50ms");
        }
        return of(Amount.read(ends[0]), Amount.read(ends[1]));
    }

    static ValueRange of(Amount from, Amount to) throws Malformed {
        if (!from.unit().equals(to.unit())) {
            throw new Malformed("the ends " + from.text() + " and " + to.text()
                    + " differ in kind; expected a like unit on both");
        }
        if (from.number().compareTo(to.number()) >= 0) {
            throw new Malformed("the range from " + from.text() + " to " + to.text()
                    + " is empty; expected the smaller value first");
        }
        return new ValueRange(from, to);
    }

    private boolean isWhole() {
        return List.of("", "B", "B/s").contains(from.unit())
                && from.number().scale() == 0
                && to.number().scale() == 0;
    }

    private BigDecimal width() {
        return to.number().subtract(from.number());
    }

    public int usualPoints() {
        return isWhole() && width().doubleValue() < EVERY_WHOLE
                ? width().intValue() + 1
                : USUAL_POINTS;
    }

    public List<String> points(int count, boolean logarithmic) throws Malformed {
        double first = from.number().doubleValue();
        double last = to.number().doubleValue();
        if (logarithmic && first <= 0) {
            throw new Malformed("a logarithmic range cannot begin at " + from.text()
                    + "; expected more than zero");
        }
        DoubleUnaryOperator at = index -> logarithmic
                ? first * StrictMath.pow(last / first, index / (count - 1))
                : first + (last - first) * index / (count - 1);
        Set<String> values = new LinkedHashSet<>(List.of(from.text()));
        for (int i = 1; i < count - 1; i++) {
            // Rounded to a small part of the step, so that the values are easy to read and still
            // differ.
            double step = Math.max(1e-9, at.applyAsDouble(i + 1) - at.applyAsDouble(i));
            int decimals = DIGITS - 1 - (int) Math.floor(StrictMath.log10(step));
            int scale = Math.clamp(decimals, 0, isWhole() ? 0 : 6);
            values.add(text(
                    BigDecimal.valueOf(at.applyAsDouble(i)).setScale(scale, RoundingMode.HALF_UP)));
        }
        values.add(to.text());
        return List.copyOf(values);
    }

    List<String> steps(Amount step) throws Malformed {
        if (!step.unit().equals(from.unit())
                || step.number().signum() <= 0
                || step.number().compareTo(width()) > 0) {
            throw new Malformed("the step " + step.text()
                    + " does not fit the range; expected more than zero and at most "
                    + text(width()));
        }
        BigDecimal steps = width().divideToIntegralValue(step.number());
        if (steps.doubleValue() >= MOST) {
            throw new Malformed("the step " + step.text()
                    + " gives too many values; expected at most " + Digits.grouped(MOST));
        }
        return IntStream.rangeClosed(0, steps.intValue())
                .mapToObj(
                        i -> text(from.number().add(step.number().multiply(BigDecimal.valueOf(i)))))
                .toList();
    }

    /** A number with the unit of the range. */
    private String text(BigDecimal number) {
        return new Amount(number, from.unit()).text();
    }
}
