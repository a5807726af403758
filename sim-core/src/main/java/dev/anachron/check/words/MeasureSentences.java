package dev.anachron.check.words;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.lost.LastRead;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.measure.UnavailableFor;

import java.util.Optional;

/**
 * Words the value of a measure for reports, as a clause ({@code 3 reads were stale}) or as a number
 * with its unit. Lower bounds are marked.
 */
public final class MeasureSentences {
    private MeasureSentences() {}

    /** The clause for a value in the measure's own unit. It never begins with a name. */
    public static String clause(Measure measure, double value, Dossier run) {
        Optional<ShownLatency> latency = ShownLatency.of(measure, run);
        if (latency.isPresent()) {
            return measure.clause(value, latency.get().value().text());
        }
        Measurement found = measure.marking(value, run);
        String amount = amount(measure, found);
        String clause = isOfSums(measure) && LastRead.sumsAreKnown(run)
                ? measure.clause(value, amount)
                : withAmount(measure, value, amount);
        if (!measure.words().isCount() || (value == 0 && found.failures().areAll())) {
            clause += measure.failuresLeftOut(found)
                    .map(text -> " (" + text + ")")
                    .orElse("");
        }
        return measure instanceof UnavailableFor
                ? clause + Outages.longest(run).map(Outage::suffix).orElse("")
                : clause;
    }

    /** A clause on a measure whose value is already in words, for a run that is not kept. */
    public static String withAmount(Measure measure, double value, String amount) {
        return measure.clause(value, (isOfSums(measure) ? "at least " : "") + amount);
    }

    private static boolean isOfSums(Measure measure) {
        return measure instanceof ErrorCount errors && errors.isOfSums();
    }

    /** The value with few digits, its unit and its mark. A share of 1 is shown as 100 %. */
    public static String amount(Measure measure, Measurement result) {
        return result.marked(
                measure.most() == 1
                        ? number(100 * result.value(), "%")
                        : number(result.value(), measure.unit()));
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
