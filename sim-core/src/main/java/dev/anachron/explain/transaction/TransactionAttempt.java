package dev.anachron.explain.transaction;

import dev.anachron.base.Action;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Compared;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Ground;
import dev.anachron.spi.internal.TransactionStep.Guard;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.trace.JournalEntry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The journal entries of one attempt at a transaction, in order, with queries for its writes,
 * commit and abort. Attempts are compared by identity.
 */
final class TransactionAttempt {
    final Operation operation;
    final List<JournalEntry> entries = new ArrayList<>();

    TransactionAttempt(Operation operation) {
        this.operation = operation;
    }

    Stream<JournalEntry> all(Class<? extends TransactionStep> kind) {
        return entries.stream().filter(entry -> entry.is(kind));
    }

    Optional<JournalEntry> first(Class<? extends TransactionStep> kind) {
        return all(kind).findFirst();
    }

    /**
     * The decision to commit, or else its first application: the leader of a shard may crash before
     * it has recorded its decision, which the next leader carries out.
     */
    Optional<JournalEntry> commit() {
        return first(Committed.class).or(() -> first(Applied.class));
    }

    /**
     * All commits of the attempt. A copy of its request can run and commit again under the same
     * name.
     */
    Stream<JournalEntry> commits() {
        return commit().stream()
                .flatMap(first -> Stream.concat(
                        Stream.of(first),
                        all(Committed.class)
                                .filter(again -> writes().anyMatch(write ->
                                        first.isBefore(write) && write.isBefore(again)))));
    }

    boolean committed() {
        return commit().isPresent();
    }

    /** The abort of which the attempt's client was told. */
    Optional<JournalEntry> abort() {
        return all(Aborted.class)
                .filter(entry -> ((Aborted) entry.step()).ground() != Ground.GIVEN_UP)
                .findFirst();
    }

    /**
     * The step that ended the attempt without a commit, even if its client had given up by then.
     */
    Optional<JournalEntry> failure() {
        return first(TransactionStep.Victim.class).or(this::abort).or(() -> first(Aborted.class));
    }

    Stream<JournalEntry> writes() {
        return entries.stream().filter(entry -> entry.write().isPresent());
    }

    /** The object of each write, with repetitions. */
    Stream<String> writtenKeys() {
        return writes().map(TransactionCycle::key);
    }

    /** The reads, writes and conditions. */
    Stream<JournalEntry> statements() {
        return entries.stream()
                .filter(entry -> entry.is(Executed.class) || entry.is(Compared.class));
    }

    Optional<JournalEntry> lastWrite(String key) {
        return writes().filter(entry -> entry.write().orElseThrow().key().equals(key))
                .reduce((_, later) -> later);
    }

    /** The number of the attempt's last version of an object; 0 if it made none. */
    long version(String key) {
        Stream<Action> reported = operation.value() instanceof Value.Actions done && committed()
                ? done.actions().stream()
                : Stream.empty();
        return Stream.concat(
                        reported,
                        all(Applied.class)
                                .flatMap(entry -> ((Applied) entry.step()).writes().stream()))
                .filter(write -> write.kind().writes() && write.key().equals(key))
                .reduce((_, later) -> later)
                .map(Action::version)
                .orElse(0L);
    }

    /** The snapshot on which a statement worked. */
    Optional<JournalEntry> snapshot(JournalEntry statement) {
        return all(Snapshot.class)
                .filter(entry -> ((Executed) statement.step()).guard() == Guard.SNAPSHOT)
                .filter(entry -> ((Snapshot) entry.step()).source() != Snapshot.Source.PARTICIPANT
                        || entry.node().equals(statement.node()))
                .findFirst();
    }
}
