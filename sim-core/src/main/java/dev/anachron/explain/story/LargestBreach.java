package dev.anachron.explain.story;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the worst case of a broken promise, such as the stalest read. It is added as a remark,
 * since the story tells only the first case.
 */
public final class LargestBreach {
    private LargestBreach() {}

    /** The largest breach of a promise, when the story is about another one. */
    public static Optional<Claim> of(Verdict verdict, Violation violation, Dossier run) {
        if (IsolationChecker.judges(run.history())) {
            return Optional.empty();
        } else if (verdict.largest().size() == 2) {
            Operation read = run.history().operation(verdict.largest().get(1).operation());
            return Optional.of(new Conclusion.Furthest(
                    read.returnedNanos(),
                    read,
                    run.history().operation(verdict.largest().get(0).operation())));
        }
        if (!(violation instanceof Violation.WrongAnswer wrong)
                || verdict.violation() instanceof Violation.Exceeded) {
            return Optional.empty();
        }
        List<ReadStaleness> stale =
                Staleness.of(run).stream().filter(ReadStaleness::stale).toList();
        return stale.stream()
                .max(Comparator.comparingLong(ReadStaleness::staleNanos))
                .filter(oldest -> stale.size() > 1 && !oldest.read().equals(wrong.answer()))
                .map(oldest -> new Conclusion.Stalest(
                        oldest.read().returnedNanos(),
                        oldest.read(),
                        oldest.staleNanos(),
                        stale.size()));
    }
}
