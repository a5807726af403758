package dev.anachron.load.knob;

import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the values of a slider on a page: round ones in a range such as {@code 250ms..8s}, and
 * few enough that a reader can try each of them.
 */
record KnobScale(Quantity low, Quantity high) {
    private static final int STEPS_AT_MOST = 32;
    /** Ranges whose ends differ by at least this factor have steps with equal ratios. */
    private static final BigDecimal WIDE = BigDecimal.valueOf(100);

    private static final List<BigDecimal> ROUND_STEPS = decimals("1", "2", "2.5", "5", "10");
    private static final List<BigDecimal> RATIOS = decimals("1", "1.5", "2", "3", "5", "7");
    private static final Pattern QUANTITY =
            Pattern.compile("(-?\\d{1,18}(?:\\.\\d{1,9})?)\\s*(\\D*)");
    private static final String NANOS = "ns";

    /** A number with its unit. Durations are in nanoseconds. */
    private record Quantity(BigDecimal number, String unit) {
        static Quantity of(String text) throws Malformed {
            Matcher matcher = QUANTITY.matcher(text.strip());
            if (!matcher.matches()) {
                throw new Malformed(
                        text, "cannot be read; expected a number with its unit, for example 4s");
            }
            String unit = matcher.group(2).strip();
            return Quantities.unitOf(unit).isEmpty()
                    ? new Quantity(new BigDecimal(matcher.group(1)), unit)
                    : new Quantity(
                            BigDecimal.valueOf(Quantities.signedDuration(text.strip())), NANOS);
        }

        String text(BigDecimal value) {
            return unit.equals(NANOS)
                    ? Quantities.durationText(value.longValueExact())
                    : value.stripTrailingZeros().toPlainString() + unit;
        }
    }

    /** Reads {@code 250ms..8s}. */
    static KnobScale of(String range) throws Malformed {
        int dots = range.indexOf("..");
        if (dots < 0) {
            throw new Malformed(range, "is not a range; expected for example 500ms..8s");
        }
        Quantity low = Quantity.of(range.substring(0, dots));
        Quantity high = Quantity.of(range.substring(dots + 2));
        if (!low.unit().equals(high.unit())) {
            throw new Malformed(range, "has two kinds of units; expected the same for both ends");
        }
        if (low.number().compareTo(high.number()) >= 0) {
            throw new Malformed(range, "runs backwards; expected the smaller end first");
        }
        return new KnobScale(low, high);
    }

    /** Whether both ends are numbers without a unit. */
    boolean isPlain() {
        return low.unit().isEmpty();
    }

    boolean contains(String text) throws Malformed {
        Quantity value = Quantity.of(text);
        return value.unit().equals(low.unit())
                && value.number().compareTo(low.number()) >= 0
                && value.number().compareTo(high.number()) <= 0;
    }

    /** Lists both ends, the scenario's own value, and round values between them. */
    List<String> values(String current) throws Malformed {
        Quantity value = Quantity.of(current);
        if (!value.unit().equals(low.unit())) {
            throw new Malformed("the scenario has " + Text.quoted(current)
                    + " here, which has another unit than the range");
        }
        if (!contains(current)) {
            throw new Malformed("the scenario has " + Text.quoted(current)
                    + " here, which is outside the range; expected one that holds it");
        }
        TreeSet<BigDecimal> values = new TreeSet<>(innerValues());
        values.add(low.number());
        values.add(high.number());
        values.add(value.number());
        return values.stream().map(low::text).toList();
    }

    /** The value that equals the text in another notation: 4000ms is 4s. */
    static String same(String text, List<String> values) throws Malformed {
        Quantity meant = Quantity.of(text);
        for (String value : values) {
            if (Quantity.of(value).number().compareTo(meant.number()) == 0) {
                return value;
            }
        }
        return text;
    }

    private List<BigDecimal> innerValues() {
        boolean wide = low.number().signum() > 0
                && high.number().compareTo(low.number().multiply(WIDE)) >= 0;
        return wide ? byRatio() : byStep();
    }

    private List<BigDecimal> byRatio() {
        List<BigDecimal> values = new ArrayList<>();
        BigDecimal power = powerBelow(low.number());
        while (power.compareTo(high.number()) <= 0) {
            for (BigDecimal ratio : RATIOS) {
                addInside(values, power.multiply(ratio));
            }
            power = power.movePointRight(1);
        }
        return values;
    }

    private List<BigDecimal> byStep() {
        BigDecimal step = step();
        BigDecimal first = low.number().divide(step, 0, RoundingMode.CEILING).multiply(step);
        List<BigDecimal> values = new ArrayList<>();
        for (BigDecimal value = first;
                value.compareTo(high.number()) <= 0;
                value = value.add(step)) {
            addInside(values, value);
        }
        return values;
    }

    /** Adds a value within the range. Numbers without a unit stay whole. */
    private void addInside(List<BigDecimal> values, BigDecimal value) {
        boolean inside = value.compareTo(low.number()) > 0 && value.compareTo(high.number()) < 0;
        if (inside && (isWhole(value) || !onlyWholeNumbers())) {
            values.add(value);
        }
    }

    private boolean onlyWholeNumbers() {
        return isWhole(low.number()) && isWhole(high.number()) && !low.unit().equals("%");
    }

    private BigDecimal step() {
        BigDecimal least = high.number()
                .subtract(low.number())
                .divide(BigDecimal.valueOf(STEPS_AT_MOST), 12, RoundingMode.CEILING);
        BigDecimal power = powerBelow(least);
        for (BigDecimal round : ROUND_STEPS) {
            BigDecimal step = power.multiply(round);
            if (step.compareTo(least) >= 0 && (!onlyWholeNumbers() || isWhole(step))) {
                return step;
            }
        }
        return BigDecimal.ONE;
    }

    private static boolean isWhole(BigDecimal value) {
        return value.stripTrailingZeros().scale() <= 0;
    }

    /** The greatest power of ten that is not above the number, which is positive. */
    private static BigDecimal powerBelow(BigDecimal number) {
        return BigDecimal.ONE.scaleByPowerOfTen(number.precision() - number.scale() - 1);
    }

    private static List<BigDecimal> decimals(String... numbers) {
        return Stream.of(numbers).map(BigDecimal::new).toList();
    }
}
