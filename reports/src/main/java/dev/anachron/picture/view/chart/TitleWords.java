package dev.anachron.picture.view.chart;

import dev.anachron.base.Digits;
import dev.anachron.history.Outcome;
import dev.anachron.picture.figure.Figure;

/** Shares and lists in the titles of charts. */
public final class TitleWords {
    private TitleWords() {}

    /** {@code 3.6%}, {@code 38%}. */
    public static String percent(double percent) {
        return Digits.percent(percent, percent < 10 ? 1 : 0) + "%";
    }

    /** Both parts, with the separator only if neither is empty. */
    public static String joined(String first, String separator, String second) {
        return first + (first.isEmpty() || second.isEmpty() ? "" : separator) + second;
    }

    /** An outcome in a legend. Files keep Jepsen's names. */
    public static String outcome(Outcome outcome) {
        return switch (outcome) {
            case OK -> "ok";
            case FAIL -> "failed";
            case INFO -> "timed out or given up";
        };
    }

    static Figure.Heading heading(String subject, String finding, String details, String notice) {
        String subtitle = details.isEmpty() ? subject : subject + ". " + details;
        return new Figure.Heading(finding, subtitle, finding + ". " + subtitle, notice);
    }
}
