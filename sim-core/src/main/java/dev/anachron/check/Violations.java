package dev.anachron.check;

import dev.anachron.check.Violation.Plain;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;

/**
 * Finds the violation that the story of a verdict tells. This class asks the measures, so
 * checkers and measures must not call it; they use {@link ProofRoles}.
 */
public final class Violations {
    private Violations() {}

    /**
     * The violation of a verdict, which is neither {@link Plain#CONTRADICTION} nor
     * {@link Violation.Exceeded}.
     */
    public static Violation of(Verdict verdict, Dossier run) {
        return verdict.violation() instanceof Violation.Exceeded(Subject subject)
                ? ofMeasure(subject, run)
                : ProofRoles.of(verdict, run);
    }

    private static Violation ofMeasure(Subject subject, Dossier run) {
        if (subject.has(Trait.OF_WAITS)) {
            return Waits.violation(subject, run);
        }
        return subject.whole() instanceof Measure measure
                ? measure.violation(run, subject.clients())
                : Plain.NONE;
    }

    /** The shard of a violation; the whole run for transactions. */
    public static Dossier part(Violation violation, Verdict verdict, Dossier run) {
        if (violation instanceof Plain || IsolationChecker.judges(run.history())) {
            return run;
        }
        String shard = switch (violation) {
            case Violation.Outage outage -> outage.shard();
            case Violation.Elections elections -> elections.shard();
            default -> null;
        };
        return run.parts().stream()
                .filter(part -> part.shard().name().equals(shard))
                .findFirst()
                .or(() -> violation.wrong().map(run::part))
                .orElseGet(() -> run.part(verdict));
    }
}
