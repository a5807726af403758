package dev.anachron.audit;

import dev.anachron.spi.FinalState;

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
            return new AnswerAuditor(auditor, one.operation()).isTrue(claim);
        } else if (claim instanceof Conclusion.Cause cause) {
            return cause.ways().stream()
                    .flatMap(way -> way.faults().stream())
                    .allMatch(auditor::isInTrace);
        } else if (claim instanceof Conclusion.Lost lost) {
            return isLost(lost);
        } else if (claim instanceof Conclusion.Stormed stormed) {
            return stormed.storm().equals(trace.aftermath().storm());
        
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



    private boolean isLost(Conclusion.Lost lost) {
        Change change = lost.change();
        Operation told = change.operation();
        if (told == null) {
            return auditor.existed(change.version(), trace.events().endNanos());
        }
        Holdings copies = new Holdings(trace);
        Ledger end = Ledger.atTheEnd(trace);
        FinalState state = trace.aftermath().finalState();
        return told.ok() && copies.exists(change, auditor)
                && told.returnedNanos() <= lost.atNanos()
                && (lost.remaining() == null || (state != null && state.values(told.command().key()).contains(lost.remaining())))
                && Durability.lost(auditor.run).contains(told)
                && (lost.remaining() != null
                        || (lost.left().isEmpty()
                                ? copies.nobodyHas(end, change)
                                : lost.left().stream()
                                        .allMatch(node -> copies.mayHave(end.of(node), change))));
    }
}
