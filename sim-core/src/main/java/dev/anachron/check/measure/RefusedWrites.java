package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.lock.UnacknowledgedWrites;
import dev.anachron.subject.Family;

/** The number of writes that fencing refused. */
public final class RefusedWrites extends AbstractMeasure {
    public RefusedWrites() {
        super(
                "refused-writes",
                Family.NONE,
                MeasureWording.count(
                        "refused write(s)", "# write(s) (were) refused for an old token"),
                "How many writes under a lock were refused because their fencing token was too old. A write counts once,"
                        + " and only if a refusal reached its client before the client gave up.");
    }

    @Override
    public double measure(Dossier run) {
        return UnacknowledgedWrites.of(run).refused().size();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.conflict(
                Violation.Conflict.Kind.REFUSED_WRITE,
                UnacknowledgedWrites.of(run).refused().stream().limit(1).toList());
    }
}
