package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.stream.Stream;

/** Checks the conclusions about one operation against the history. */
record AnswerAuditor(Auditor auditor, Operation operation) {

    boolean isTrue(Conclusion claim) {
        boolean atItsEnd = operation.ok() && claim.atNanos() == operation.returnedNanos();
        boolean afterIt = operation.ok() && claim.atNanos() >= operation.returnedNanos();
        switch (claim) {
            case Conclusion.Stale stale -> {
                return atItsEnd && isStale(stale);
            }
            case Conclusion.WentBack back -> {
                return atItsEnd && wentBack(back, back.before());
            }
            case Conclusion.Apart apart -> {
                return afterIt
                        && isRival(apart.other())
                        && !operation.isRead()
                        && !apart.other().isRead();
            }
            case Conclusion.BothTook both -> {
                return afterIt
                        && operation.command() instanceof Command.Write
                        && differsFrom(both.look())
                        && both.look().value().equals(Value.NIL)
                        && both.look().client().equals(operation.client())
                        && isRival(both.other())
                        && !both.other().isRead()
                        && !both.other().client().equals(operation.client())
                        && !both.other().precedes(both.look());
            }
            case Conclusion.DoneAgain again -> {
                return again.count() > 1
                        && again.count()
                                <= new RequestAuditor(auditor.trace, operation)
                                        .versions(again.atNanos())
                                        .size();
            }
            case Conclusion.TookEffectLate late -> {
                return isLate(late);
            }
            case Conclusion.Diverged diverged -> {
                return isDiverged(diverged, diverged.other());
            }
            case Conclusion.ShortSum sum -> {
                return atItsEnd
                        && operation.value() instanceof Value.Int shown
                        && shown.number() < sum.least()
                        && sum.least()
                                == changes()
                                        .filter(one -> one.ok() && one.precedes(operation))
                                        .mapToLong(one -> ((Command.Add) one.command()).delta())
                                        .sum();
            }
            case Conclusion.Altered _ -> {
                return atItsEnd && isAltered(auditor.trace);
            }
            case Conclusion.Unwritten _ -> {
                return afterIt
                        && operation.isRead()
                        && changes()
                                .allMatch(one -> one.command() instanceof Command.Write write
                                        && !write.value().equals(operation.value()));
            }
            case Conclusion.Unexplained _ -> {
                return afterIt;
            }
            case Conclusion.Returned returned -> {
                return atItsEnd && hasReturned(returned.removal(), returned.item());
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private Stream<Operation> operations() {
        return auditor.run.history().operations().stream();
    }

    private String key() {
        return operation.command().key();
    }

    private Stream<Operation> changes() {
        return operations()
                .filter(one -> !one.command().readsOnly() && one.command().key().equals(key()));
    }

    /** Whether it is another successful operation on the same object. */
    private boolean isRival(Operation other) {
        return auditor.isInHistory(other)
                && other.ok()
                && !other.equals(operation)
                && other.command().key().equals(key());
    }

    private boolean differsFrom(Operation before) {
        return isRival(before)
                && before.isRead()
                && before.returnedNanos() <= operation.invokedNanos();
    }

    private boolean isStale(Conclusion.Stale stale) {
        Operation change = stale.change().operation();
        return stale.sinceNanos() <= operation.invokedNanos()
                && new Holdings(auditor.trace).exists(stale.change(), auditor)
                && (stale.acknowledged()
                        ? change != null
                                && change.ok()
                                && change.returnedNanos() == stale.sinceNanos()
                                && !shows(operation, change)
                        : change == null
                                && auditor.trace
                                        .of(Noted.class)
                                        .anyMatch(noted -> noted.atNanos() == stale.sinceNanos()));
    }

    /** Whether a read returned the very effect of a change. */
    private static boolean shows(Operation read, Operation change) {
        return read.isRead()
                && ((change.command() instanceof Command.Write write
                                && write.value().equals(read.value())
                                && read.version().equals(change.version()))
                        || (change.command() instanceof Command.Insert insert
                                && Value.items(read.value()).contains(insert.item())));
    }

    private boolean wentBack(Conclusion.WentBack back, Operation before) {
        Value item = back.item();
        return differsFrom(before)
                && !before.value().equals(operation.value())
                && (item == null
                        || (Value.items(before.value()).contains(item)
                                && !Value.items(operation.value()).contains(item)))
                && (back.older()
                        ? !isWrittenBefore(before, operation)
                        : !isWrittenBefore(operation, before)
                                || !operation.version().precedes(before.version()));
    }

    /** Whether the write that one read returned had ended before that of another one began. */
    private boolean isWrittenBefore(Operation one, Operation other) {
        return writer(one).anyMatch(first -> writer(other).anyMatch(first::precedes));
    }

    private Stream<Operation> writer(Operation read) {
        return changes()
                .filter(one ->
                        one.ok() && one.command() instanceof Command.Write && shows(read, one));
    }

    private boolean isLate(Conclusion.TookEffectLate late) {
        Value value = operation.command().appliedTo(Value.NIL);
        return operation.outcome() == Outcome.INFO
                && isRival(late.missed())
                && isRival(late.found())
                && late.missed().isRead()
                && late.atNanos() == late.found().returnedNanos()
                && operation.returnedNanos() < late.missed().invokedNanos()
                && late.missed().precedes(late.found())
                && !late.missed().value().equals(value)
                && late.found().value().equals(value);
    }

    private boolean isDiverged(Conclusion.Diverged diverged, Operation other) {
        long changedNanos =
                Math.min(operation.invokedNanos(), other.invokedNanos()) - diverged.quietNanos();
        return isRival(other)
                && other.isRead()
                && operation.isRead()
                && !other.value().equals(operation.value())
                && diverged.atNanos() == Math.max(operation.returnedNanos(), other.returnedNanos())
                && changedNanos
                        == changes()
                                .filter(one -> one.outcome() != Outcome.FAIL)
                                .mapToLong(Operation::returnedNanos)
                                .max()
                                .orElse(0);
    }

    private boolean isAltered(Trace trace) {
        return trace.of(Delivered.class)
                .filter(got -> got.to().equals(operation.client())
                        && got.atNanos() <= operation.returnedNanos()
                        && got.atNanos() >= operation.invokedNanos())
                .anyMatch(got -> trace.of(Sent.class)
                        .anyMatch(sent ->
                                sent.id() == got.id() && !sent.message().equals(got.message())));
    }

    private boolean hasReturned(Operation removal, Value item) {
        return isRival(removal)
                && removal.precedes(operation)
                && removal.command().equals(new Command.Remove(key(), item))
                && Value.items(operation.value()).contains(item)
                && changes()
                        .noneMatch(one -> one.command().equals(new Command.Insert(key(), item))
                                && one.mayChange()
                                && removal.precedes(one)
                                && !operation.precedes(one));
    }
}
