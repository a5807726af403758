package dev.anachron.picture.view.chart;

import dev.anachron.base.Digits;
import dev.anachron.history.Outcome;
import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Judged;

import java.util.List;

/** Counts, shares and lists in the titles of charts. */
public final class TitleWords {
    private TitleWords() {}

    /** {@code 1 read}, {@code 4,000 reads}. */
    public static String count(long count, String noun) {
        return Digits.grouped(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** {@code 3.6%}, {@code 38%}. */
    public static String percent(double percent) {
        return Digits.percent(percent, percent < 10 ? 1 : 0) + "%";
    }

    /** {@code a, b and c}. */
    public static String list(List<String> parts) {
        int last = parts.size() - 1;
        return last < 1
                ? String.join("", parts)
                : String.join(", ", parts.subList(0, last)) + " and " + parts.get(last);
    }

    /** An outcome in a legend. Files keep Jepsen's names. */
    public static String outcome(Outcome outcome) {
        return switch (outcome) {
            case OK -> "ok";
            case FAIL -> "failed";
            case INFO -> "timed out or given up";
        };
    }

    /** The texts around a chart of one variant, whose title is its finding. */
    public static Figure.Heading heading(
            Chart chart, Judged judged, String finding, String details, String notice) {
        String subject = chart.title() + " · " + judged.variant().name();
        return heading(subject, finding, details, notice);
    }

    static Figure.Heading heading(String subject, String finding, String details, String notice) {
        String subtitle = details.isEmpty() ? subject : subject + ". " + details;
        return new Figure.Heading(finding, subtitle, finding + ". " + subtitle, notice);
    }
}
