package dev.anachron.explain.evidence;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.check.staleness.CommitTimes;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Picks from the evidence of a verdict the operations that a story is about. */
public final class Proofs {
    private Proofs() {}

    public static List<Operation> operations(Verdict verdict, History history) {
        return verdict.evidence().stream()
                .filter(piece -> piece.operation() >= 0)
                .flatMap(piece -> history.find(piece.operation()).stream())
                .distinct()
                .toList();
    }

    /**
     * The latest read that missed something by the store's own order, or else the latest one. Without a leader, a read that
     * missed nothing is right if its client's next change is blamed, too: the store put that change in the wrong place.
     */
    public static Optional<Operation> wrongRead(List<Operation> blamed, Dossier part) {
        Predicate<Operation> missed = read -> (!read.version().equals(Version.NONE)
                        || read.value().equals(Value.NIL))
                && blamed.stream()
                        .anyMatch(one -> one.ok()
                                && one.precedes(read)
                                && one.command().key().equals(read.command().key())
                                && read.version().precedes(one.version()));
        return blamed.stream()
                .filter(one -> one.ok() && one.isRead() && one.servedBy() != null)
                .max(Comparator.comparing(missed::test)
                        .thenComparingLong(Operation::invokedNanos)
                        .thenComparingInt(Operation::id))
                .filter(read -> !WriteOrder.of(part).leaderless()
                        || !CommitTimes.of(part).missed(read).isEmpty()
                        || ObservedStaleness.firstMissed(read, part).isPresent()
                        || blamed.stream()
                                .noneMatch(one -> one.ok()
                                        && !one.isRead()
                                        && one.client().equals(read.client())
                                        && read.precedes(one)));
    }

    public static List<Noted> facts(Verdict verdict) {
        return verdict.evidence().stream()
                .flatMap(piece -> Stream.ofNullable(piece.noted()))
                .toList();
    }
}
