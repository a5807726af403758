package dev.anachron.check;

/**
 * The words of one measure.
 *
 * @param noun its name without an article; plural for a count
 * @param singular the noun after a 1; empty if the measure is no count
 * @param template a clause in which {@code #} stands for the value. {@code (s)} and {@code (were)}
 *     become singular or plural.
 * @param atZero the clause for a zero that the template does not fit; mostly empty
 */
public record MeasureWording(String noun, String singular, String template, String atZero) {
    /** The words for a count, with a noun such as {@code stale read(s)}. */
    public static MeasureWording count(String noun, String template) {
        return new MeasureWording(noun.replace("(s)", "s"), noun.replace("(s)", ""), template, "");
    }

    public static MeasureWording amount(String noun, String template) {
        return new MeasureWording(noun, "", template, "");
    }

    public static MeasureWording amount(String noun) {
        return amount(noun, "the " + noun + " was #");
    }

    public MeasureWording atZero(String clause) {
        return new MeasureWording(noun, singular, template, clause);
    }

    public boolean isCount() {
        return !singular.isEmpty();
    }

    /** The noun after a number: {@code stale read} after a 1. */
    public String after(double value) {
        return value == 1 && isCount() ? singular : noun;
    }

    /** @param amount the value in words */
    String clause(double value, String amount) {
        if (value == 0 && !atZero.isEmpty()) {
            return atZero;
        }
        boolean isSingular = value == 0 || value == 1;
        return template.replace("#", value == 0 && isCount() ? "no" : amount)
                .replace("(s)", isSingular ? "" : "s")
                .replace("(were)", isSingular ? "was" : "were");
    }
}
