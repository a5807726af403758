package dev.anachron.check.words;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.lost.LastRead;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.ShownLatency;

import java.util.Optional;

/** Words the value of a measure for reports, as a clause ({@code 3 reads were stale}) or as a number with its unit. Lower bounds are marked. */
public final class MeasureSentences {
    private MeasureSentences() {}

    /** The clause for a value in the measure's own unit. It never begins with a name. */
    public static String clause(String name, double value, String unit, Dossier run) {
        Optional<ShownLatency> latency = ShownLatency.of(name, run);
        if (latency.isPresent()) {
            return withAmount(name, value, latency.get().value().text());
        }
        Optional<Measure> measure = Measures.named(name);
        Measurement found =
                measure.map(known -> known.marking(value, run)).orElse(Measurement.exactly(value));
        String amount = amount(name, found, unit);
        return (MeasureWords.isOfSums(name) && LastRead.sumsAreKnown(run)
                        ? fillTemplate(name, value, amount)
                        : withAmount(name, value, amount))
                + measure.filter(known -> !MeasureWords.of(name).isCount()
                                || (value == 0 && found.failures().areAll()))
                        .flatMap(named -> named.failuresLeftOut(found))
                        .map(text -> " (" + text + ")")
                        .orElse("")
                + (name.equals("unavailable-for")
                        ? Outages.longest(run).map(Outage::suffix).orElse("")
                        : "");
    }

    /** A clause on a measure whose value is already in words, for a run that is not kept. */
    public static String withAmount(String measure, double value, String amount) {
        return fillTemplate(
                measure, value, (MeasureWords.isOfSums(measure) ? "at least " : "") + amount);
    }

    private static String fillTemplate(String measure, double value, String amount) {
        if (measure.equals(MeasureWords.MONEY)) {
            return value == 0
                    ? "no money was lost"
                    : "the total " + (value > 0 ? "fell" : "rose") + " by "
                            + Math.abs((long) value);
        } else if (value == 0 && !zeroClause(measure).isEmpty()) {
            return zeroClause(measure);
        }
        MeasureWords words = MeasureWords.of(
                value == 0 && MeasureWords.isOfStaleness(measure) ? "stale-reads" : measure);
        boolean singular = value == 0 || value == 1;
        return words.clause()
                        .replace("#", value == 0 && words.isCount() ? "no" : amount)
                        .replace("(s)", singular ? "" : "s")
                        .replace("(were)", singular ? "was" : "were")
                + SelectedMeasure.suffix(measure);
    }

    /** The clause for a zero that "no" does not fit into; empty for other measures. */
    private static String zeroClause(String measure) {
        return switch (measure) {
            case "unavailable-for" -> "there was no outage";
            case "leader-changes" -> "the leader did not change";
            case "lost-additions" -> "the last read lacked no acknowledged addition";
            case "surplus-additions" -> "the last read had no addition too many";
            default -> "";
        };
    }

    /** The value with few digits, its unit and its mark. */
    public static String amount(String measure, Measurement result, String unit) {
        boolean share = measure.equals("availability") || measure.startsWith("ok-fraction");
        return result.marked(
                share ? number(100 * result.value(), "%") : number(result.value(), unit));
    }

    public static String number(double value, String unit) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "not measured" : "longer than the run";
        }
        return switch (unit) {
            case "ms" -> SimTime.length(SimTime.ofMillis(value));
            case "/s" ->
                (value < 100 ? Digits.brief(value) : Digits.grouped(Math.round(value))) + "/s";
            case "%" -> Digits.percent(value, 1) + " %";
            default -> (Digits.text(value, value < 1 ? 3 : 1) + " " + unit).strip();
        };
    }
}
