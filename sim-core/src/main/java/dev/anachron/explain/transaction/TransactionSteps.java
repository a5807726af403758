package dev.anachron.explain.transaction;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.TransactionClaim.GaveUp;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.Retried;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.explain.TransactionClaim.Undelivered;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects a story about transactions. Callers {@link #tell} the journal entries that it needs and
 * {@link #offer} optional ones, which are included while the story is short. {@link #end} adds
 * retries, lost messages and conclusions, and returns the claims.
 */
final class TransactionSteps {
    /** Offered steps are told only while the story has at most this many. */
    private static final int STEPS_AT_MOST = 13;

    final Dossier run;
    final TransactionIndex index;
    final StoryBuilder story;
    private final SortedMap<Integer, JournalEntry> selected = new TreeMap<>();
    private final List<List<JournalEntry>> offers = new ArrayList<>();
    private final Set<Operation> retried = new LinkedHashSet<>();
    private final List<LongFunction<Claim>> conclusions = new ArrayList<>();
    private long untilNanos;

    TransactionSteps(Dossier run) {
        this.run = run;
        this.index = TransactionIndex.of(run);
        this.story = new StoryBuilder(run);
    }

    void tell(JournalEntry entry) {
        selected.put(entry.index(), entry);
    }

    /**
     * Offers optional steps. They are included together or not at all, and earlier offers are
     * considered first.
     */
    void offer(Stream<JournalEntry> entries) {
        offers.add(entries.toList());
    }

    /** Offers the steps in which some attempts read or wrote one of these objects. */
    void offerUses(List<String> keys, Stream<TransactionAttempt> attempts) {
        offer(attempts.flatMap(attempt -> attempt.entries.stream())
                .filter(entry ->
                        entry.actions().stream().anyMatch(action -> keys.contains(action.key()))));
    }

    /** Adds a conclusion, given the time of the last step. */
    void conclude(LongFunction<Claim> conclusion) {
        conclusions.add(conclusion);
    }

    /** Faults up to this moment belong to the story, even after its last step. */
    void lastsUntil(long nanos) {
        untilNanos = Math.max(untilNanos, nanos);
    }

    /** Tells how a transaction ended, after all its retries. */
    void tellEnd(Operation operation) {
        if (index.covers(operation.returnedNanos())) {
            retried.add(operation);
            committed(operation).flatMap(TransactionAttempt::commit).ifPresent(this::tell);
        }
    }

    Optional<TransactionAttempt> committed(Operation operation) {
        return index.attempts(operation).filter(TransactionAttempt::committed).findFirst();
    }

    /** The owner of a node's locks: its shard, or else the node itself. */
    Object lockPlace(NodeId node) {
        Shards shards = run.trace().shards();
        return shards.divided() ? shards.of(node) : node;
    }

    /** The claim for one journal entry. */
    TransactionStepClaim took(JournalEntry entry) {
        return new TransactionStepClaim(
                named(index.attempt(entry).operation),
                entry,
                index.others(entry).map(other -> named(other.operation)).toList());
    }

    private Named named(Operation operation) {
        return new Named(TransactionNumbers.of(run).of(operation.id()), operation);
    }

    /** The story; empty if no step was told. */
    List<Claim> end() {
        for (List<JournalEntry> more : offers) {
            long untold = more.stream()
                    .filter(entry -> !selected.containsKey(entry.index()))
                    .count();
            if (selected.size() + untold <= STEPS_AT_MOST) {
                more.forEach(this::tell);
            }
        }
        if (selected.isEmpty()) {
            return List.of();
        }
        List<TransactionStepClaim> steps =
                selected.values().stream().map(this::took).toList();
        retried.forEach(this::addRetry);
        steps.forEach(story::add);
        if (!run.timeline().faults().isEmpty()) {
            followMessages(steps);
        }
        long sinceNanos = steps.stream()
                .mapToLong(step -> step.operation().invokedNanos())
                .min()
                .orElseThrow();
        List<Claim> all =
                new ArrayList<>(story.end(sinceNanos, story.latestNanos(untilNanos), null));
        all.sort(Comparator.comparingLong(Claim::atNanos)
                .thenComparing(claim -> !isLastBeforeStop(claim)));
        long endNanos = Math.max(untilNanos, all.getLast().atNanos());
        conclusions.forEach(conclusion -> all.add(conclusion.apply(endNanos)));
        return Collections.unmodifiableList(all);
    }

    /**
     * Whether a node crashed in the instant of this step. The step may have triggered the crash, so
     * it is told first.
     */
    private boolean isLastBeforeStop(Claim claim) {
        return claim instanceof TransactionStepClaim took
                && run.timeline()
                        .crashes(took.entry().node(), 0)
                        .anyMatch(crash -> crash.fromNanos() == took.atNanos());
    }

    private void addRetry(Operation operation) {
        Optional<TransactionAttempt> last = committed(operation);
        long atNanos = last.map(attempt -> attempt.entries.getFirst().atNanos())
                .orElse(operation.returnedNanos());
        long aborts = index.attempts(operation)
                .flatMap(attempt -> attempt.abort().stream())
                .filter(abort -> abort.atNanos() <= atNanos)
                .count();
        if (last.isPresent() && aborts > 0) {
            story.add(new Retried(
                    atNanos, named(operation), aborts, othersCommitted(operation, atNanos)));
        } else if (last.isEmpty() && !operation.ok() && atNanos != SimTime.NEVER) {
            story.add(new GaveUp(atNanos, named(operation), aborts));
        }
    }

    private boolean othersCommitted(Operation operation, long retryNanos) {
        return run.history().operations().stream()
                .filter(other -> other.ok()
                        && !other.command().readsOnly()
                        && other.invokedNanos() > operation.invokedNanos()
                        && other.returnedNanos() <= retryNanos)
                .anyMatch(other -> selected.values().stream()
                        .noneMatch(entry -> index.attempt(entry).operation.id() == other.id()));
    }

    /** Finds the late messages behind the steps, and the votes and decisions that were lost. */
    private void followMessages(List<TransactionStepClaim> steps) {
        Set<Integer> causes = steps.stream()
                .map(step -> step.entry().cause())
                .filter(cause -> cause != TraceEvent.NO_INPUT)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<Integer> followed = new TreeSet<>();
        Map<Long, TransactionStepClaim> underWay = new TreeMap<>();
        long lastNanos = story.latestNanos(untilNanos);
        for (TraceEvent event : run.trace().events()) {
            if (event.atNanos() > lastNanos) {
                break;
            }
            if (event instanceof Dropped lost && underWay.containsKey(lost.id())) {
                story.add(new Undelivered(underWay.remove(lost.id()), lost));
            } else if (causes.contains(event.cause())) {
                if (followed.add(event.cause())) {
                    story.goBackFrom(event);
                }
                if (event instanceof Sent sent) {
                    steps.stream()
                            .filter(step -> carries(sent, step.entry()))
                            .forEach(step -> underWay.put(sent.id(), step));
                }
            }
        }
    }

    private boolean carries(Sent sent, JournalEntry entry) {
        return sent.cause() == entry.cause()
                && (entry.is(Voted.class) || entry.is(Committed.class))
                && index.attempt(entry)
                        .all(entry.is(Voted.class) ? Prepared.class : Voted.class)
                        .anyMatch(other -> other.node().equals(sent.to())
                                && selected.containsKey(other.index()));
    }
}
