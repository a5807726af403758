package dev.anachron.load.experiment;

import dev.anachron.base.Digits;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a setting as a number: a time in ms, a rate per second, a size in bytes, a
 * percentage or a plain number.
 */
public record Amount(BigDecimal number, String unit) {
    private static final Pattern FORM =
            Pattern.compile("(-?\\d{1,18}(?:\\.\\d{1,18})?)\\s*([a-zA-Zµ%/]*)");

    public static Amount read(String text) throws Malformed {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new Malformed(text, "is not a number; expected for example 3, 10ms, 100/s or 5%");
        }
        String unit = form.group(2);
        if (unit.startsWith("/")) {
            return new Amount(BigDecimal.valueOf(Quantities.rate(text)), "/s");
        } else if (unit.endsWith("B/s")) {
            return new Amount(BigDecimal.valueOf(Quantities.bandwidth(text)), "B/s");
        } else if (unit.endsWith("B")) {
            return new Amount(BigDecimal.valueOf(Quantities.size(text)), "B");
        }
        return Quantities.unitOf(unit).isEmpty()
                ? new Amount(new BigDecimal(form.group(1)), unit)
                : new Amount(Digits.millis(Quantities.signedDuration(text)), "ms");
    }

    /** As a scenario writes it. */
    String text() {
        return number.stripTrailingZeros().toPlainString() + unit;
    }
}
