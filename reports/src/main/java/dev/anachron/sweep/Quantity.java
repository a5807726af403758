package dev.anachron.sweep;

import dev.anachron.base.Digits;
import dev.anachron.check.Measure;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.report.Limits;
import dev.anachron.report.LoadNotices;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number that a sweep reports for each cell.
 *
 * @param name as a scenario has it
 * @param measure null for the chance that the promise of this name breaks
 * @param label the author's words for it; empty for none
 */
public record Quantity(String name, @Nullable Measure measure, String label) {
    private static final Pattern MAXIMA = Pattern.compile(
            ".*\\.max|unavailable-for|longest-queue|stale-versions|delta|most-siblings|woken-at-once");

    /** A percentile "of reads" counts those without an answer, whichever measure was named. */
    public static Quantity of(String name) {
        String counted = OperationLatency.named(name)
                .filter(one ->
                        one.percentile() != null && one.among() == OperationLatency.Among.ANSWERED)
                .map(one -> new OperationLatency(
                                        one.reads(), OperationLatency.Among.SENT, one.percentile())
                                .name()
                        + name.substring(one.name().length()))
                .orElse(name);
        return new Quantity(name, Limits.measure(counted).orElse(null), "");
    }

    Quantity labelled(String words) {
        return new Quantity(name, measure, words);
    }

    public Optional<OperationLatency> latency() {
        return OperationLatency.named(name);
    }

    /** Whether it is the length of a time without service, in which failed requests are no news. */
    boolean isOutage() {
        return countsFailures() && unit().equals("ms");
    }

    boolean hasDeadline() {
        return LoadNotices.OF_AVAILABILITY.contains(name);
    }

    boolean countsFailures() {
        return measure != null && measure.countsFailures();
    }

    public boolean moreIsBetter() {
        return measure != null && measure.moreIsBetter();
    }

    public boolean isChance() {
        return measure == null;
    }

    /** A noun phrase without its article. */
    public String words() {
        String whole = SelectedMeasure.wholeOf(name);
        return (MAXIMA.matcher(whole).matches() ? "mean of each run's " : "")
                + (label.isEmpty() ? usualWords(whole) : label)
                + SelectedMeasure.suffix(name);
    }

    private String usualWords(String whole) {
        MeasureWords words = MeasureWords.of(whole);
        return isChance()
                ? "chance of breaking " + whole
                : (words.isCount() ? "number of " : "") + words.noun();
    }

    public String unit() {
        return measure == null || measure.most() == 1 ? "%" : measure.unit();
    }

    /** Gives the run's value in {@link #unit}; NaN if the run does not tell. */
    double in(RunLine.Ran run, Tally cell) {
        if (measure == null) {
            return run.violated().contains(name)
                    ? 100
                    : run.undecided().contains(name) || !cell.tested(name) ? Double.NaN : 0;
        }
        return run.measures().getOrDefault(measure.name(), Double.NaN)
                * (measure.most() == 1 ? 100 : 1);
    }

    public String text(double value) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value)
                    ? "not measured"
                    : latency().isPresent() ? "no answer" : "never";
        }
        return number(value) + (unit().isEmpty() || unit().startsWith("/") ? "" : " ") + unit();
    }

    String number(double value) {
        return value >= 1000
                ? Digits.grouped(Math.round(value))
                : unit().equals("%")
                        ? Digits.percent(value, value < 1 || value > 99 ? 2 : 1)
                        : Digits.brief(value);
    }
}
