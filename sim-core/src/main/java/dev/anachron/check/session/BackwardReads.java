package dev.anachron.check.session;

import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges monotonic reads in one shard, and lists the ids of all reads that <i>went back</i>: they
 * returned something older than their client had read before. One proof decides the verdict. Only
 * after a violation are the other such reads collected, by versions and by answers.
 */
record BackwardReads(Verdict verdict, List<Integer> reads) {
    private static final Dossier.Question<BackwardReads> QUESTION = BackwardReads::find;

    static BackwardReads of(Dossier part) {
        return part.answer(QUESTION);
    }

    private static BackwardReads find(Dossier part) {
        Dependencies deps = Dependencies.of(part);
        ReadsGoBack versions = new ReadsGoBack(part, Operation::isRead);
        Verdict byValue = OrderChecker.byVersionsAndAnswers(deps, SeenBySession::monotonicReads);
        Verdict proof = versions.verdict("no client read the same object twice.", byValue);
        if (proof.status() != Status.INVALID) {
            return new BackwardReads(proof, List.of());
        }
        SortedMap<Integer, BackwardRead> all = byAnswers(part, deps);
        versions.found().forEach(read -> all.put(read.read().id(), read));
        return versions.proveViolation(byValue)
                ? new BackwardReads(versions.invalid(all.size()), List.copyOf(all.keySet()))
                : counted(proof, all, part);
    }

    private static SortedMap<Integer, BackwardRead> byAnswers(Dossier part, Dependencies deps) {
        // Without a leader, a wrong clock can make another client's later change the older one.
        boolean byStore = deps.knowledge().byStore();
        VersionOrder order = VersionOrder.of(part);
        boolean byNumbers = byStore && order.leaderless();
        // If the store reversed two changes, reads that alternate between them go back only by its
        // order.
        BiPredicate<Operation, Operation> older = (earlier, later) -> earlier.precedes(later)
                && (!byNumbers || earlier.sameClient(later))
                && !(byStore && later.ok() && order.precedes(later.version(), earlier.version()));
        SortedMap<Integer, BackwardRead> all = new TreeMap<>();
        for (History object : part.byObject()) {
            if (!deps.versionsGiveSums() || part.kind(object) instanceof ObjectKind.Register) {
                OlderAnswers.in(object, part.kind(object), older)
                        .forEach(read -> all.put(read.read().id(), read));
            }
        }
        return all;
    }

    /**
     * Combines the proof with the reads that went back. Its sentence stays if it names the only
     * such read; otherwise a new one counts them.
     */
    private static BackwardReads counted(
            Verdict proof, SortedMap<Integer, BackwardRead> all, Dossier part) {
        List<Operation> named = ProofRoles.operations(proof.evidence(), part);
        BackwardRead pair = pair(named);
        // After the answers 1, 2, 1 the proof names the third, although the second may be the old
        // one.
        if (pair != null && !all.containsKey(pair.known().id())) {
            all.put(pair.read().id(), pair);
        }
        List<Integer> reads = List.copyOf(all.keySet());
        if (reads.isEmpty()) {
            return new BackwardReads(proof, reads);
        }
        boolean pairIsCounted = pair != null && all.containsKey(pair.read().id());
        BackwardRead first =
                pair != null && pairIsCounted ? pair : all.values().iterator().next();
        if (reads.size() == 1 && (pair == null ? named.contains(first.read()) : pairIsCounted)) {
            return new BackwardReads(proof, reads);
        }
        OperationWords words = part.history().words();
        return new BackwardReads(
                Verdict.invalid(
                        first.sentence(words::text, reads.size(), words),
                        List.of(
                                TimedEvidence.of(first.known(), words),
                                TimedEvidence.of(first.read(), words))),
                reads);
    }

    /** The proof, if it is two reads of one object by one client; otherwise null. */
    private static @Nullable BackwardRead pair(List<Operation> proof) {
        boolean pair = proof.size() == 2
                && proof.stream().allMatch(Operation::isRead)
                && proof.get(0).precedesInSession(proof.get(1))
                && proof.get(0).command().equals(proof.get(1).command());
        return pair ? new BackwardRead(proof.get(0), proof.get(1)) : null;
    }
}
