package dev.anachron.run.bounded;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.report.Judged;
import dev.anachron.subject.Subject;
import dev.anachron.trace.Storm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A run with its verdicts.
 *
 * @param verdicts by promise, or by the measure of a limit
 * @param observed a failure that no verdict shows; null for none
 * @param judged with measures and expectations; null unless the promises are those of a variant
 */
public record Assessment(
        Run run,
        Map<Subject, Verdict> verdicts,
        @Nullable FailureSignature observed,
        @Nullable Judged judged) {
    /** A run whose verdicts show all its failures. */
    public Assessment(Run run, Map<? extends Subject, Verdict> verdicts) {
        this(run, new LinkedHashMap<>(verdicts), null, null);
    }

    /** A new dossier of the run. */
    public Dossier dossier() {
        return new Dossier(run.history(), run.trace());
    }

    /**
     * The main failure; null for none. A storm counts whatever was promised, and comes first since
     * it causes others.
     */
    @Nullable
    FailureSignature symptom() {
        Storm storm = run.trace().aftermath().storm();
        if (storm != null) {
            return FailureSignature.of(storm);
        }
        for (Map.Entry<Subject, Verdict> entry : verdicts.entrySet()) {
            if (entry.getValue().status() == Verdict.Status.INVALID) {
                return FailureSignature.of(entry.getKey(), entry.getValue(), run);
            }
        }
        return observed;
    }

    boolean isDecided() {
        return verdicts.values().stream()
                .noneMatch(verdict -> verdict.status() == Verdict.Status.UNKNOWN);
    }

    /** The promises that the run kept, and could have broken. */
    public List<Subject> tested() {
        return verdicts.entrySet().stream()
                .filter(entry -> entry.getValue().status() == Verdict.Status.VALID
                        && entry.getValue().tested())
                .map(Map.Entry::getKey)
                .toList();
    }
}
