package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitIgnored;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Decision;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Ground;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Saved;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the steps of transactions with the journal, and the journal with the events of the
 * trace.
 */
record JournalAuditor(Dossier run) {
    boolean isTrue(TransactionStepClaim took) {
        JournalEntry entry = took.entry();
        List<AttemptId> others = entry.step() instanceof Waited wait
                ? wait.blockers().stream()
                        .filter(id -> of(id).findAny().isPresent())
                        .toList()
                : all().filter(one -> entry.step() instanceof Aborted abort
                                && one.write()
                                        .filter(write -> write.writer().equals(abort.writer()))
                                        .isPresent())
                        .map(JournalEntry::attempt)
                        .limit(1)
                        .toList();
        return run.trace().journal().contains(entry)
                && took.who().equals(named(entry.attempt()))
                && took.others().equals(others.stream().map(this::named).toList())
                && agreesWithEvents(entry);
    }

    /** Whether the steps are true, and the moment is that of an event that is not before them. */
    boolean precede(long atNanos, TransactionStepClaim... steps) {
        return Stream.of(steps).allMatch(step -> isTrue(step) && step.atNanos() <= atNanos)
                && (atNanos == run.trace().endNanos()
                        || all().anyMatch(one -> one.atNanos() == atNanos)
                        || run.trace().events().stream()
                                .anyMatch(event -> event.atNanos() == atNanos));
    }

    private boolean agreesWithEvents(JournalEntry entry) {
        if (entry.is(Executed.class)) {
            return noted(entry, Stage.RUNS);
        } else if (entry.step() instanceof Aborted abort) {
            return abort.ground() == Ground.GIVEN_UP || noted(entry, Stage.ABORTED);
        } else if (entry.step() instanceof Committed commit) {
            return commit.decision() == Decision.MAJORITY || noted(entry, Stage.COMMITTED);
        } else if (entry.step() instanceof Voted vote
                && vote.logged()
                && !run.trace().shards().divided()) {
            return run.trace()
                    .of(Saved.class)
                    .anyMatch(saved -> saved.node().equals(entry.node())
                            && saved.atNanos() <= entry.atNanos());
        } else if (entry.is(CommitIgnored.class)) {
            return of(entry.attempt())
                    .noneMatch(one -> one.is(Applied.class)
                            && one.node().equals(entry.node())
                            && one.isBefore(entry));
        }
        return true;
    }

    private boolean noted(JournalEntry entry, Stage stage) {
        return facts(named(entry.attempt()), stage)
                .anyMatch(noted ->
                        noted.atNanos() == entry.atNanos() && noted.node().equals(entry.node()));
    }

    Stream<Noted> facts(Named who, Stage stage) {
        return run.trace()
                .of(Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.Progress step
                        && step.stage() == stage
                        && step.client().equals(who.operation().client())
                        && who.operation().equals(operation(step.client(), step.serial())));
    }

    Named named(AttemptId id) {
        return named(operation(id.client(), id.serial()));
    }

    Named named(Operation operation) {
        return new Named(TransactionNumbers.of(run).of(operation.id()), operation);
    }

    Operation operation(NodeId client, long serial) {
        return run.history().operations().stream()
                .filter(one -> one.client().equals(client))
                .skip(serial - 1)
                .findFirst()
                .orElseThrow();
    }

    Stream<JournalEntry> all() {
        return run.trace().journal().stream();
    }

    Stream<JournalEntry> of(AttemptId attempt) {
        return all().filter(entry -> entry.attempt().equals(attempt));
    }

    /** The steps of one kind in the same attempt. */
    Stream<JournalEntry> beside(TransactionStepClaim step, Class<? extends TransactionStep> kind) {
        return of(step.entry().attempt()).filter(entry -> entry.is(kind));
    }

    Optional<JournalEntry> commit(AttemptId attempt) {
        return of(attempt)
                .filter(entry -> entry.is(Committed.class) || entry.is(Applied.class))
                .findFirst();
    }

    static boolean together(TransactionStepClaim one, TransactionStepClaim other) {
        return one.entry().attempt().equals(other.entry().attempt());
    }
}
