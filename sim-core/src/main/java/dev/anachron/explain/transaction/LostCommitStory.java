package dev.anachron.explain.transaction;

import dev.anachron.base.Action;
import dev.anachron.explain.TransactionClaim.CommittedTwice;
import dev.anachron.explain.TransactionClaim.Forgotten;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.internal.TransactionStep.AbortChosen;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitIgnored;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Decision;
import dev.anachron.spi.internal.TransactionStep.Inquired;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.PresumedAbort;
import dev.anachron.spi.internal.TransactionStep.RolledBack;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Adds to a story how a node forgot a vote, a decision or a commit, so that a transaction took
 * effect in part, not at all, or twice.
 */
public record LostCommitStory(TransactionSteps steps) {
    /**
     * Tells of the first suspect whose commit was lost or repeated; returns false if there is none.
     *
     * @param witnesses the attempts whose statements may show the damage
     */
    boolean tell(List<TransactionAttempt> suspects, List<TransactionAttempt> witnesses) {
        for (TransactionAttempt suspect : suspects) {
            if (tellLoss(suspect) || tellRepetition(suspect.operation)) {
                List<String> keys = suspect.writtenKeys().toList();
                steps.offerUses(
                        keys, witnesses.stream().filter(attempt -> !attempt.equals(suspect)));
                return true;
            }
        }
        return false;
    }

    /** Whether some writes of an attempt are in the final state, and others are not. */
    boolean isPartial(TransactionAttempt attempt) {
        return attempt.writes().anyMatch(this::isGone) && !attempt.writes().allMatch(this::isGone);
    }

    private boolean isGone(JournalEntry statement) {
        Action write = statement.write().orElseThrow();
        FinalState state = steps.run.trace().aftermath().finalState();
        return state != null
                && !(state.objects().containsKey(write.key())
                        && state.objects().get(write.key()).writers().contains(write.writer()));
    }

    private boolean tellLoss(TransactionAttempt attempt) {
        JournalEntry write = attempt.writes().filter(this::isGone).findFirst().orElse(null);
        JournalEntry step = write == null ? null : forgottenStep(attempt, write).orElse(null);
        if (write == null || step == null) {
            return false;
        }
        steps.tell(write);
        steps.tell(step);
        attempt.commit().ifPresent(steps::tell);
        if (!step.is(Applied.class)) {
            tellCommit(attempt, steps);
        }
        steps.offer(attempt.writes());
        steps.offer(attempt.all(Applied.class));
        Optional<Span<ProcessChanged>> bufferCrash = bufferLoss(step).filter(_ -> isLogged(step));
        bufferCrash
                .or(() -> crashesAfter(step).findFirst())
                .ifPresent(crash -> steps.lastsUntil(
                        crash.ended() == null ? crash.fromNanos() : crash.toNanos()));

        boolean unflushed = bufferCrash.isPresent()
                && !steps.run.trace().shards().divided()
                && steps.story.faults().areDisksSound();
        steps.conclude(at -> new Forgotten(
                at,
                steps.took(write),
                steps.took(step),
                unflushed,
                bufferCrash
                        .filter(crash -> steps.story.faults().isPowerCut(crash.began()))
                        .isPresent(),
                isPartial(attempt)));
        return true;
    }

    /**
     * The step whose loss explains a missing write: its application, the vote or the decision;
     * empty if the journal does not show which.
     */
    private Optional<JournalEntry> forgottenStep(TransactionAttempt attempt, JournalEntry write) {
        Optional<JournalEntry> applied = attempt.all(Applied.class)
                .filter(entry -> ((Applied) entry.step())
                        .writes().stream()
                                .map(Action::key)
                                .anyMatch(TransactionCycle.key(write)::equals))
                .findFirst();
        Optional<JournalEntry> decision = attempt.first(Committed.class);
        Optional<JournalEntry> vote = attempt.all(Voted.class)
                .filter(entry -> entry.node().equals(write.node()))
                .findFirst();
        if (applied.isPresent() || attempt.first(RolledBack.class).isPresent()) {
            return applied.or(() -> decision);
        }
        List<JournalEntry> losable = Stream.concat(vote.stream(), decision.stream())
                .filter(entry -> !isLogged(entry) || bufferLoss(entry).isPresent())
                .toList();
        return attempt.first(CommitIgnored.class).isPresent()
                        && attempt.first(PresumedAbort.class).isEmpty()
                ? vote
                : losable.size() == 1 ? Optional.of(losable.getFirst()) : Optional.empty();
    }

    private Stream<Span<ProcessChanged>> crashesAfter(JournalEntry step) {
        return steps.run.timeline().crashes(step.node(), step.atNanos());
    }

    /** The first crash after a step that took the unflushed writes of its node. */
    private Optional<Span<ProcessChanged>> bufferLoss(JournalEntry step) {
        return crashesAfter(step)
                .filter(crash -> steps.story.faults().losesBuffer(crash.began()))
                .findFirst();
    }

    /**
     * Whether the node wrote a step to its disk. A vote or a decision may be kept in memory only.
     */
    public static boolean isLogged(JournalEntry entry) {
        return entry.step() instanceof Voted vote
                ? vote.logged()
                : !(entry.step() instanceof Committed commit
                        && commit.decision() == Decision.MEMORY);
    }

    private boolean tellRepetition(Operation operation) {
        List<TransactionAttempt> both = steps.index
                .attempts(operation)
                .filter(attempt ->
                        attempt.committed() && attempt.writes().findAny().isPresent())
                .limit(2)
                .toList();
        List<JournalEntry> commits = both.stream()
                .flatMap(TransactionAttempt::commits)
                .sorted(Comparator.comparingInt(JournalEntry::index))
                .limit(2)
                .toList();
        if (commits.size() < 2) {
            return false;
        }
        commits.forEach(steps::tell);
        steps.offer(both.stream().flatMap(TransactionAttempt::writes));
        steps.conclude(at ->
                new CommittedTwice(at, steps.took(commits.get(0)), steps.took(commits.get(1))));
        return true;
    }

    /** Tells both phases of a commit, without repetitions. */
    static void tellCommit(TransactionAttempt attempt, TransactionSteps steps) {
        Stream.of(
                        Prepared.class,
                        Committed.class,
                        Aborted.class,
                        Inquired.class,
                        PresumedAbort.class,
                        AbortChosen.class,
                        CommitWait.class)
                .forEach(kind -> attempt.first(kind).ifPresent(steps::tell));
        List<JournalEntry> votes = attempt.all(Voted.class).toList();
        votes.forEach(steps::tell);
        attempt.all(Applied.class).forEach(steps::tell);
        attempt.all(RolledBack.class).forEach(steps::tell);
        if (attempt.all(Applied.class).count() < votes.size()) {
            Function<JournalEntry, Object> place = entry -> steps.lockPlace(entry.node());
            attempt.all(CommitIgnored.class)
                    .filter(entry -> votes.stream().map(place).anyMatch(place.apply(entry)::equals)
                            && attempt.all(Applied.class)
                                    .map(place)
                                    .noneMatch(place.apply(entry)::equals))
                    .limit(1)
                    .forEach(steps::tell);
        }
    }
}
