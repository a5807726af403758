package dev.anachron.report.text;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.history.History;
import dev.anachron.history.Outcome;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats numbers and lists for the page, independently of the default locale. */
public final class Texts {
    /** The text for a missing number. */
    public static final String NOTHING = "–";

    private static final Pattern SENTENCE_END = Pattern.compile("[.!?][)\"’]?(?=\\s|$)");

    /** A first sentence with fewer characters is a heading. */
    private static final int HEADING = 25;

    private Texts() {}

    /**
     * The first sentences of a text, at least one and usually no more than this many characters. A
     * heading such as "The remedy." does not count as one.
     */
    public static String opening(String text, int longest) {
        Matcher end = SENTENCE_END.matcher(text);
        int kept = 0;
        while (end.find() && (kept < HEADING || end.end() <= longest)) {
            kept = end.end();
        }
        return kept == 0 ? text.strip() : text.substring(0, kept).strip();
    }

    /** A whole number without decimals, a fraction of one with four, others with two. */
    public static String number(double number) {
        if (Double.isNaN(number)) {
            return NOTHING;
        }
        int decimals = Math.abs(number) < 1 ? 4 : 2;
        String shortest = Digits.text(number, decimals);
        String padded = Digits.fixed(number, decimals);
        return padded.startsWith(shortest) && shortest.indexOf('.') > 0 ? padded : shortest;
    }

    /** A percentage, with these words before a bound. It is 100 % or 0 % only if it is exact. */
    public static String percent(double share, String above, String below) {
        if (Double.isNaN(share)) {
            return NOTHING;
        }
        double percent = share * 100;
        if (share < 1 && percent > 99.9) {
            return above + "99.9 %";
        }
        if (share > 0 && percent < 0.1) {
            return below + "0.1 %";
        }
        return Digits.fixed(percent, share == 1 ? 0 : 1) + " %";
    }

    /** A number with its unit, for tables of measures. */
    public static String quantity(double value, String unit) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? NOTHING : "never";
        }
        if (unit.equals("ms")) {
            return SimTime.length(SimTime.ofMillis(value));
        }
        return unit.isEmpty() ? number(value) : number(value) + " " + unit;
    }

    /** {@code 9 operations: 7 ok, 1 failed, 1 of unknown outcome}. */
    public static String outcomes(History history, String noun) {
        return Counts.of(history.operations().size(), noun) + ": " + history.count(Outcome.OK)
                + " ok, " + history.count(Outcome.FAIL) + " failed, " + history.count(Outcome.INFO)
                + " of unknown outcome";
    }

    /** {@code ‘a’, ‘b’ and ‘c’}. */
    public static String names(List<String> names) {
        return Enumerations.all(names.stream().map(n -> "‘" + n + "’").toList());
    }

    /** Joins the parts that are not empty. */
    public static String joined(String separator, String... parts) {
        return Stream.of(parts)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(separator));
    }

    /** A name from code as words: {@code messagesDropped} is {@code messages dropped}. */
    public static String words(String camelCase) {
        return camelCase
                .codePoints()
                .mapToObj(c -> Character.isUpperCase(c)
                        ? " " + Character.toString(Character.toLowerCase(c))
                        : Character.toString(c))
                .collect(Collectors.joining());
    }

    /**
     * The text with a full stop at its end. The first letter stays, since it may belong to a name.
     */
    public static String closed(String text) {
        int last = text.length() - (text.endsWith(".)") ? 2 : 1);
        boolean open = last >= 0 && ".!?".indexOf(text.charAt(last)) < 0;
        return open ? text + "." : text;
    }

    /** The text with a capital letter and a full stop. */
    public static String sentence(String text) {
        return text.isEmpty() ? text : capital(closed(text));
    }

    public static String capital(String text) {
        return text.isEmpty()
                ? text
                : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    /**
     * Gives the difference in percent of the published number; empty if they cannot be compared.
     */
    public static String difference(double measured, double published) {
        double share = measured / published - 1;
        return Double.isFinite(share) ? String.format(Locale.ROOT, "%+.1f %%", share * 100) : "";
    }
}
