package dev.anachron.check;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.Violation.Conflict;
import dev.anachron.check.Violation.Plain;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.staleness.CommitTimes;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the evidence of a verdict into a {@link Violation}, which gives each operation a role, such
 * as "the stale read" and "the write that it missed". A checker often knows only that some
 * operations contradict each other. Checkers and measures call this class, so it must not use their
 * catalogues.
 */
public final class ProofRoles {
    private ProofRoles() {}

    /** The violation of a checker's promise. */
    public static Violation of(Checker checker, Dossier run) {
        return of(checker.judge(run), run);
    }

    /**
     * The violation that a verdict names or, in place of a bare {@link Plain#CONTRADICTION}, the
     * one that its evidence shows.
     */
    static Violation of(Verdict verdict, Dossier run) {
        if (verdict.violation() != Plain.CONTRADICTION) {
            return verdict.violation();
        }
        List<Operation> proof = operations(verdict.evidence(), run);
        if (!proof.isEmpty()) {
            return among(proof, run);
        }
        List<Noted> facts = verdict.evidence().stream()
                .flatMap(piece -> Stream.ofNullable(piece.noted()))
                .toList();
        return verdict.evidence().stream()
                .map(Evidence::entry)
                .filter(entry -> !entry.equals(Version.NONE))
                .<Violation>map(Violation.LostEntry::new)
                .findFirst()
                .orElse(facts.isEmpty() ? Plain.NONE : new Violation.BrokenInvariant(facts));
    }

    /** The violation that one wrong read shows. */
    public static Violation ofRead(Optional<Operation> read, Dossier run) {
        return read.map(operation -> among(List.of(operation), run)).orElse(Plain.NONE);
    }

    /** The stale read of these clients that missed most. */
    public static Violation ofStalest(Dossier run, String clients) {
        return ofRead(
                (run.isExcerpt() ? Staleness.of(run) : Staleness.measured(run, clients))
                        .stream()
                                .filter(ReadStaleness::stale)
                                .max(Comparator.comparingInt(ReadStaleness::missedWrites)
                                        .thenComparingLong(ReadStaleness::staleNanos))
                                .map(ReadStaleness::read),
                run);
    }

    /** A conflict, if there are operations. */
    public static Violation conflict(Conflict.Kind kind, List<Operation> operations) {
        return operations.isEmpty() ? Plain.NONE : new Conflict(kind, operations);
    }

    /** The verdict, whose operations are a conflict of this kind if it is invalid. */
    public static Verdict marked(Verdict verdict, Conflict.Kind kind, Dossier run) {
        return verdict.status() == Status.INVALID
                ? verdict.with(conflict(kind, operations(verdict.evidence(), run)))
                : verdict;
    }

    public static List<Operation> operations(List<Evidence> evidence, Dossier run) {
        return evidence.stream()
                .filter(piece -> piece.operation() >= 0)
                .flatMap(piece -> run.history().find(piece.operation()).stream())
                .distinct()
                .toList();
    }

    /** The roles of operations that contradict each other. */
    public static Violation among(List<Operation> proof, Dossier run) {
        if (IsolationChecker.judges(run.history())) {
            return new Conflict(Conflict.Kind.CYCLE, proof);
        }
        Operation last = proof.getLast();
        if (last.ok() && last.isRead() && last.servedBy() == null && Wakings.possible(run)) {
            // A client's cached copy is always stale for a moment, so show the one that was stale
            // longest.
            return new Conflict(
                    Conflict.Kind.OLD_COPY,
                    List.of(Staleness.of(run).stream()
                            .filter(read -> read.stale() && read.read().servedBy() == null)
                            .max(Comparator.comparingLong(ReadStaleness::staleNanos))
                            .map(ReadStaleness::read)
                            .orElse(last)));
        } else if (proof.stream().anyMatch(FencedWrites::is)
                && proof.stream().noneMatch(Operation::isRead)) {
            return new Conflict(
                    Conflict.Kind.UNLOCKED_WRITE,
                    proof.stream().filter(FencedWrites::is).toList());
        }
        Optional<Operation> read = wrongRead(proof, run);
        if (read.isPresent()) {
            return WrongAnswers.of(read.get(), proof, run.part(read.get()));
        }
        List<Operation> changes = proof.stream()
                .filter(operation -> operation.ok() && !operation.isRead())
                .sorted(Comparator.comparingLong(Operation::invokedNanos))
                .toList();
        boolean answerIsWrong = changes.size() > 1
                && changes.stream().anyMatch(change -> change.command().answers());
        return Losses.forGood(run)
                .filter(loss -> !answerIsWrong && changes.contains(loss.write()))
                .<Violation>map(loss -> loss)
                .findFirst()
                .orElse(conflict(Conflict.Kind.CHANGES, changes));
    }

    /** The latest read that missed something by the store's own order, or else the latest one. */
    private static Optional<Operation> wrongRead(List<Operation> proof, Dossier run) {
        return proof.stream()
                .filter(operation -> operation.ok() && operation.isRead())
                .max(Comparator.comparing((Operation read) -> followsNewerVersion(read, proof))
                        .thenComparingLong(Operation::invokedNanos)
                        .thenComparingInt(Operation::id))
                .filter(read -> !isRightWithoutLeader(read, proof, run.part(read)));
    }

    private static boolean followsNewerVersion(Operation read, List<Operation> proof) {
        String key = read.command().key();
        return (!read.version().equals(Version.NONE) || read.value().equals(Value.NIL))
                && proof.stream()
                        .anyMatch(other -> other.ok()
                                && other.precedes(read)
                                && other.command().key().equals(key)
                                && read.version().precedes(other.version()));
    }

    /**
     * Whether, in a store without a leader, the read missed nothing and its client's next change is
     * in the proof. That change is then to blame.
     */
    private static boolean isRightWithoutLeader(
            Operation read, List<Operation> proof, Dossier part) {
        return WriteOrder.of(part).leaderless()
                && CommitTimes.of(part).missed(read).isEmpty()
                && ObservedStaleness.firstMissed(read, part).isEmpty()
                && proof.stream()
                        .anyMatch(other -> other.ok()
                                && !other.isRead()
                                && other.sameClient(read)
                                && read.precedes(other));
    }
}
