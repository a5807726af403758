package dev.anachron.check;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.words.MeasureSentences;

import java.util.List;
import java.util.function.DoublePredicate;

/**
 * A promise about a number, which can be broken like any other: {@code elections < 5}.
 *
 * @param measure the number
 * @param text the promise, as scenarios write comparisons
 * @param kept whether a number satisfies it
 */
public record Limit(Measure measure, String text, DoublePredicate kept) {
    /** Judges a run. A run without anything to measure does not break the promise. */
    public Verdict judge(Dossier run) {
        double number = measure.measure(run);
        return Double.isNaN(number)
                ? Verdict.untested("There is nothing to measure.")
                : judge(number, run);
    }

    /**
     * Whether a number is within the limit only so far, since the run ended before the measured
     * time did.
     */
    public boolean isUndecided(double number, Dossier run) {
        return !Double.isNaN(number)
                && kept.test(number)
                && !measure.marking(number, run).meets(kept);
    }

    /** Judges a number that is already known. */
    public Verdict judge(double number, Dossier run) {
        if (measure.marking(number, run).meets(kept)) {
            return Verdict.valid("It is within the limit.");
        }
        List<Evidence> evidence = example(run);
        String clause = MeasureSentences.clause(measure, number, run);
        String reason = Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
        return Verdict.invalid(
                        reason,
                        evidence.isEmpty()
                                ? List.of(new Evidence(-1, run.trace().events().endNanos(), reason))
                                : evidence)
                .with(new Violation.Exceeded(measure));
    }

    private List<Evidence> example(Dossier run) {
        if (measure instanceof CountedErrors errors) {
            return errors.example(run);
        }
        Measure forAllClients =
                measure instanceof SelectedMeasure selected ? selected.whole() : measure;
        return forAllClients instanceof StalenessTime staleness
                ? staleness.example(run, measure.clients())
                : Waits.evidence(measure, run);
    }
}
