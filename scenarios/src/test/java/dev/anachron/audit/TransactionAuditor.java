package dev.anachron.audit;

import static dev.anachron.audit.JournalAuditor.together;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.TransactionClaim.AbortCount;
import dev.anachron.explain.TransactionClaim.Blocked;
import dev.anachron.explain.TransactionClaim.CommittedTwice;
import dev.anachron.explain.TransactionClaim.Deadlock;
import dev.anachron.explain.TransactionClaim.DirtyRead;
import dev.anachron.explain.TransactionClaim.Forgotten;
import dev.anachron.explain.TransactionClaim.GaveUp;
import dev.anachron.explain.TransactionClaim.Missed;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.NoSerialOrder;
import dev.anachron.explain.TransactionClaim.OwnWait;
import dev.anachron.explain.TransactionClaim.Reported;
import dev.anachron.explain.TransactionClaim.Retried;
import dev.anachron.explain.TransactionClaim.SkewedSnapshot;
import dev.anachron.explain.TransactionClaim.SplitSnapshot;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.explain.TransactionClaim.Unchecked;
import dev.anachron.explain.TransactionClaim.Undelivered;
import dev.anachron.explain.TransactionClaim.Unvoted;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep.Abandoned;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Decision;
import dev.anachron.spi.internal.TransactionStep.Ground;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.Slept;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares each {@link TransactionClaim} with the trace. */
final class TransactionAuditor {
    private final Trace trace;
    private final List<Operation> operations;
    private final JournalAuditor journal;

    TransactionAuditor(Auditor auditor) {
        this.trace = auditor.trace;
        this.operations = auditor.run.history().operations();
        this.journal = new JournalAuditor(auditor.run);
    }

    boolean isTrue(TransactionClaim claim) {
        AnomalyAuditor anomalies = new AnomalyAuditor(journal);
        switch (claim) {
            case TransactionClaim.OfTransaction one
            when !one.who().equals(journal.named(one.operation())) -> {
                return false;
            }
            case TransactionStepClaim one -> {
                return journal.isTrue(one);
            }
            case Reported one -> {
                return one.noted().fact() instanceof Fact.Progress step
                        && journal.facts(one.who(), step.stage()).anyMatch(one.noted()::equals);
            }
            case NoSerialOrder one -> {
                return anomalies.isTrue(one);
            }
            case Missed one -> {
                return anomalies.isTrue(one);
            }
            case SkewedSnapshot one -> {
                return anomalies.isTrue(one);
            }
            case SplitSnapshot one -> {
                return anomalies.isTrue(one);
            }
            case Unchecked one -> {
                return anomalies.isTrue(one);
            }
            case DirtyRead one -> {
                return anomalies.isTrue(one);
            }
            case Retried one -> {
                return retried(one);
            }
            case GaveUp one -> {
                return gaveUp(one);
            }
            case Undelivered one -> {
                return undelivered(one);
            }
            case Forgotten one -> {
                return forgotten(one);
            }
            case CommittedTwice one -> {
                return committedTwice(one);
            }
            case Unvoted one -> {
                return unvoted(one);
            }
            case Deadlock one -> {
                return deadlock(one);
            }
            case Blocked one -> {
                return blocked(one);
            }
            case OwnWait one -> {
                return ownWait(one);
            }
            case AbortCount one -> {
                return abortCount(one);
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private boolean retried(Retried retry) {
        return retry.aborts() == aborts(retry.who(), retry.atNanos())
                && (!retry.afterOthers() || anotherCommittedBefore(retry))
                && journal.all()
                        .filter(entry -> entry.atNanos() == retry.atNanos())
                        .anyMatch(entry -> journal.named(entry.attempt()).equals(retry.who())
                                && journal.commit(entry.attempt()).isPresent()
                                && journal.of(entry.attempt())
                                        .noneMatch(one -> one.isBefore(entry)));
    }

    private boolean anotherCommittedBefore(Retried retry) {
        return operations.stream()
                .filter(one -> one.ok() && !one.command().readsOnly())
                .anyMatch(one -> one.invokedNanos() > retry.operation().invokedNanos()
                        && one.returnedNanos() <= retry.atNanos());
    }

    private boolean gaveUp(GaveUp end) {
        return !end.operation().ok()
                && end.atNanos() == end.operation().returnedNanos()
                && end.aborts() == aborts(end.who(), end.atNanos())
                && journal.facts(end.who(), Stage.COMMITTED).findAny().isEmpty();
    }

    private long aborts(Named who, long untilNanos) {
        return journal.facts(who, Stage.ABORTED)
                .filter(noted -> noted.atNanos() <= untilNanos)
                .count();
    }

    private boolean undelivered(Undelivered lost) {
        JournalEntry step = lost.step().entry();
        return journal.isTrue(lost.step())
                && trace.of(Dropped.class).anyMatch(lost.message()::equals)
                && lost.message()
                        .message()
                        .type()
                        .equals(step.is(Voted.class) ? "Prepared" : "Commit")
                && trace.of(Sent.class)
                        .anyMatch(sent ->
                                sent.id() == lost.message().id() && sent.cause() == step.cause());
    }

    private boolean forgotten(Forgotten lost) {
        JournalEntry step = lost.step().entry();
        boolean logged = step.step() instanceof Voted vote
                ? vote.logged()
                : step.is(Applied.class)
                        || (step.step() instanceof Committed commit
                                && commit.decision() != Decision.MEMORY);
        boolean lostPower = trace.of(ProcessChanged.class)
                .anyMatch(crash -> crash.node().equals(step.node())
                        && crash.atNanos() >= step.atNanos()
                        && crash.change() == ProcessChanged.Change.CRASHED
                        && strikes(FaultType.POWER_CUT)
                                .anyMatch(strike -> strike.fault() == crash.fault()));
        return journal.precede(lost.atNanos(), lost.write(), lost.step())
                && together(lost.write(), lost.step())
                && journal.commit(step.attempt()).isPresent()
                && (step.is(Voted.class) || step.is(Applied.class) || step.is(Committed.class))
                && (trace.shards().divided()
                        || trace.of(ProcessChanged.class)
                                .anyMatch(crash -> crash.node().equals(step.node())
                                        && crash.atNanos() >= step.atNanos()))
                && lost.write().entry().write().filter(write -> !remains(write)).isPresent()
                && lost.partly()
                        == journal.of(step.attempt())
                                .flatMap(entry -> entry.write().stream())
                                .anyMatch(this::remains)
                && (!lost.powerCut() || lostPower)
                && (!lost.unflushed() || lost.powerCut() || trace.aftermath().crashesLoseWrites())
                && lost.unflushed()
                        == (logged
                                && (lostPower || trace.aftermath().crashesLoseWrites())
                                && !trace.shards().divided()
                                && strikes(FaultType.DISK).findAny().isEmpty());
    }

    private Stream<FaultChanged> strikes(FaultType type) {
        return trace.of(FaultChanged.class)
                .filter(strike -> strike.description().type() == type);
    }

    private boolean remains(Action write) {
        FinalState.Content content =
                Objects.requireNonNull(trace.aftermath().finalState()).objects().get(write.key());
        return content != null && content.writers().contains(write.writer());
    }

    private boolean committedTwice(CommittedTwice twice) {
        return journal.precede(twice.atNanos(), twice.first(), twice.second())
                && twice.first().who().equals(twice.second().who())
                && (!together(twice.first(), twice.second())
                        || journal.of(twice.first().entry().attempt())
                                .anyMatch(one -> one.write().isPresent()
                                        && twice.first().entry().isBefore(one)
                                        && one.isBefore(twice.second().entry())))
                && Stream.of(twice.first().entry(), twice.second().entry())
                        .allMatch(one -> one.is(Committed.class) || one.is(Applied.class));
    }

    private boolean unvoted(Unvoted claim) {
        JournalEntry first = claim.abort().entry();
        JournalEntry last = claim.last().entry();
        List<JournalEntry> aborts = journal.all()
                .filter(one -> !one.isBefore(first)
                        && !last.isBefore(one)
                        && one.attempt().client().equals(first.attempt().client())
                        && one.step() instanceof Aborted abort
                        && List.of(Ground.TIME_OUT, Ground.GIVEN_UP).contains(abort.ground())
                        && journal.of(one.attempt()).anyMatch(step -> step.is(Prepared.class)))
                .toList();
        return journal.precede(claim.atNanos(), claim.abort(), claim.last())
                && aborts.containsAll(List.of(first, last))
                && ((Aborted) first.step()).ground() == Ground.TIME_OUT
                && aborts.size() == claim.attempts();
    }

    private boolean deadlock(Deadlock deadlock) {
        List<TransactionStepClaim> waits = deadlock.waits();
        JournalEntry end = deadlock.end().entry();
        List<AttemptId> cycle =
                waits.stream().map(wait -> wait.entry().attempt()).toList();
        return waits.size() > 1
                && cycle.get(0).equals(end.attempt())
                && waits.stream()
                        .allMatch(wait -> journal.precede(deadlock.atNanos(), wait, deadlock.end())
                                && wait.entry().is(Waited.class)
                                && wait.entry().isBefore(end)
                                && journal.of(wait.entry().attempt())
                                        .noneMatch(one -> wait.entry().isBefore(one)
                                                && one.isBefore(end)
                                                && one.node()
                                                        .equals(wait.entry().node())))
                && (end.step() instanceof Victim victim
                        ? victim.cycle().equals(cycle)
                        : end.step() instanceof Aborted abort
                                && (abort.ground() == Ground.TIME_OUT
                                        || abort.ground() == Ground.GIVEN_UP)
                                && IntStream.range(0, waits.size())
                                        .allMatch(i -> ((Waited) waits.get(i).step())
                                                .blockers()
                                                .contains(cycle.get((i + 1) % cycle.size()))));
    }

    private boolean blocked(Blocked blocked) {
        JournalEntry first = blocked.first().entry();
        JournalEntry holder = blocked.holder().entry();
        long middleNanos = (first.atNanos() + blocked.untilNanos()) / 2;
        List<JournalEntry> waits = journal.all()
                .filter(one -> !one.isBefore(first)
                        && one.atNanos() <= blocked.untilNanos()
                        && one.attempt().client().equals(first.attempt().client())
                        && one.step() instanceof Waited wait
                        && wait.held()
                        && wait.blockers().contains(holder.attempt()))
                .toList();
        if (!journal.precede(blocked.atNanos(), blocked.holder())
                || !journal.precede(blocked.untilNanos(), blocked.first())
                || !waits.contains(first)) {
            return false;
        }
        Predicate<JournalEntry> lasts = wait -> Stream.concat(
                        journal.of(wait.attempt()), journal.beside(blocked.holder(), Applied.class))
                .noneMatch(one -> wait.isBefore(one)
                        && one.node().equals(wait.node())
                        && one.atNanos() < blocked.untilNanos());
        return waits.stream().anyMatch(lasts)
                && blocked.attempts()
                        == waits.stream().map(JournalEntry::attempt).distinct().count()
                && (holder.is(Abandoned.class) || holder.atNanos() <= middleNanos)
                && (!(holder.step() instanceof Slept sleep)
                        || holder.atNanos() + sleep.nanos() >= middleNanos)
                && Optional.ofNullable(blocked.stop())
                        .equals(stopOfCoordinator(blocked.holder(), middleNanos));
    }

    private Optional<ProcessChanged> stopOfCoordinator(TransactionStepClaim holder, long atNanos) {
        List<NodeId> coordinator = holder.step() instanceof Abandoned given
                ? List.of(given.coordinator())
                : journal.beside(holder, Prepared.class)
                        .filter(any -> holder.entry().is(Voted.class))
                        .map(JournalEntry::node)
                        .toList();
        return trace.of(ProcessChanged.class)
                .filter(one -> coordinator.contains(one.node())
                        && one.atNanos() <= atNanos
                        && one.change() != ProcessChanged.Change.REFUSED)
                .reduce((one, later) -> later)
                .filter(one -> one.change() == ProcessChanged.Change.CRASHED
                        || one.change() == ProcessChanged.Change.PAUSED);
    }

    private boolean ownWait(OwnWait own) {
        Operation operation = own.sleep().operation();
        return journal.precede(own.atNanos(), own.sleep())
                && own.sleep().step() instanceof Slept sleep
                && 2 * sleep.nanos() >= own.waitedNanos()
                && ((Command.Transaction) operation.command())
                        .statements()
                        .contains(new Statement.Wait(sleep.nanos()))
                && operation.invokedNanos() + own.waitedNanos()
                        == Math.min(operation.returnedNanos(), trace.endNanos());
    }

    private boolean abortCount(AbortCount count) {
        return journal.precede(count.atNanos(), count.example())
                && count.example().step() instanceof Aborted example
                && count.total()
                        == trace.of(Noted.class)
                                .filter(noted -> noted.fact() instanceof Fact.Progress step
                                        && step.stage() == Stage.ABORTED)
                                .count()
                && count.alike()
                        == journal.all()
                                .filter(one -> one.step() instanceof Aborted abort
                                        && abort.ground() == example.ground())
                                .count();
    }
}
