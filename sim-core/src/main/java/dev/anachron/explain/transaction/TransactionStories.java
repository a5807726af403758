package dev.anachron.explain.transaction;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.measure.MissingMoney;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.TransactionClaim.OwnWait;
import dev.anachron.history.Operation;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Inquired;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entry to stories about transactions whose nodes keep a journal. It chooses among the stories
 * of an anomaly, an abort, a wait for locks and a lost commit, for a violation or for a run that
 * broke no promise.
 */
public final class TransactionStories {

    /** A run with at most this many transactions can be shown as a whole. */
    private static final int FEW_TRANSACTIONS = 6;

    private TransactionStories() {}

    /** The story of a violation; empty if a general story is better. */
    public static List<Claim> of(Violation violation, Dossier run) {
        if (run.trace().journal().isEmpty()) {
            return List.of();
        }
        TransactionSteps steps = newSteps(run);
        switch (violation) {
            case Violation.Plain.ABORTS -> new AbortStory(steps).tellCommonest();
            case Violation.Plain.MISSING_MONEY -> tellMissingMoney(steps);
            case Violation.Outage outage -> tellWait(outage.client(), outage.time(), steps);
            case Violation.Conflict conflict ->
                tellAnomaly(conflict.kind(), conflict.operations(), steps);
            case Violation.LostWrite lost ->
                tellAnomaly(Violation.Conflict.Kind.CYCLE, List.of(lost.write()), steps);
            default -> {}
        }
        return steps.end();
    }

    /**
     * How the transactions of a short run met, whether or not a promise broke; empty for other
     * runs.
     */
    public static List<Claim> ofScript(Dossier run) {
        if (run.trace().journal().isEmpty()
                || run.history().operations().size() > FEW_TRANSACTIONS) {
            return List.of();
        }
        TransactionSteps steps = newSteps(run);
        if (!new AbortStory(steps).tellCommonest()) {
            tellWaits(steps.index.all().toList(), steps);
            offerSteps(steps.index.all().toList(), steps);
        }
        return steps.end();
    }

    /**
     * How the store kept two transactions apart by an abort, and the retry; empty if it never did.
     */
    public static List<Claim> ofConflict(Dossier run) {
        TransactionSteps steps = newSteps(run);
        new AbortStory(steps).tellFirstConflict();
        return steps.end();
    }

    /** How these transactions ran, with their first abort or else their longest wait. */
    public static List<Claim> ofTransactions(List<Operation> operations, Dossier run) {
        TransactionSteps steps = newSteps(run);
        List<TransactionAttempt> attempts =
                operations.stream().flatMap(steps.index::attempts).toList();
        attempts.forEach(attempt -> attempt.commit().ifPresent(steps::tell));
        // A transaction that only reads would seem to have done nothing.
        operations.stream()
                .filter(operation -> operation.command() instanceof Command.Transaction all
                        && all.statements().stream().noneMatch(Statement::writes))
                .flatMap(steps.index::attempts)
                .forEach(attempt -> attempt.all(Executed.class).limit(2).forEach(steps::tell));
        attempts.stream()
                .filter(attempt -> attempt.abort().isPresent())
                .findFirst()
                .ifPresentOrElse(new AbortStory(steps)::tell, () -> tellWaits(attempts, steps));
        offerSteps(attempts, steps);
        return steps.end();
    }

    private static void tellWaits(List<TransactionAttempt> attempts, TransactionSteps steps) {
        BlockingStory blocking = new BlockingStory(steps);
        blocking.longest(attempts.stream()).ifPresent(blocking::tell);
        attempts.stream()
                .filter(attempt -> attempt.first(Inquired.class).isPresent()
                        || (steps.run.history().operations().size() == 1
                                && attempt.all(Voted.class).count() > 1))
                .limit(1)
                .forEach(attempt -> LostCommitStory.tellCommit(attempt, steps));
    }

    private static void offerSteps(List<TransactionAttempt> attempts, TransactionSteps steps) {
        steps.offer(attempts.stream()
                .flatMap(attempt ->
                        Stream.concat(attempt.all(Executed.class), attempt.commit().stream())));
        attempts.forEach(attempt -> steps.offer(Stream.of(
                        attempt.all(Snapshot.class),
                        attempt.statements(),
                        attempt.all(CommitWait.class),
                        attempt.commit().stream())
                .flatMap(some -> some)));
    }

    /**
     * Starts a story. The transactions of a short run are numbered first, so that T1 is the same
     * one in every story.
     */
    private static TransactionSteps newSteps(Dossier run) {
        if (run.history().operations().size() <= FEW_TRANSACTIONS) {
            run.history()
                    .operations()
                    .forEach(operation -> TransactionNumbers.of(run).of(operation.id()));
        }
        return new TransactionSteps(run);
    }

    private static void tellAnomaly(
            Violation.Conflict.Kind kind, List<Operation> blamed, TransactionSteps steps) {
        if (blamed.stream().allMatch(operation -> steps.index.covers(operation.returnedNanos()))
                && (kind != Violation.Conflict.Kind.WRONG_TOTAL
                        || !tellHalfCommit(blamed.getLast().returnedNanos(), steps))) {
            Optional<Operation> culprit = kind == Violation.Conflict.Kind.OVERDRAFT
                    ? overdrawer(steps)
                    : Optional.empty();
            new AnomalyStory(steps).tell(culprit.map(List::of).orElse(blamed));
        }
    }

    /**
     * Tells of a commit that took effect in part; returns whether there is one. A transfer that is
     * lost as a whole changes no total.
     */
    private static boolean tellHalfCommit(long beforeNanos, TransactionSteps steps) {
        LostCommitStory losses = new LostCommitStory(steps);
        return steps.run.timeline().stops().stream()
                        .anyMatch(stop -> stop.fromNanos() < beforeNanos)
                && losses.tell(
                        steps.index
                                .all()
                                .filter(attempt -> attempt.operation.invokedNanos() < beforeNanos
                                        && losses.isPartial(attempt))
                                .toList(),
                        List.of());
    }

    /** The first transfer that took too much from an account. */
    private static Optional<Operation> overdrawer(TransactionSteps steps) {
        return steps.run.trace().journal().stream()
                .filter(entry -> entry.write()
                        .filter(write ->
                                write.value() instanceof Value.Int balance && balance.number() < 0)
                        .isPresent())
                .map(steps.index::attempt)
                .filter(TransactionAttempt::committed)
                .map(attempt -> attempt.operation)
                .findFirst();
    }

    /** Money vanishes with half a commit, or with a lost update. */
    private static void tellMissingMoney(TransactionSteps steps) {
        if (Math.abs(new MissingMoney().measure(steps.run)) > 0
                && !tellHalfCommit(SimTime.NEVER, steps)) {
            steps.run.trace().journal().stream()
                    .filter(entry -> entry.is(Applied.class))
                    .map(steps.index::attempt)
                    .filter(TransactionStories::skippedVersion)
                    .limit(1)
                    .forEach(attempt -> new AnomalyStory(steps).tell(List.of(attempt.operation)));
        }
    }

    /** Whether an attempt replaced another version of an object than the one that it had read. */
    private static boolean skippedVersion(TransactionAttempt attempt) {
        for (String key : attempt.writtenKeys().toList()) {
            long ownVersions = attempt.writtenKeys().filter(key::equals).count();
            Optional<Action> read = attempt.entries.stream()
                    .flatMap(entry -> entry.read(key).stream())
                    .findFirst();
            if (read.isPresent() && read.get().version() + ownVersions < attempt.version(key)) {
                return true;
            }
        }
        return false;
    }

    /** Tells what took at least half of a wait, if other transactions or its own statements did. */
    private static void tellWait(NodeId client, Interval wait, TransactionSteps steps) {
        List<TransactionAttempt> clientsAttempts = steps.index
                .all()
                .filter(attempt -> attempt.operation.client().owner().equals(client.owner())
                        && attempt.operation.invokedNanos() < wait.toNanos()
                        && attempt.operation.returnedNanos() > wait.fromNanos())
                .toList();
        BlockingStory blocking = new BlockingStory(steps);
        // An outage goes on after a late answer, so the transaction that took most of it explains
        // it.
        long explainedNanos = clientsAttempts.stream()
                .mapToLong(attempt -> wait.overlapNanos(
                        attempt.operation.invokedNanos(), attempt.operation.returnedNanos()))
                .filter(nanos -> 2 * nanos >= wait.nanos())
                .max()
                .orElse(wait.nanos());
        Optional<BlockingStory.Queue> queue = blocking.longest(clientsAttempts.stream())
                .filter(longest -> 2 * longest.nanos() >= explainedNanos);
        if (!steps.index.covers(wait.toNanos())
                || tellConflicts(clientsAttempts, wait, explainedNanos, steps)) {
            return;
        }
        if (queue.isPresent() && (blocking.explains(queue.get()) || isWithoutFaults(wait, steps))) {
            blocking.tell(queue.get());
        } else if (!new AbortStory(steps).tellMissingVotes(clientsAttempts, explainedNanos)) {
            clientsAttempts.stream()
                    .flatMap(attempt -> attempt.all(Slept.class))
                    .filter(sleep -> 2 * ((Slept) sleep.step()).nanos()
                            >= Math.max(explainedNanos, waitedNanos(sleep, steps)))
                    .limit(1)
                    .forEach(sleep -> tellOwnWait(sleep, steps));
        }
    }

    /**
     * Tells the conflict that cost a client most time, if conflicts took half of its wait; returns
     * whether they did. Surviving a deadlock counts, too.
     */
    private static boolean tellConflicts(
            List<TransactionAttempt> clientsAttempts,
            Interval wait,
            long explainedNanos,
            TransactionSteps steps) {
        AbortStory aborts = new AbortStory(steps);
        LockWaits locks = new LockWaits(steps.index, steps.run);
        boolean undisturbed = isWithoutFaults(wait, steps);
        Map<TransactionAttempt, Long> lostNanos = new LinkedHashMap<>();
        for (int i = 0; i < clientsAttempts.size(); i++) {
            TransactionAttempt current = clientsAttempts.get(i);
            Optional<TransactionAttempt> loser = aborts.isConflict(current)
                    ? Optional.of(current)
                    : current.all(Waited.class)
                            .flatMap(entry -> steps.index
                                    .others(entry)
                                    .filter(other -> locks.deadlock(other).contains(entry)))
                            .findFirst();
            if (loser.isPresent()) {

                long nextNanos = i + 1 < clientsAttempts.size()
                        ? clientsAttempts.get(i + 1).entries.getFirst().atNanos()
                        : wait.toNanos();
                long nanos = undisturbed && !current.committed()
                        ? nextNanos - current.entries.getFirst().atNanos()
                        : current.all(Waited.class)
                                .mapToLong(entry -> locks.endNanos(entry) - entry.atNanos())
                                .sum();
                lostNanos.merge(loser.get(), nanos, Long::sum);
            }
        }
        if (lostNanos.isEmpty()
                || 2 * lostNanos.values().stream().reduce(0L, Long::sum) < explainedNanos) {
            return false;
        }
        aborts.tell(Collections.max(lostNanos.entrySet(), Map.Entry.comparingByValue())
                .getKey());
        return true;
    }

    private static boolean isWithoutFaults(Interval wait, TransactionSteps steps) {
        return steps.story.faults().strikes(wait.fromNanos(), wait.toNanos()).isEmpty();
    }

    private static void tellOwnWait(JournalEntry sleep, TransactionSteps steps) {
        TransactionAttempt sleeper = steps.index.attempt(sleep);
        steps.tell(sleep);
        steps.tellEnd(sleeper.operation);
        steps.offer(sleeper.statements());
        steps.conclude(at -> new OwnWait(at, steps.took(sleep), waitedNanos(sleep, steps)));
        BlockingStory blocking = new BlockingStory(steps);
        blocking.longest(steps.index
                        .all()
                        .filter(attempt -> attempt.all(Waited.class)
                                .flatMap(steps.index::others)
                                .anyMatch(sleeper::equals)))
                .filter(queue -> queue.holder().equals(sleeper))
                .ifPresent(blocking::tell);
    }

    private static long waitedNanos(JournalEntry step, TransactionSteps steps) {
        Operation operation = steps.index.attempt(step).operation;
        return Math.min(operation.returnedNanos(), steps.run.trace().endNanos())
                - operation.invokedNanos();
    }
}
