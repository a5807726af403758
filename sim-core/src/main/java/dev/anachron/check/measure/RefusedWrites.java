package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.Violations;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

/** The number of writes that fencing refused. */
public final class RefusedWrites extends AbstractMeasure {
    public RefusedWrites() {
        super(
                "refused-writes",
                "How many writes under a lock were refused, their fencing token being too old.");
    }

    @Override
    public double measure(Dossier run) {
        int refused = 0;
        for (Operation operation : run.history().operations()) {
            refused += operation.outcome() == Outcome.FAIL && FencedWrites.is(operation) ? 1 : 0;
        }
        return refused;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violations.conflict(
                Violation.Conflict.Kind.REFUSED_WRITE,
                run.history().operations().stream()
                        .filter(one -> one.outcome() == Outcome.FAIL && FencedWrites.is(one))
                        .limit(1)
                        .toList());
    }
}
