package dev.anachron.check.convergence;

import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Convergence after quiescence, the promise of eventual consistency (Vogels, "Eventually
 * consistent", 2009): some time after the last change of an object and the end of the last fault,
 * all reads return the same value. Of each client, and of each replica that answered it, the last
 * read counts.
 */
public final class Convergence extends AbstractChecker {
    /** An object must have been unchanged for this long. */
    public static final long QUIET_NANOS = SimTime.SECOND;

    private record Reader(String client, String replica) {}

    public Convergence() {
        super(
                Promise.CONVERGENCE,
                "A second after the last change of an object and the last fault, all who read it agree.");
    }

    @Override
    public Verdict check(Dossier run) {
        long lastFaultNanos = run.history().circumstances().lastFaultNanos();
        int judgedObjects = 0;
        Verdict unknown = null;
        for (History ofObject : run.byObject()) {
            List<Operation> operations = ofObject.operations();
            if (operations.getFirst().command().locks()) {
                continue;
            }
            List<Operation> last = lastReads(operations, lastFaultNanos);
            boolean changed = operations.stream()
                    .anyMatch(operation ->
                            !operation.isRead() && operation.outcome() != Outcome.FAIL);
            judgedObjects += last.size() > 1 && changed ? 1 : 0;
            Operation other = firstDiffering(last);
            if (other != null && operations.stream().anyMatch(Convergence::isUncertainChange)) {
                unknown = new Verdict(
                        Verdict.Status.UNKNOWN,
                        "Undecided: " + bothText(last.getFirst(), other)
                                + ", but a change of unknown outcome may have come in between.",
                        List.of(evidence(last.getFirst()), evidence(other)),
                        true);
            } else if (other != null) {
                return Verdict.invalid(
                                bothText(last.getFirst(), other)
                                        + ", though nothing had changed for a while.",
                                List.of(evidence(last.getFirst()), evidence(other)))
                        .with(new Violation.Divergence(last.getFirst(), other));
            }
        }
        if (unknown != null) {
            return unknown;
        }
        return judgedObjects == 0
                ? Verdict.untested("Nothing to judge: no two clients or replicas were asked for an"
                        + " object that had been changed, after a quiet time.")
                : Verdict.valid(
                        "In the end all agreed (" + Counts.of(judgedObjects, "object") + ").");
    }

    private static List<Operation> lastReads(List<Operation> operations, long lastFaultNanos) {
        long settledNanos = lastFaultNanos;
        for (Operation operation : operations) {
            if (!operation.isRead() && operation.outcome() != Outcome.FAIL) {
                settledNanos = Math.max(settledNanos, operation.returnedNanos());
            }
        }
        Map<Reader, Operation> last = new LinkedHashMap<>();
        for (Operation operation : operations) {
            boolean late = settledNanos < SimTime.NEVER - QUIET_NANOS
                    && (settledNanos == Long.MIN_VALUE
                            || operation.invokedNanos() >= settledNanos + QUIET_NANOS);
            if (operation.ok() && operation.isRead() && late) {
                last.put(
                        new Reader(
                                operation.client().owner().name(),
                                String.valueOf(operation.servedBy())),
                        operation);
            }
        }
        return List.copyOf(last.values());
    }

    private static @Nullable Operation firstDiffering(List<Operation> reads) {
        return reads.stream()
                .filter(read -> !read.value().equals(reads.getFirst().value()))
                .findFirst()
                .orElse(null);
    }

    private static boolean isUncertainChange(Operation operation) {
        return !operation.isRead() && operation.outcome() == Outcome.INFO;
    }

    private static String bothText(Operation left, Operation right) {
        return left.text() + replicaText(left) + " and " + right.text() + replicaText(right);
    }

    private static String replicaText(Operation read) {
        return read.servedBy() == null ? "" : " (from " + read.servedBy() + ")";
    }

    private static Evidence evidence(Operation read) {
        return new Evidence(read.id(), read.invokedNanos(), read.text() + replicaText(read));
    }
}
