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
                "convergence",
                "A second after the last change of an object and the last fault, all who read it agree.");
    }

    @Override
    public Verdict check(Dossier run) {
        long calm = run.history().circumstances().lastFaultNanos();
        int judged = 0;
        Verdict unknown = null;
        for (History ofObject : run.byObject()) {
            List<Operation> operations = ofObject.operations();
            if (operations.getFirst().command().locks()) {
                continue;
            }
            List<Operation> last = lastReads(operations, calm);
            boolean changed = operations.stream()
                    .anyMatch(operation ->
                            !operation.isRead() && operation.outcome() != Outcome.FAIL);
            judged += last.size() > 1 && changed ? 1 : 0;
            Operation other = disagrees(last);
            if (other != null && operations.stream().anyMatch(Convergence::maybeLater)) {
                unknown = new Verdict(
                        Verdict.Status.UNKNOWN,
                        "Undecided: " + differ(last.getFirst(), other)
                                + ", but a change of unknown outcome may have come in between.",
                        List.of(evidence(last.getFirst()), evidence(other)),
                        true);
            } else if (other != null) {
                return Verdict.invalid(
                                differ(last.getFirst(), other)
                                        + ", though nothing had changed for a while.",
                                List.of(evidence(last.getFirst()), evidence(other)))
                        .with(new Violation.Divergence(last.getFirst(), other));
            }
        }
        if (unknown != null) {
            return unknown;
        }
        return judged == 0
                ? Verdict.untested("Nothing to judge: no two clients or replicas were asked for an"
                        + " object that had been changed, after a quiet time.")
                : Verdict.valid("In the end all agreed (" + Counts.of(judged, "object") + ").");
    }

    private static List<Operation> lastReads(List<Operation> operations, long calm) {
        long end = calm;
        for (Operation operation : operations) {
            if (!operation.isRead() && operation.outcome() != Outcome.FAIL) {
                end = Math.max(end, operation.returnedNanos());
            }
        }
        Map<Reader, Operation> last = new LinkedHashMap<>();
        for (Operation operation : operations) {
            boolean late = end < SimTime.NEVER - QUIET_NANOS
                    && (end == Long.MIN_VALUE || operation.invokedNanos() >= end + QUIET_NANOS);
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

    private static @Nullable Operation disagrees(List<Operation> reads) {
        return reads.stream()
                .filter(read -> !read.value().equals(reads.getFirst().value()))
                .findFirst()
                .orElse(null);
    }

    private static boolean maybeLater(Operation operation) {
        return !operation.isRead() && operation.outcome() == Outcome.INFO;
    }

    private static String differ(Operation left, Operation right) {
        return left.text() + from(left) + " and " + right.text() + from(right);
    }

    private static String from(Operation read) {
        return read.servedBy() == null ? "" : " (from " + read.servedBy() + ")";
    }

    private static Evidence evidence(Operation read) {
        return new Evidence(read.id(), read.invokedNanos(), read.text() + from(read));
    }
}
