package dev.anachron.explain.transaction;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.TransactionClaim.Blocked;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.AbortChosen;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Inquired;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.PresumedAbort;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds to a story that a client waited for the locks of another transaction (the <i>holder</i>),
 * and what kept the holder from ending.
 */
final class BlockingStory {
    private final TransactionSteps steps;
    private final LockWaits locks;

    /** The waits of one client behind one holder. */
    record Queue(TransactionAttempt holder, List<JournalEntry> waits, long untilNanos) {
        JournalEntry first() {
            return waits.getFirst();
        }

        long nanos() {
            return untilNanos - first().atNanos();
        }

        long middleNanos() {
            return first().atNanos() + nanos() / 2;
        }
    }

    BlockingStory(TransactionSteps steps) {
        this.steps = steps;
        this.locks = new LockWaits(steps.index, steps.run);
    }

    /** The longest time for which one holder kept a client of these attempts waiting. */
    Optional<Queue> longest(Stream<TransactionAttempt> waiters) {
        Map<List<Object>, Queue> queues = new LinkedHashMap<>();
        for (JournalEntry wait : waiters.flatMap(attempt -> attempt.all(Waited.class))
                .filter(entry -> ((Waited) entry.step()).held())
                .sorted(Comparator.comparingInt(JournalEntry::index))
                .toList()) {
            for (TransactionAttempt holder : steps.index.others(wait).toList()) {
                List<Object> pair =
                        List.of(wait.attempt().client(), holder, steps.lockPlace(wait.node()));
                Queue before = queues.getOrDefault(pair, new Queue(holder, new ArrayList<>(), 0));
                long releasedNanos = locks.release(holder, wait)
                        .map(JournalEntry::atNanos)
                        .orElse(SimTime.NEVER);
                before.waits().add(wait);
                long untilNanos = Math.max(
                        before.untilNanos(), Math.min(locks.endNanos(wait), releasedNanos));
                queues.put(pair, new Queue(holder, before.waits(), untilNanos));
            }
        }
        return queues.values().stream()
                .filter(queue -> queue.nanos() > 0 && steps.index.covers(queue.untilNanos()))
                .max(Comparator.comparingLong(Queue::nanos));
    }

    /** Whether the journal shows what the holder was waiting for. */
    boolean explains(Queue queue) {
        return obstacle(queue).isPresent();
    }

    /**
     * What held up the holder at the middle of the wait: a wait of its own, a vote without a
     * decision, or a silent coordinator.
     */
    private Optional<JournalEntry> obstacle(Queue queue) {
        long atNanos = queue.middleNanos();
        TransactionAttempt holder = queue.holder();
        return holder.entries.stream()
                .filter(entry -> entry.atNanos() <= atNanos && endNanos(entry) >= atNanos)
                .findFirst()
                .or(() -> holder.all(Voted.class)
                        .filter(vote -> vote.atNanos() <= atNanos
                                && isSamePlace(vote.node(), queue.first().node()))
                        .findFirst())
                .or(() -> locks.release(holder, queue.first())
                        .filter(end -> end.is(Abandoned.class)));
    }

    private boolean isSamePlace(NodeId node, NodeId other) {
        return steps.lockPlace(node).equals(steps.lockPlace(other));
    }

    /** The end of a step that takes time; otherwise -1. */
    private long endNanos(JournalEntry entry) {
        if (entry.step() instanceof Slept sleep
                && steps.index.attempt(entry).first(Abandoned.class).isEmpty()) {
            return entry.atNanos() + sleep.nanos();
        } else if (entry.step() instanceof CommitWait wait) {
            return entry.atNanos() + wait.nanos();
        }
        return entry.is(Waited.class) ? locks.endNanos(entry) : -1;
    }

    /**
     * Tells a client's wait. If the holder was itself waiting for a lock, that wait is told first.
     */
    void tell(Queue queue) {
        obstacle(queue)
                .filter(step -> step.is(Waited.class))
                .flatMap(wait -> longest(Stream.of(queue.holder())))
                .ifPresent(this::tellOne);
        tellOne(queue);
    }

    private Optional<ProcessChanged> stop(Queue queue, JournalEntry obstacle) {
        return coordinator(queue.holder(), obstacle)
                .map(node -> steps.run.timeline().stop(node, queue.middleNanos()))
                .map(Span::began);
    }

    private void tellOne(Queue queue) {
        JournalEntry wait = queue.first();
        TransactionAttempt holder = queue.holder();
        Optional<JournalEntry> taking = locks.taking(holder, wait);
        JournalEntry obstacle = obstacle(queue).or(() -> taking).orElse(null);
        steps.tell(wait);
        if (obstacle == null) {
            return;
        }
        taking.ifPresent(steps::tell);
        steps.tell(obstacle);
        locks.end(wait).ifPresent(steps::tell);
        steps.tellEnd(steps.index.attempt(wait).operation);
        if (obstacle.is(Voted.class)) {
            tellDoubt(holder, obstacle, wait);
        } else {
            holder.commit().or(holder::abort).ifPresent(steps::tell);
            steps.offer(holder.all(Executed.class));
        }
        steps.lastsUntil(queue.untilNanos());
        ProcessChanged stop = stop(queue, obstacle).orElse(null);
        long attempts =
                queue.waits().stream().map(JournalEntry::attempt).distinct().count();
        steps.conclude(at -> new Blocked(
                at, steps.took(wait), queue.untilNanos(), attempts, steps.took(obstacle), stop));
    }

    /** Tells the steps of a two-phase commit that concern the participant with the lock. */
    private void tellDoubt(TransactionAttempt holder, JournalEntry vote, JournalEntry wait) {
        Stream.of(Prepared.class, Committed.class, Aborted.class, AbortChosen.class)
                .forEach(kind -> holder.first(kind).ifPresent(steps::tell));
        holder.all(Inquired.class)
                .filter(entry -> isSamePlace(entry.node(), vote.node()))
                .limit(1)
                .forEach(steps::tell);
        locks.release(holder, wait).ifPresent(release -> {
            steps.tell(release);
            holder.all(PresumedAbort.class)
                    .filter(entry -> entry.isBefore(release) && holder.abort().isEmpty())
                    .reduce((_, later) -> later)
                    .ifPresent(steps::tell);
        });
    }

    private static Optional<NodeId> coordinator(TransactionAttempt holder, JournalEntry obstacle) {
        return obstacle.step() instanceof Abandoned abandoned
                ? Optional.of(abandoned.coordinator())
                : holder.first(Prepared.class)
                        .filter(prepare -> obstacle.is(Voted.class))
                        .map(JournalEntry::node);
    }
}
