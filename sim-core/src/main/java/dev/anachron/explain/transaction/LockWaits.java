package dev.anachron.explain.transaction;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.Ground;
import dev.anachron.spi.internal.TransactionStep.RolledBack;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers questions about the lock waits in a journal: when a wait ended, who took and released the
 * lock, and which waits formed a deadlock.
 */
record LockWaits(TransactionIndex index, Dossier run) {
    /** The step that ended a wait; empty if a crash or the end of the run did. */
    Optional<JournalEntry> end(JournalEntry wait) {
        return index.attempt(wait).entries.stream()
                .filter(entry -> wait.isBefore(entry)
                        && (entry.is(Aborted.class) || entry.node().equals(wait.node())))
                .findFirst()
                .filter(entry -> entry.atNanos() <= forgottenNanos(wait));
    }

    long endNanos(JournalEntry wait) {
        return end(wait).map(JournalEntry::atNanos).orElseGet(() -> forgottenNanos(wait));
    }

    /**
     * When a node forgot a wait. Waits are only in the memory of a node, or of the leader of a
     * shard.
     */
    private long forgottenNanos(JournalEntry wait) {
        RoleSpan role = run.timeline().role(wait.node(), wait.atNanos());
        long lastNanos =
                Math.min(run.trace().endNanos(), role == null ? SimTime.NEVER : role.toNanos());
        return run.timeline()
                .crashes(wait.node(), wait.atNanos())
                .mapToLong(Span::fromNanos)
                .reduce(lastNanos, Math::min);
    }

    /** The step at which a holder gave up the lock for which another one waited. */
    Optional<JournalEntry> release(TransactionAttempt holder, JournalEntry wait) {
        return holder.entries.stream()
                .filter(entry -> wait.isBefore(entry) && entry.node().equals(wait.node()))
                .filter(entry -> entry.is(Applied.class)
                        || entry.is(RolledBack.class)
                        || entry.is(Abandoned.class)
                        || entry.is(Victim.class))
                .findFirst()
                .or(() -> holder.commit()
                        .or(holder::abort)
                        .filter(end ->
                                wait.isBefore(end) && holder.first(Voted.class).isEmpty()));
    }

    /**
     * The waits of the deadlock that ended with this attempt's abort, its own first; empty if there
     * was none.
     */
    List<JournalEntry> deadlock(TransactionAttempt attempt) {
        JournalEntry end = attempt.failure().orElse(null);
        if (end == null) {
            return List.of();
        } else if (end.step() instanceof Victim victim) {
            return index.attempts(victim.cycle())
                    .flatMap(member -> member
                            .all(Waited.class)
                            .filter(wait -> wait.isBefore(end) && wait.node().equals(end.node()))
                            .reduce((first, later) -> later)
                            .stream())
                    .toList();
        }
        Ground ground = ((Aborted) end.step()).ground();
        return ground == Ground.TIME_OUT || ground == Ground.GIVEN_UP
                ? cycle(attempt, end)
                : List.of();
    }

    private List<JournalEntry> cycle(TransactionAttempt start, JournalEntry end) {
        List<List<JournalEntry>> paths = new ArrayList<>();
        Set<TransactionAttempt> reached = new LinkedHashSet<>();
        pendingWaits(start, end).forEach(wait -> paths.add(List.of(wait)));
        for (int i = 0; i < paths.size(); i++) {
            List<JournalEntry> path = paths.get(i);
            for (TransactionAttempt next : index.others(path.getLast()).toList()) {
                if (next.equals(start)) {
                    return path;
                } else if (reached.add(next)) {
                    pendingWaits(next, end)
                            .forEach(wait -> paths.add(Stream.concat(path.stream(), Stream.of(wait))
                                    .toList()));
                }
            }
        }
        return List.of();
    }

    private Stream<JournalEntry> pendingWaits(TransactionAttempt attempt, JournalEntry moment) {
        return attempt.all(Waited.class)
                .filter(wait -> wait.isBefore(moment)
                        && endNanos(wait) >= moment.atNanos()
                        && end(wait).filter(end -> end.isBefore(moment)).isEmpty());
    }

    /** The statement with which a holder had used the object for which another one waited. */
    Optional<JournalEntry> taking(TransactionAttempt holder, JournalEntry wait) {
        String target = ((Waited) wait.step()).target();
        return holder.entries.stream()
                .filter(entry -> entry.isBefore(wait)
                        && entry.actions().stream()
                                .anyMatch(action -> TransactionCycle.covers(target, action.key())
                                        || TransactionCycle.covers(action.key(), target)))
                .reduce((earlier, later) -> earlier.write().isPresent() ? earlier : later);
    }
}
