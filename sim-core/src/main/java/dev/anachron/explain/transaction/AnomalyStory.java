package dev.anachron.explain.transaction;

import dev.anachron.base.Action;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.explain.TransactionClaim.DirtyRead;
import dev.anachron.explain.TransactionClaim.Missed;
import dev.anachron.explain.TransactionClaim.NoSerialOrder;
import dev.anachron.explain.TransactionClaim.SkewedSnapshot;
import dev.anachron.explain.TransactionClaim.SplitSnapshot;
import dev.anachron.explain.TransactionClaim.Unchecked;
import dev.anachron.explain.transaction.TransactionCycle.Edge;
import dev.anachron.history.Operation;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitWait;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Guard;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Validation;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.TraceEvent.ClockChanged;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the story of an isolation anomaly from the journal of transactions. It looks for a lost
 * commit, a dirty read or a cycle of dependencies, and tells the statements involved and the rule
 * of the isolation level that allowed them.
 */
final class AnomalyStory {
    private static final int CANDIDATES_AT_MOST = 24;

    private final TransactionSteps steps;
    private final TransactionIndex index;

    AnomalyStory(TransactionSteps steps) {
        this.steps = steps;
        this.index = steps.index;
    }

    /** Tells the first explanation that fits these transactions, or else only their statements. */
    void tell(List<Operation> blamed) {
        List<TransactionAttempt> involved = blamed.stream()
                .flatMap(index::attempts)
                .filter(TransactionAttempt::committed)
                .toList();
        List<TransactionAttempt> withNeighbours = withNeighbours(involved);
        LostCommitStory losses = new LostCommitStory(steps);
        boolean explained = losses.tell(involved, involved)
                || tellDirtyRead(involved)
                || tellCycle(TransactionCycle.inOrder(involved))
                || losses.tell(withNeighbours, involved)
                || tellCycle(TransactionCycle.shortest(involved, withNeighbours))
                || tellCycle(
                        TransactionCycle.shortest(withNeighbours, withNeighbours(withNeighbours)));
        if (!explained) {
            involved.forEach(attempt -> attempt.all(Executed.class).forEach(steps::tell));
            involved.forEach(attempt -> attempt.commit().ifPresent(steps::tell));
        }
    }

    /**
     * These attempts, plus those that wrote what they read, or wrote a version next to one that
     * they read or wrote.
     */
    private List<TransactionAttempt> withNeighbours(List<TransactionAttempt> attempts) {
        List<Action> actions = attempts.stream()
                .flatMap(attempt -> attempt.entries.stream())
                .flatMap(entry -> entry.actions().stream())
                .toList();
        Set<List<Object>> adjacentVersions = new LinkedHashSet<>();
        for (TransactionAttempt attempt : attempts) {
            attempt.writtenKeys().forEach(key -> {
                adjacentVersions.add(List.of(key, attempt.version(key) - 1));
                adjacentVersions.add(List.of(key, attempt.version(key) + 1));
            });
        }
        actions.stream()
                .filter(read -> !read.kind().writes())
                .forEach(read -> adjacentVersions.add(List.of(read.key(), read.version() + 1)));
        Stream<TransactionAttempt> next = steps.run.trace().journal().stream()
                .filter(entry -> entry.step() instanceof Applied applied
                        && applied.writes().stream()
                                .anyMatch(write -> adjacentVersions.contains(
                                        List.<Object>of(write.key(), write.version()))))
                .map(index::attempt);
        return Stream.of(
                        attempts.stream(),
                        actions.stream().flatMap(read -> index.writer(read.writer())),
                        next)
                .flatMap(all -> all)
                .filter(TransactionAttempt::committed)
                .distinct()
                .limit(CANDIDATES_AT_MOST)
                .toList();
    }

    private boolean tellDirtyRead(List<TransactionAttempt> readers) {
        for (JournalEntry read :
                readers.stream().flatMap(attempt -> attempt.all(Executed.class)).toList()) {
            Optional<JournalEntry> write = read.actions().stream()
                    .flatMap(seen -> neverCommitted(read, seen).stream())
                    .findFirst();
            if (write.isPresent()) {
                tellDirtyRead(read, write.get());
                return true;
            }
        }
        return false;
    }

    private Optional<JournalEntry> neverCommitted(JournalEntry read, Action seen) {
        return index.writer(seen.writer())
                .flatMap(TransactionAttempt::writes)
                .filter(write -> guard(read) == Guard.READ_UNCOMMITTED
                        && !write.attempt().equals(read.attempt()))
                .filter(write ->
                        write.isBefore(read) && TransactionCycle.key(write).equals(seen.key()))
                .reduce((_, later) -> later)
                .filter(write -> !index.attempt(write).committed()
                        || write.isBefore(
                                index.attempt(write).lastWrite(seen.key()).orElseThrow()));
    }

    private void tellDirtyRead(JournalEntry read, JournalEntry write) {
        TransactionAttempt writer = index.attempt(write);
        steps.tell(write);
        steps.tell(read);
        index.attempt(read).commit().ifPresent(steps::tell);
        writer.lastWrite(TransactionCycle.key(write)).ifPresent(steps::tell);
        Optional<JournalEntry> end = writer.commit()
                .or(() -> writer.first(Victim.class))
                .or(() -> writer.first(Aborted.class));
        end.ifPresent(steps::tell);
        if (end.isEmpty()) {
            steps.run
                    .timeline()
                    .crashes(write.node(), write.atNanos())
                    .findFirst()
                    .ifPresent(crash -> steps.lastsUntil(crash.fromNanos()));
        }
        steps.offer(writer.all(Waited.class));
        steps.offer(Stream.of(writer, index.attempt(read))
                .flatMap(attempt -> attempt.all(Executed.class)));
        steps.conclude(
                at -> new DirtyRead(at, steps.took(read), steps.took(write), writer.committed()));
    }

    private boolean tellCycle(List<Edge> cycle) {
        if (cycle.isEmpty()) {
            return false;
        }
        List<TransactionAttempt> members =
                cycle.stream().map(edge -> index.attempt(edge.from())).toList();
        members.forEach(attempt -> attempt.commit().ifPresent(steps::tell));
        for (Edge edge : cycle) {
            steps.tell(edge.from());
            steps.tell(edge.to());
        }
        List<Edge> misses = cycle.stream()
                .filter(edge -> edge.kind() == Dependency.Kind.MISSED && isUnprotected(edge))
                .toList();
        misses.forEach(edge -> snapshot(edge.from()).ifPresent(steps::tell));
        misses.stream()
                .max(Comparator.comparing(this::isSkewed)
                        .thenComparing(edge ->
                                index.attempt(edge.from()).writes().findAny().isPresent())
                        .thenComparingInt(edge -> commit(edge.from()).index()))
                .ifPresent(edge -> tellMiss(edge, cycle));
        offerContext(cycle, members);
        if (members.size() == 2) {
            members.forEach(attempt -> steps.tellEnd(attempt.operation));
        }
        steps.conclude(at -> new NoSerialOrder(
                at,
                cycle.stream()
                        .map(edge -> new Dependency(
                                edge.kind(), steps.took(edge.from()), steps.took(edge.to())))
                        .toList()));
        return true;
    }

    private void offerContext(List<Edge> cycle, List<TransactionAttempt> members) {
        List<String> keys = cycle.stream()
                .flatMap(edge -> Stream.of(edge.from(), edge.to()))
                .flatMap(entry -> entry.write().stream())
                .map(Action::key)
                .toList();
        steps.offerUses(keys, members.stream());
        steps.offer(members.stream().flatMap(TransactionAttempt::statements));
        steps.offer(members.stream()
                .flatMap(attempt -> attempt.all(Waited.class))
                .filter(wait -> index.others(wait).allMatch(members::contains)));
    }

    /**
     * Whether the reader's isolation level explains why it missed the write. A write after the
     * reader's commit needs no explanation.
     */
    private boolean isUnprotected(Edge miss) {
        boolean beforeCommit = miss.from().isBefore(commit(miss.to()));
        return miss.to().isBefore(commit(miss.from()))
                && switch (guard(miss.from())) {
                    case SNAPSHOT ->
                        snapshot(miss.from())
                                .filter(snapshot ->
                                        TransactionCycle.isOlder(snapshot, commit(miss.to())))
                                .isPresent();
                    case READ_COMMITTED -> true;
                    case READ_UNCOMMITTED, SHORT_LOCK -> beforeCommit;
                    case FOUND_LOCKS ->
                        beforeCommit
                                && miss.from()
                                        .read(TransactionCycle.key(miss.to()))
                                        .isEmpty();
                    case READ_LOCK, WRITE_LOCK -> false;
                };
    }

    private boolean isSkewed(Edge miss) {
        return snapshot(miss.from())
                .filter(snapshot -> ((Snapshot) snapshot.step()).source() == Snapshot.Source.CLOCK
                        && commit(miss.to()).isBefore(snapshot))
                .isPresent();
    }

    private void tellMiss(Edge miss, List<Edge> cycle) {
        Optional<JournalEntry> snapshot = snapshot(miss.from());
        JournalEntry commit = commit(miss.to());
        steps.conclude(at -> new Missed(
                at,
                steps.took(miss.from()),
                steps.took(miss.to()),
                steps.took(commit),
                snapshot.map(steps::took).orElse(null)));
        if (isSkewed(miss)) {
            tellClocks(snapshot.orElseThrow(), commit);
        } else if (snapshot.isPresent() && !tellSplit(cycle) && snapshot.get().isBefore(commit)) {
            JournalEntry readerCommit = commit(miss.from());
            if (commit.isBefore(readerCommit)
                    && readerCommit.step() instanceof Committed done
                    && done.validation() != Validation.READS_AND_WRITES) {
                steps.conclude(at -> new Unchecked(at, steps.took(readerCommit)));
            }
        }
    }

    /**
     * Tells if a transaction read from two nodes whose snapshots disagreed about one commit;
     * returns whether it did.
     */
    private boolean tellSplit(List<Edge> cycle) {
        for (int i = 0; i < cycle.size(); i++) {
            Edge incoming = cycle.get(i);
            Edge outgoing = cycle.get((i + 1) % cycle.size());
            if (incoming.kind() == Dependency.Kind.EARLIER
                    || incoming.kind() == Dependency.Kind.MISSED
                    || outgoing.kind() != Dependency.Kind.MISSED) {
                continue;
            }
            List<JournalEntry> parts = Stream.of(incoming.to(), outgoing.from())
                    .flatMap(read -> snapshot(read).stream())
                    .distinct()
                    .sorted(Comparator.comparingInt(JournalEntry::index))
                    .toList();
            if (parts.size() == 2
                    && !TransactionCycle.isOlder(
                            snapshot(incoming.to()).orElseThrow(), commit(outgoing.to()))) {
                parts.forEach(steps::tell);
                steps.conclude(at ->
                        new SplitSnapshot(at, steps.took(parts.get(0)), steps.took(parts.get(1))));
                return true;
            }
        }
        return false;
    }

    private void tellClocks(JournalEntry snapshot, JournalEntry commit) {
        Clocks clocks = new Clocks();
        steps.run.trace().of(ClockChanged.class).forEach(clocks::take);
        Optional<JournalEntry> wait = index.attempt(commit).first(CommitWait.class);
        wait.ifPresent(steps::tell);
        JournalEntry stamp = wait.orElse(commit);
        long behindNanos =
                snapshot.atNanos() - clocks.shown(snapshot.node(), true, snapshot.atNanos());
        long aheadNanos = clocks.shown(commit.node(), true, stamp.atNanos()) - stamp.atNanos();
        steps.conclude(at -> new SkewedSnapshot(
                at,
                steps.took(snapshot),
                steps.took(commit),
                behindNanos,
                aheadNanos,
                wait.isPresent()));
    }

    private Optional<JournalEntry> snapshot(JournalEntry statement) {
        return index.attempt(statement).snapshot(statement);
    }

    private JournalEntry commit(JournalEntry step) {
        return index.attempt(step).commit().orElseThrow();
    }

    private static Guard guard(JournalEntry statement) {
        return ((Executed) statement.step()).guard();
    }
}
