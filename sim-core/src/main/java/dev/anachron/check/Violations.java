package dev.anachron.check;

import dev.anachron.base.Lists;
import dev.anachron.check.Violation.Plain;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.txn.IsolationChecker;

/**
 * Finds the violation that the story of a verdict tells. This class looks measures up by name, so checkers and measures
 * must not call it; they use {@link ProofRoles}.
 */
public final class Violations {
    private Violations() {}

    /** The violation of a verdict, which is neither {@link Plain#CONTRADICTION} nor {@link Violation.Exceeded}. */
    public static Violation of(Verdict verdict, Dossier run) {
        return verdict.violation() instanceof Violation.Exceeded(String measure)
                ? ofMeasure(measure, run)
                : ProofRoles.of(verdict, run);
    }

    private static Violation ofMeasure(String name, Dossier run) {
        return Waits.isAbout(name)
                ? Waits.violation(name, run)
                : Measures.named(SelectedMeasure.wholeOf(name))
                        .map(measure -> measure.violation(run, SelectedMeasure.clientsOf(name)))
                        .orElse(Plain.NONE);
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
        return Lists.first(run.parts(), part -> part.shard().name().equals(shard))
                .or(() -> violation.wrong().map(run::part))
                .orElseGet(() -> run.part(verdict));
    }
}
