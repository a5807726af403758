package dev.anachron.load.measured;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognises the labels of rows that a spreadsheet computes from other rows. */
final class SummaryLabels {
    /**
     * Subtotals have the name of their group before the word, and pivot tables that of the column
     * after it.
     */
    private static final Pattern SUMMARY = Pattern.compile(
            "(?:.* )?(?:(?:sub-?)?totals?|sum|summary|overall|average|avg|mean|median|minimum|maximum"
                    + "|count|variance|std|std? ?dev[ps]?|deviation|percentile"
                    + "|(?:gesamt|zwischen|teil)?(?:summe|ergebnis)|(?:ins)?gesamt|mittelwert|durchschnitt|anzahl|standardabweichung"
                    + "|somme|sous-total|moyenne|médiane|suma|soma|somma|promedio|média|mediana|totale|totaal|gemiddelde"
                    + "|итого?|всего|сумма|среднее|合计|总计|合計|平均|平均值)(?: (?:of|von|de|result|latency|rtt|time|général|general)(?: .*)?)?");

    private static final Pattern ALSO_A_NAME =
            Pattern.compile("(?:min|max|p\\d+)(?: (?:of .*|latency|rtt|time))?");

    private SummaryLabels() {}

    /**
     * A label such as {@code Max} may be the name of a host, so it counts only below all
     * measurements.
     */
    static boolean matches(String label, boolean belowMeasurements) {
        if (label.chars().allMatch(character -> Character.isDigit(character) || character == '.')) {
            return false;
        }
        String plain =
                label.toLowerCase(Locale.ROOT).replaceAll("[(\\[].*|[.:*=]", "").strip();
        return SUMMARY.matcher(plain).matches()
                || (belowMeasurements && ALSO_A_NAME.matcher(plain).matches());
    }
}
