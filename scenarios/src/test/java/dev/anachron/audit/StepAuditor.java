package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the steps of stories with the trace and the history. */
final class StepAuditor {
    private final Auditor auditor;
    private final Trace trace;

    StepAuditor(Auditor auditor) {
        this.auditor = auditor;
        this.trace = auditor.trace;
    }

    boolean isTrue(EventClaim step) {
        switch (step) {
            case EventClaim.Fault fault -> {
                return auditor.happened(fault.event(), step);
            }
            case EventClaim.Processes all -> {
                return !all.nodes().isEmpty()
                        && all.nodes().stream()
                                .allMatch(node -> trace.of(ProcessChanged.class)
                                        .anyMatch(one -> one.node().equals(node)
                                                && one.atNanos() == all.atNanos()
                                                && one.change() == all.change()
                                                && one.fault() == all.fault()));
            }
            case EventClaim.Clock clock -> {
                return auditor.happened(clock.clock(), step);
            }
            case EventClaim.Stated stated -> {
                return auditor.happened(stated.noted(), step)
                        && new LockAuditor(auditor)
                                .foreignRelease(stated.noted())
                                .isEmpty();
            }
            case EventClaim.Led led -> {
                return hadLed(led);
            }
            case EventClaim.Unaware unaware -> {
                return wasUnaware(unaware);
            }
            case EventClaim.Disturbed disturbed -> {
                Delivered message = disturbed.message();
                return auditor.happened(message, step)
                        && trace.of(Sent.class)
                                .anyMatch(sent -> sent.id() == message.id()
                                        && sent.atNanos() == disturbed.sentNanos())
                        && (message.disturbance() != null
                                || message.arrivedNanos() < message.atNanos())
                        && (disturbed.next() == null || cameFirst(message, disturbed.next()));
            }
            case EventClaim.Outdated old -> {
                return auditor.happened(old.message(), step)
                        && old.epoch() < old.own().epoch()
                        && old.own()
                                .equals(Ledger.before(trace, old.message())
                                        .of(old.message().to())
                                        .role)
                        && DescriptionSearch.saysNumber(
                                old.message().message(), old.own().era(), old.epoch())
                        && trace.events().stream()
                                .anyMatch(effect ->
                                        effect.cause() == old.message().number());
            }
            default -> {}
        }
        return step instanceof Claim.OfOperation one
                ? isTrue(step, one.operation())
                : new LockAuditor(auditor).isTrue(step);
    }

    private boolean isTrue(EventClaim step, Operation operation) {
        boolean returned = operation.ok() && step.atNanos() == operation.returnedNanos();
        switch (step) {
            case EventClaim.Acknowledged _ -> {
                return returned && !operation.isRead();
            }
            case EventClaim.Completed done -> {
                return returned
                        && done.server().equals(operation.servedBy())
                        && done.number() == number(operation);
            }
            case EventClaim.Seen seen -> {
                return returned
                        && operation.isRead()
                        && isItem(seen.item())
                        && seen.sources().stream().allMatch(one -> gave(one, operation));
            }
            case EventClaim.Asked asked -> {
                return asked.server() == null
                        ? asked.atNanos() == operation.invokedNanos()
                        : isDuring(asked.atNanos(), operation)
                                && trace.of(Sent.class)
                                        .anyMatch(sent -> sent.atNanos() == asked.atNanos()
                                                && sent.from().equals(operation.client())
                                                && sent.to().equals(asked.server()));
            }
            case EventClaim.Answered answered -> {
                return wasAnswered(answered, operation);
            }
            case EventClaim.ForeignMarker marker -> {
                return wasForeign(marker, operation);
            }
            case EventClaim.Belated belated -> {
                return returned
                        && auditor.isInHistory(belated.newer())
                        && belated.newer()
                                .command()
                                .key()
                                .equals(operation.command().key())
                        && belated.newer().version().precedes(operation.version())
                        && operation.invokedNanos() < belated.newer().invokedNanos();
            }
            default -> {}
        }
        return new LockAuditor(auditor).isTrue(step);
    }

    /**
     * Two messages of different senders waited when their receiver woke, and it handled them in
     * this order.
     */
    private boolean cameFirst(Delivered first, Delivered next) {
        return trace.of(Delivered.class)
                        .filter(one -> one.equals(first) || one.equals(next))
                        .toList()
                        .equals(List.of(first, next))
                && first.to().equals(next.to())
                && !first.from().equals(next.from())
                && trace.of(ProcessChanged.class)
                        .anyMatch(woke -> woke.change() == ProcessChanged.Change.RESUMED
                                && woke.node().equals(first.to())
                                && woke.atNanos()
                                        > Math.max(first.arrivedNanos(), next.arrivedNanos())
                                && woke.atNanos() <= first.atNanos());
    }

    private int number(Operation operation) {
        return operation.command() instanceof Command.Transaction
                ? TransactionNumbers.of(auditor.run).of(operation.id())
                : 0;
    }

    /**
     * A fault struck at that moment, the node still had the role, and no node of its shard had led
     * a later epoch.
     */
    private boolean hadLed(EventClaim.Led led) {
        NodeId node = led.role().node();
        Fact.Role role = (Fact.Role) led.role().fact();
        return auditor.isInTrace(led.role())
                && role.leads()
                && led.role().atNanos() < led.atNanos()
                && role.equals(Ledger.after(trace, led.atNanos() - 1).of(node).role)
                && trace.events().stream()
                        .anyMatch(one -> one.atNanos() == led.atNanos()
                                && (one instanceof FaultChanged || one instanceof ProcessChanged))
                && trace.of(Noted.class)
                        .filter(one -> one.atNanos() < led.atNanos())
                        .filter(one -> one.fact() instanceof Fact.Role other
                                && other.leads()
                                && other.epoch() > role.epoch())
                        .noneMatch(one -> trace.shards().all().stream()
                                .anyMatch(shard ->
                                        shard.nodes().containsAll(List.of(node, one.node()))));
    }

    /**
     * The node still led, and had handled nothing that the later leader had sent as such, or that
     * named its epoch.
     */
    private boolean wasUnaware(EventClaim.Unaware unaware) {
        Noted election = unaware.later();
        Fact.Role later = (Fact.Role) election.fact();
        Fact.Role own = Ledger.after(trace, unaware.atNanos()).of(unaware.own().node()).role;
        Set<Long> news = trace.of(Sent.class)
                .filter(sent -> sent.atNanos() >= election.atNanos()
                        && sent.to().equals(unaware.own().node()))
                .filter(sent -> sent.from().equals(election.node())
                        || DescriptionSearch.saysNumber(sent.message(), later.era(), later.epoch()))
                .map(Sent::id)
                .collect(Collectors.toSet());
        return auditor.isInTrace(election)
                && auditor.isInTrace(unaware.own())
                && election.atNanos() <= unaware.atNanos()
                && own != null
                && own.equals(unaware.own().fact())
                && own.leads()
                && later.leads()
                && own.epoch() < later.epoch()
                && trace.of(Delivered.class)
                        .noneMatch(one ->
                                one.atNanos() < unaware.atNanos() && news.contains(one.id()));
    }

    private boolean wasAnswered(EventClaim.Answered answered, Operation operation) {
        return answered.server().equals(operation.servedBy())
                && isDuring(answered.atNanos(), operation)
                && isItem(answered.item())
                && (answered.served() == null
                        || trace.of(Noted.class)
                                .anyMatch(one -> one.atNanos() == answered.atNanos()
                                        && one.node().equals(answered.server())
                                        && one.fact().equals(answered.served())))
                && (answered.entry().epoch() == 0
                        || (answered.entry().equals(operation.version())
                                && auditor.existed(answered.entry(), answered.atNanos())));
    }

    private boolean wasForeign(EventClaim.ForeignMarker marker, Operation read) {
        Operation source = marker.source();
        return marker.atNanos() == read.invokedNanos()
                && marker.shards().equals(trace.shards())
                && auditor.isInHistory(source)
                && source.client().owner().equals(read.client().owner())
                && source.precedes(read)
                && List.of(source.position(), source.version()).contains(marker.demanded())
                && !trace.shards()
                        .of(read.command().key())
                        .equals(trace.shards().of(source.command().key()))
                && trace.of(Sent.class)
                        .anyMatch(sent -> isDuring(sent.atNanos(), read)
                                && sent.from().equals(read.client())
                                && sent.message() instanceof Request request
                                && request.atLeast().equals(marker.demanded()));
    }

    /** Whether some client added, removed or saw the item that a sentence singles out. */
    private boolean isItem(@Nullable Value item) {
        return item == null
                || auditor.run.history().operations().stream()
                        .anyMatch(one -> item.equals(Operations.addedItem(one.command()))
                                || Value.items(one.value()).contains(item)
                                || (one.command() instanceof Command.Remove remove
                                        && remove.item().equals(item)));
    }

    private static boolean isDuring(long atNanos, Operation operation) {
        return atNanos >= operation.invokedNanos() && atNanos <= operation.returnedNanos();
    }

    /** Whether the node that answered a read had heard its version from that replica. */
    private boolean gave(NodeId replica, Operation read) {
        return trace.of(Noted.class)
                .filter(noted -> noted.node().equals(read.servedBy())
                        && noted.atNanos() >= read.invokedNanos()
                        && noted.atNanos() <= read.returnedNanos())
                .anyMatch(noted -> noted.fact() instanceof Fact.Served served
                        && served.client().equals(read.client())
                        && served.heard().contains(new Fact.Served.Heard(replica, read.version())));
    }
}
