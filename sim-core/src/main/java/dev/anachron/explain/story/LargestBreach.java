package dev.anachron.explain.story;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Step;
import dev.anachron.explain.evidence.Proofs;
import dev.anachron.history.Operation;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The remark after a story, which tells only the first breach of a promise. */
public final class LargestBreach {
    private LargestBreach() {}

    /** The largest breach of a promise, when the story is about another one. */
    public static Optional<Claim> of(Verdict verdict, Dossier run) {
        if (IsolationChecker.judges(run.history())) {
            return Optional.empty();
        } else if (verdict.largest().size() == 2) {
            Operation read = run.history().operation(verdict.largest().get(1).operation());
            return Optional.of(new Conclusion.Furthest(
                    read.invokedNanos(),
                    read,
                    run.history().operation(verdict.largest().get(0).operation())));
        }
        List<Operation> blamed = Proofs.operations(verdict, run.history());
        Optional<Operation> told = Proofs.wrongRead(blamed, run.part(verdict));
        if (told.isEmpty()) {
            return blamed.stream().anyMatch(Durability.lost(run)::contains)
                    ? mostLost(run)
                    : Optional.empty();
        }
        List<ReadStaleness> stale =
                Staleness.of(run).stream().filter(ReadStaleness::stale).toList();
        return stale.stream()
                .max(Comparator.comparingLong(ReadStaleness::staleNanos))
                .filter(oldest -> stale.size() > 1 && !oldest.read().equals(told.get()))
                .map(oldest -> new Conclusion.Stalest(
                        oldest.read().invokedNanos(),
                        oldest.read(),
                        oldest.staleNanos(),
                        stale.size()));
    }

    /** Whether a remark is about a fault that the story has told already, or that had no effect. */
    static boolean isAboutNeedlessFault(Claim remark, List<Claim> story, Causes causes) {
        return remark instanceof Conclusion.LostDuring most
                && (!causes.effective().test(most.strike())
                        || story.contains(new Step.Fault(most.atNanos(), most.strike())));
    }

    /** The fault during which most writes were lost, if they were lost at least twice as often then as at other times. */
    private static Optional<Claim> mostLost(Dossier run) {
        List<Operation> lost = Durability.lost(run);
        List<Operation> all = run.history().operations().stream()
                .filter(one -> one.ok() && !one.isRead())
                .toList();
        Conclusion.LostDuring most = null;
        for (Span<FaultChanged> strike : run.timeline().faults()) {
            Predicate<Operation> within = one -> one.returnedNanos() >= strike.fromNanos()
                    && one.returnedNanos() <= strike.toNanos();
            long count = lost.stream().filter(within).count();
            long others = all.stream().filter(within).count();
            if (strike.ended() != null
                    && !strike.began().description().sentence().isEmpty()
                    && count > 1
                    && 2 * count > lost.size()
                    && count * (all.size() - others) >= 2 * (lost.size() - count) * others
                    && (most == null || count > most.count())) {
                most = new Conclusion.LostDuring(
                        strike.fromNanos(), strike.began(), strike.toNanos(), count, lost.size());
            }
        }
        return Optional.ofNullable(most);
    }
}
