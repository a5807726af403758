package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.stream.Collectors;

/** Compares the conclusions of stories with the history and the trace. */
final class ConclusionAuditor {
    private final Auditor auditor;
    private final Trace trace;
    private final List<Operation> operations;

    ConclusionAuditor(Auditor auditor) {
        this.auditor = auditor;
        this.trace = auditor.trace;
        this.operations = auditor.run.history().operations();
    }

    boolean isTrue(Conclusion claim) {
        if (claim instanceof Claim.OfOperation one) {
            return isTrue(claim, one.operation());
        } else if (claim instanceof Conclusion.Cause cause) {
            return cause.ways().stream()
                    .flatMap(way -> way.faults().stream())
                    .allMatch(auditor::isInTrace);
        } else if (claim instanceof Conclusion.Lost lost) {
            return isLost(lost);
        } else if (claim instanceof Conclusion.Stormed stormed) {
            return stormed.storm().equals(trace.aftermath().storm());
        } else if (claim instanceof Conclusion.DoneAgain again) {
            return trace
                    .of(Noted.class)
                    .filter(one -> one.fact() instanceof Fact.Apply)
                    .collect(Collectors.groupingBy(
                            one -> one.node() + " "
                                    + ((Fact.Apply) one.fact()).content().text(),
                            Collectors.counting()))
                    .values()
                    .stream()
                    .anyMatch(count -> count >= again.count());
        } else if (claim instanceof Conclusion.WrongStep wrong) {
            return trace.aftermath().steps().broken().entrySet().stream()
                    .anyMatch(one -> one.getKey().text().equals(wrong.rule())
                            && one.getValue().atNanos() == wrong.atNanos()
                            && one.getValue().facts().stream().allMatch(auditor::isInTrace));
        } else if (claim instanceof Conclusion.Broken broken) {
            return !broken.facts().isEmpty()
                    && broken.facts().stream().allMatch(auditor::isInTrace);
        } else if (claim instanceof Conclusion.Outage outage) {
            return outage.seen().stream().allMatch(auditor::isTrue)
                    && operations.stream()
                            .noneMatch(one -> one.ok()
                                    && one.client().equals(outage.client())
                                    && (!trace.shards().divided()
                                            || trace.shards()
                                                    .of(one.command().key())
                                                    .name()
                                                    .equals(outage.shard()))
                                    && one.invokedNanos() > outage.fromNanos()
                                    && one.returnedNanos() < outage.atNanos());
        } else if (claim instanceof Conclusion.Elections elections) {
            return elections.count()
                    == trace.of(Noted.class)
                            .filter(one -> Roles.leads(one.fact())
                                    && one.atNanos() >= elections.fromNanos()
                                    && one.atNanos() <= elections.atNanos())
                            .count();
        }
        Conclusion.LostDuring most = (Conclusion.LostDuring) claim;
        return auditor.isInTrace(most.strike())
                && most.count() <= most.total()
                && 2 * most.count() > most.total();
    }

    private boolean isTrue(Conclusion claim, Operation operation) {
        if (claim instanceof Conclusion.Stale stale) {
            Operation change = stale.change().operation();
            return stale.sinceNanos() <= operation.invokedNanos()
                    && (!stale.acknowledged()
                            || (change != null
                                    && change.ok()
                                    && change.returnedNanos() == stale.sinceNanos()
                                    && !shows(operation, change)));
        } else if (claim instanceof Conclusion.WentBack back) {
            Value item = back.item();
            return auditor.isInHistory(back.before())
                    && back.before().returnedNanos() <= operation.invokedNanos()
                    && !back.before().value().equals(operation.value())
                    && (item == null
                            || (Value.items(back.before().value()).contains(item)
                                    && !Value.items(operation.value()).contains(item)));
        } else if (claim instanceof Conclusion.Apart apart) {
            return auditor.isInHistory(apart.other()) && !apart.other().equals(operation);
        } else if (claim instanceof Conclusion.Altered) {
            return trace.of(Delivered.class)
                    .filter(got -> got.to().equals(operation.client())
                            && got.atNanos() <= operation.returnedNanos()
                            && got.atNanos() >= operation.invokedNanos())
                    .anyMatch(got -> trace.of(Sent.class)
                            .anyMatch(sent -> sent.id() == got.id()
                                    && !sent.message().equals(got.message())));
        } else if (claim instanceof Conclusion.Unwritten) {
            return operations.stream()
                    .noneMatch(one -> one.command() instanceof Command.Write write
                            && write.key().equals(operation.command().key())
                            && write.value().equals(operation.value()));
        } else if (claim instanceof Conclusion.Empty empty) {
            return operation.value().equals(Value.NIL)
                    && empty.deletion()
                            .command()
                            .equals(new Command.Delete(operation.command().key()))
                    && empty.deletion().invokedNanos() < operation.returnedNanos();
        } else if (claim instanceof Conclusion.Returned returned) {
            return returned.removal().precedes(operation)
                    && returned.removal()
                            .command()
                            .equals(new Command.Remove(operation.command().key(), returned.item()))
                    && Value.items(operation.value()).contains(returned.item());
        } else if (claim instanceof Conclusion.SharedLock shared) {
            return !operation.client().equals(shared.successor())
                    && operation.command() instanceof Command.Write;
        } else if (claim instanceof Conclusion.Furthest furthest) {
            return furthest.before().client().equals(operation.client())
                    && furthest.before().returnedNanos() <= operation.invokedNanos();
        } else if (claim instanceof Conclusion.Stalest stalest) {
            long sinceNanos = operation.invokedNanos() - stalest.staleNanos();
            return stalest.staleNanos() > 0
                    && (operations.stream()
                                    .anyMatch(one -> one.ok() && one.returnedNanos() == sinceNanos)
                            || trace.of(Noted.class)
                                    .anyMatch(noted -> noted.atNanos() == sinceNanos));
        }
        return operation.ok();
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

    private boolean isLost(Conclusion.Lost lost) {
        Change change = lost.change();
        Operation told = change.operation();
        if (told == null) {
            return auditor.existed(change.version(), trace.events().endNanos());
        }
        CopyAuditor copies = new CopyAuditor(auditor);
        Ledger end = Ledger.atTheEnd(trace);
        return told.ok()
                && Durability.lost(auditor.run).contains(told)
                && (lost.remaining() != null
                        || (lost.left().isEmpty()
                                ? copies.nobodyHas(end, change)
                                : lost.left().stream()
                                        .allMatch(node -> copies.mayHave(end.of(node), change))));
    }
}
