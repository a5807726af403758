package dev.anachron.check.kafka;

import dev.anachron.base.LogRequest;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

/** The promise of Maelstrom's workload {@code kafka}; {@link LogAnomalies} has its rules. */
public final class OrderedLogs extends AbstractChecker {

    public OrderedLogs() {
        super(
                Promise.ORDERED_LOGS,
                "Each message of a log has one offset, polls return the messages in this order without a gap, and none is lost:"
                        + " the final polls of some node return each message that was acknowledged or polled.");
    }

    @Override
    public boolean concerns(History history) {
        for (Operation operation : history.operations()) {
            // A test for an interface is slow, and a sweep asks this of every run.
            if (!operation.isRead() && operation.command() instanceof LogRequest) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Verdict check(Dossier part) {
        return ProofRoles.marked(
                new LogAnomalies(part.history()).verdict(), Violation.Conflict.Kind.WORKLOAD, part);
    }
}
