package dev.anachron.explain.transaction;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.TransactionClaim.AbortCount;
import dev.anachron.explain.TransactionClaim.Deadlock;
import dev.anachron.explain.TransactionClaim.Unvoted;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Ground;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds to a story why a transaction was aborted (a deadlock, a conflict, a timeout or missing
 * votes), and how its retry ended.
 */
final class AbortStory {
    private final TransactionSteps steps;
    private final LockWaits locks;

    AbortStory(TransactionSteps steps) {
        this.steps = steps;
        this.locks = new LockWaits(steps.index, steps.run);
    }

    /**
     * Tells the first of the aborts with the most common reason; returns false if there was no
     * abort.
     */
    boolean tellCommonest() {
        List<JournalEntry> aborts = steps.run.trace().journal().stream()
                .filter(entry -> entry.is(Aborted.class) && ground(entry) != Ground.GIVEN_UP)
                .toList();
        if (aborts.isEmpty()) {
            return false;
        }
        List<JournalEntry> alike = Collections.max(
                aborts.stream()
                        .collect(Collectors.groupingBy(
                                AbortStory::ground, LinkedHashMap::new, Collectors.toList()))
                        .values(),
                Comparator.comparingInt(List::size));
        tell(steps.index.attempt(alike.getFirst()));
        steps.lastsUntil(alike.getFirst().atNanos());
        if (aborts.size() > 1 && steps.index.covers(SimTime.NEVER)) {
            steps.conclude(at ->
                    new AbortCount(at, steps.took(alike.getFirst()), alike.size(), aborts.size()));
        }
        return true;
    }

    /** Tells the first conflict whose loser tried again and committed, or else the first one. */
    void tellFirstConflict() {
        List<TransactionAttempt> losers =
                steps.index.all().filter(attempt -> attempt.abort().isPresent()).toList();
        Stream.concat(
                        losers.stream()
                                .filter(attempt ->
                                        steps.committed(attempt.operation).isPresent()),
                        losers.stream())
                .filter(this::isConflict)
                .findFirst()
                .ifPresent(this::tell);
    }

    private static Ground ground(JournalEntry abort) {
        return ((Aborted) abort.step()).ground();
    }

    /**
     * Whether other transactions caused the abort of an attempt, rather than the failure of a node.
     */
    boolean isConflict(TransactionAttempt attempt) {
        return attempt.abort().stream().flatMap(steps.index::others).findAny().isPresent()
                || !locks.deadlock(attempt).isEmpty();
    }

    void tell(TransactionAttempt attempt) {
        JournalEntry end = attempt.failure().orElseThrow();
        List<JournalEntry> deadlock = locks.deadlock(attempt);
        steps.tell(end);
        steps.tellEnd(attempt.operation);
        if (!deadlock.isEmpty()) {
            tellDeadlock(deadlock, end);
        } else if (attempt.all(Waited.class)
                        .anyMatch(wait -> locks.end(wait).equals(Optional.of(end)))
                && steps.index.others(end).findAny().isEmpty()) {
            BlockingStory blocking = new BlockingStory(steps);
            attempt.all(Waited.class).forEach(steps::tell);
            blocking.longest(steps.index.attempts(attempt.operation)).ifPresent(blocking::tell);
            return;
        } else {
            steps.index
                    .others(end)
                    .forEach(other -> tellConflict(attempt, other, ((Aborted) end.step()).key()));
            attempt.all(Abandoned.class).filter(entry -> entry.isBefore(end)).forEach(steps::tell);
            steps.offer(attempt.statements().filter(entry -> entry.isBefore(end)));
            steps.offer(attempt.entries.stream()
                    .filter(entry -> entry.isBefore(end)
                            && (entry.is(Slept.class)
                                    || entry.is(Waited.class)
                                    || entry.is(Prepared.class))));
        }
        steps.offer(steps.committed(attempt.operation).stream()
                .flatMap(TransactionAttempt::statements));
    }

    /**
     * Tells of votes that were cast but did not arrive in time, if waiting for votes took half of
     * {@code waitedNanos}; returns whether it did.
     */
    boolean tellMissingVotes(List<TransactionAttempt> attempts, long waitedNanos) {
        List<JournalEntry> aborts = attempts.stream()
                .filter(attempt -> attempt.first(Prepared.class).isPresent())
                .flatMap(attempt -> attempt.all(Aborted.class))
                .filter(abort ->
                        ground(abort) == Ground.TIME_OUT || ground(abort) == Ground.GIVEN_UP)
                .sorted(Comparator.comparingInt(JournalEntry::index))
                .dropWhile(abort -> !missedVotes(abort))
                .toList();
        long votingNanos = aborts.stream()
                .mapToLong(abort -> abort.atNanos() - prepare(abort).atNanos())
                .sum();
        if (aborts.isEmpty() || 2 * votingNanos < waitedNanos) {
            return false;
        }
        JournalEntry first = aborts.getFirst();
        JournalEntry last = aborts.getLast();
        TransactionAttempt attempt = steps.index.attempt(first);
        steps.tell(prepare(first));
        attempt.all(Voted.class).forEach(steps::tell);
        steps.tell(first);
        steps.tellEnd(attempt.operation);
        steps.lastsUntil(last.atNanos());
        steps.conclude(at -> new Unvoted(at, steps.took(first), steps.took(last), aborts.size()));
        return true;
    }

    private JournalEntry prepare(JournalEntry abort) {
        return steps.index.attempt(abort).first(Prepared.class).orElseThrow();
    }

    private boolean missedVotes(JournalEntry abort) {
        List<NodeId> awaited = ((Aborted) abort.step()).awaited();
        return ground(abort) == Ground.TIME_OUT
                && !awaited.isEmpty()
                && steps.index
                        .attempt(abort)
                        .all(Voted.class)
                        .filter(vote -> vote.isBefore(abort))
                        .map(JournalEntry::node)
                        .toList()
                        .containsAll(awaited);
    }

    private void tellDeadlock(List<JournalEntry> waits, JournalEntry end) {
        for (int i = 0; i < waits.size(); i++) {
            JournalEntry wait = waits.get(i);
            TransactionAttempt next = steps.index.attempt(waits.get((i + 1) % waits.size()));
            steps.tell(wait);
            locks.taking(next, wait).ifPresent(steps::tell);
            locks.end(wait).ifPresent(steps::tell);
            next.commit().or(() -> next.first(Victim.class)).or(next::abort).ifPresent(steps::tell);
        }
        steps.conclude(
                at -> new Deadlock(at, waits.stream().map(steps::took).toList(), steps.took(end)));
    }

    private void tellConflict(TransactionAttempt loser, TransactionAttempt winner, String key) {
        loser.first(Snapshot.class).ifPresent(steps::tell);
        winner.commit().ifPresent(steps::tell);
        winner.lastWrite(key).ifPresent(steps::tell);
        loser.lastWrite(key).ifPresent(steps::tell);
        TransactionCycle.missed(loser, winner)
                .ifPresent(edge -> Stream.of(edge.from(), edge.to()).forEach(steps::tell));
        loser.writtenKeys()
                .forEach(written -> steps.offer(winner.entries.stream()
                        .filter(entry -> entry.read(written).isPresent())));
    }
}
