package dev.anachron.protocol.transactions;

import dev.anachron.base.ShownText;
import dev.anachron.protocol.transactions.Branch.Footprint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the transactions that a participant must abort to make snapshot isolation serializable
 * (Cahill, Röhm and Fekete, 2008; PostgreSQL's README-SSI, "SSI Algorithm"). Each anomaly contains
 * three transactions, T-in, T-pivot and T-out. Each of them missed a write of the next one, and
 * T-out commits first. T-in and T-out may be the same. A transaction whose commit would complete
 * such a structure is aborted, although some of these would do no harm.
 */
final class Conflicts {
    private static final long NEVER = Long.MAX_VALUE;

    private final Rules rules;
    private final List<Past> committed = new ArrayList<>();

    /**
     * A committed transaction that overlaps with one that still runs.
     *
     * @param missed the earliest commit time of the transactions whose writes it missed;
     *     {@code NEVER} if it missed none
     */
    private record Past(
            TransactionKey ticket, Footprint footprint, long snapshot, long time, long missed) {
        boolean readsOnly() {
            return footprint.written.isEmpty();
        }
    }

    Conflicts(Rules rules) {
        this.rules = rules;
    }

    /** Marks the transactions that could not commit now, if the rules abort them early. */
    void doom(Collection<Branch> running) {
        if (rules.abortsEarly()) {
            running.forEach(branch -> branch.doomed = against(branch, running));
        }
    }

    /** Why a transaction may not commit now; null if it may. */
    @Nullable
    Reason against(Branch branch, Collection<Branch> running) {
        if (branch.doomed != null) {
            return branch.doomed;
        }
        Optional<Past> firstMissed = missedBy(branch).min(Comparator.comparingLong(Past::time));
        if (firstMissed.isEmpty()) {
            return null;
        }
        boolean isPivot = running.stream()
                        .anyMatch(other -> other != branch
                                && other.doomed == null
                                && other.footprint.readWhatWrote(branch.footprint))
                || committed.stream()
                        .filter(past -> past.time > branch.snapshot)
                        .filter(past -> past.footprint.readWhatWrote(branch.footprint))
                        .filter(past -> rules.remembersCommittedReaders())
                        .anyMatch(in ->
                                firstMissed.get().time <= (in.readsOnly() ? in.snapshot : in.time));
        // The pivot has committed already, and so has T-out: this branch is T-in.
        // Before its commit, a transaction that has only read may still write.
        boolean readsOnly = !rules.abortsEarly() && branch.footprint.written.isEmpty();
        boolean in = missedBy(branch)
                .anyMatch(middle ->
                        middle.missed != NEVER && (!readsOnly || middle.missed <= branch.snapshot));
        return isPivot || in ? new Reason.Dangerous(ShownText.of(firstMissed.get().ticket)) : null;
    }

    /**
     * The transactions that committed after this branch's snapshot and wrote something that it has
     * read.
     */
    private Stream<Past> missedBy(Branch branch) {
        return committed.stream()
                .filter(past -> past.time > branch.snapshot)
                .filter(past -> branch.footprint.readWhatWrote(past.footprint));
    }

    /** Remembers a commit, until all that overlap with it have ended. */
    void committed(Branch branch, long time, Collection<Branch> running) {
        long missed = missedBy(branch).mapToLong(Past::time).min().orElse(NEVER);
        committed.add(new Past(branch.ticket, branch.footprint, branch.snapshot, time, missed));
        long oldest = running.stream().mapToLong(other -> other.snapshot).min().orElse(time);
        committed.removeIf(past -> past.time <= oldest);
        doom(running);
    }
}
