package dev.anachron.search.hunt;

import dev.anachron.check.invariant.Guard;
import dev.anachron.load.EditableScenario;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.spi.FailureMode;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A failed run of a hunt, with the rules for whether two failures may have the same cause.
 *
 * @param run the run's number in the hunt, from 1
 * @param yaml the run's scenario, which ends with the symptom
 * @param broken all promises that it breaks, also after its first violation; empty unless a hunt
 *     goes on after a finding
 * @param suffered the failure modes in {@link #TELLING} that the run's faults cause
 */
public record FailedRun(
        long run,
        FailureSignature symptom,
        String yaml,
        List<String> broken,
        Set<FailureMode> suffered)
        implements Serializable {

    /**
     * Failure modes that reach other code than late and lost messages do, and so distinguish
     * causes.
     */
    private static final Set<FailureMode> TELLING =
            Set.of(FailureMode.CRASH, FailureMode.RECONFIGURATION);

    public FailedRun {
        broken = List.copyOf(broken);
        suffered =
                suffered.stream().filter(TELLING::contains).collect(Collectors.toUnmodifiableSet());
    }

    /** This run, but with only the failure modes that its smallest scenario still has. */
    public FailedRun reducedTo(EditableScenario smallest) {
        return new FailedRun(
                run,
                symptom,
                yaml,
                broken,
                smallest.setup().map(SetupFailures::modes).orElse(suffered));
    }

    /**
     * Whether this failure adds nothing to the other: both may have one cause, and neither their
     * faults nor their logs distinguish them.
     */
    public boolean repeats(FailedRun other) {
        return sharesCauseWith(other)
                && (symptom.kind() == FailureSignature.Kind.EXCEPTION
                        || symptom.kind() == FailureSignature.Kind.RULE
                        || (other.symptom.kind() != FailureSignature.Kind.RULE
                                && suffered.equals(other.suffered)
                                && damagesLogs() == other.damagesLogs()));
    }

    /** A wrong answer from sound logs has another cause than one from damaged logs. */
    private boolean damagesLogs() {
        return Guard.PROMISES.contains(symptom.promise());
    }

    /**
     * Whether two failures may have the same cause. Two exceptions must come from the same line.
     * Other failures must share a broken promise, since one mistake usually breaks several.
     */
    public boolean sharesCauseWith(FailedRun other) {
        boolean exceptions = symptom.kind() == FailureSignature.Kind.EXCEPTION
                && other.symptom.kind() == FailureSignature.Kind.EXCEPTION;
        return exceptions
                ? symptom.isLike(other.symptom)
                : (symptom.kind() == other.symptom.kind()
                                && symptom.subject().equals(other.symptom.subject()))
                        || !Collections.disjoint(broken, other.broken);
    }
}
