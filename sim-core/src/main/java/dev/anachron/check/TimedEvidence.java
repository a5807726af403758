package dev.anachron.check;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;

/** An operation with its interval, as a piece of a proof. */
public final class TimedEvidence {
    private TimedEvidence() {}

    /** A read counts at its invocation, and an acknowledged change at its return. */
    public static Evidence of(Operation operation, OperationWords words) {
        Operation recorded = words.asRecorded(operation);
        long invoked = recorded.invokedNanos();
        long returned = recorded.returnedNanos();
        return new Evidence(
                operation.id(),
                operation.ok() && !operation.isRead() ? returned : invoked,
                words.text(operation) + ", from " + words.moment(invoked, returned) + " to "
                        + words.moment(returned, invoked));
    }
}
