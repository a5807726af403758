package dev.anachron.audit;

import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.TransactionClaim;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import org.jspecify.annotations.Nullable;

/** Compares each claim of a story with the trace and the history, and knows nothing of how stories are found. */
final class Auditor {
    final Dossier run;
    final Trace trace;

    /** For the part of a run that the stories are about. */
    Auditor(Dossier part) {
        this.run = part;
        this.trace = part.trace();
    }

    /** Whether it was so. Other runs decide about a {@link Conclusion.Cause}: see {@link CauseAuditor}. */
    boolean isTrue(Claim claim) {
        if (claim instanceof Claim.OfOperation one
                && !(claim instanceof Step.ForeignMarker)
                && !isInHistory(one.operation())) {
            return false;
        } else if (claim instanceof Step step) {
            return happened(step);
        } else if (claim instanceof Copy copy) {
            return new CopyAuditor(this).isTrue(copy);
        } else if (claim instanceof ConsensusClaim one) {
            return new ConsensusAuditor(this).isTrue(one);
        } else if (claim instanceof TransactionClaim one) {
            return new TransactionAuditor(this).isTrue(one);
        } else if (claim instanceof OutageClaim one) {
            return new OutageAuditor(this).isTrue(one);
        } else if (claim instanceof Path path) {
            return new PathAuditor(trace).isTrue(path);
        }
        return new ConclusionAuditor(this).isTrue((Conclusion) claim);
    }

    boolean isInTrace(@Nullable TraceEvent event) {
        return event == null || Ledger.events(trace).anyMatch(one -> Ledger.has(one, event));
    }

    boolean isInHistory(Operation operation) {
        return run.history().operations().contains(operation);
    }

    /** An entry must be somewhere before anybody can miss it. */
    boolean existed(Version entry, long atNanos) {
        return trace.of(Noted.class)
                .takeWhile(noted -> noted.atNanos() <= atNanos)
                .map(Noted::fact)
                .anyMatch(fact -> entry.equals(
                        fact instanceof Fact.Append append
                                ? append.entry()
                                : fact instanceof Fact.Accepted accepted
                                        ? accepted.proposal()
                                        : fact instanceof Fact.Apply apply ? apply.entry() : null));
    }

    private boolean happened(Step step) {
        if (step instanceof Step.Fault fault) {
            return isInTrace(fault.event()) && fault.atNanos() == fault.event().atNanos();
        } else if (step instanceof Step.Processes all) {
            return all.nodes().stream()
                    .allMatch(node -> trace.of(ProcessChanged.class)
                            .anyMatch(one -> one.node().equals(node)
                                    && one.atNanos() == all.atNanos()
                                    && one.change() == all.change()));
        } else if (step instanceof Step.Clock clock) {
            return isInTrace(clock.clock());
        } else if (step instanceof Step.Stated stated) {
            return isInTrace(stated.noted())
                    && stated.atNanos() == stated.noted().atNanos();
        } else if (step instanceof Step.Unaware unaware) {
            Fact.Role own =
                    Ledger.after(trace, unaware.atNanos()).of(unaware.own().node()).role;
            return isInTrace(unaware.later())
                    && unaware.later().atNanos() <= unaware.atNanos()
                    && own != null
                    && own.equals(unaware.own().fact())
                    && own.leads()
                    && unaware.later().fact() instanceof Fact.Role later
                    && later.leads()
                    && own.epoch() < later.epoch();
        } else if (step instanceof Step.Disturbed disturbed) {
            return wasDisturbed(disturbed.message(), disturbed.sentNanos());
        } else if (step instanceof Step.Outdated old) {
            return isInTrace(old.message())
                    && old.epoch() < old.own().epoch()
                    && old.own()
                            .equals(Ledger.before(trace, old.message())
                                    .of(old.message().to())
                                    .role)
                    && DescriptionSearch.saysNumber(
                            old.message().message(), old.own().era(), old.epoch());
        } else if (step instanceof Step.Taken taken) {
            return isInTrace(taken.noted());
        } else if (step instanceof Step.Holder holder) {
            return isInTrace(holder.noted());
        } else if (step instanceof Step.Informed informed) {
            Delivered answer =
                    Ledger.before(trace, informed.noted()).of(informed.noted().node()).heard;
            return answer != null && answer.from().equals(informed.server());
        } else if (step instanceof Step.Woken woken) {
            return woken.waking().clients().stream()
                    .allMatch(client -> trace.of(Delivered.class)
                            .anyMatch(one ->
                                    one.to().equals(client) && one.atNanos() >= woken.atNanos()));
        }
        return happened(step, ((Claim.OfOperation) step).operation());
    }

    private boolean happened(Step step, Operation operation) {
        if (step instanceof Step.Acknowledged told) {
            return operation.ok()
                    && !operation.isRead()
                    && told.atNanos() == operation.returnedNanos();
        } else if (step instanceof Step.Completed done) {
            return operation.ok()
                    && done.server().equals(operation.servedBy())
                    && done.atNanos() == operation.returnedNanos();
        } else if (step instanceof Step.Seen seen) {
            return operation.ok()
                    && operation.isRead()
                    && seen.sources().stream().allMatch(one -> gave(one, operation));
        } else if (step instanceof Step.Asked asked) {
            return asked.server() == null
                    || trace.of(Sent.class)
                            .anyMatch(sent -> sent.atNanos() == asked.atNanos()
                                    && sent.from().equals(operation.client())
                                    && sent.to().equals(asked.server()));
        } else if (step instanceof Step.Answered answered) {
            return answered.server().equals(operation.servedBy())
                    && answered.atNanos() >= operation.invokedNanos()
                    && answered.atNanos() <= operation.returnedNanos()
                    && (answered.entry().epoch() == 0
                            || existed(answered.entry(), answered.atNanos()));
        } else if (step instanceof Step.ForeignMarker marker) {
            return !marker.shards()
                    .of(operation.command().key())
                    .equals(marker.shards().of(marker.source().command().key()));
        } else if (step instanceof Step.Belated belated) {
            return belated.newer().version().precedes(operation.version())
                    && operation.invokedNanos() < belated.newer().invokedNanos();
        } else if (step instanceof Step.SentUnderLock sent) {
            Noted lost = sent.lost();
            return isInTrace(lost) && (lost == null || lost.atNanos() <= sent.atNanos());
        } else if (step instanceof Step.TakenLate late) {
            return isInTrace(late.noted()) && isInTrace(late.newer());
        }
        Noted progress = ((Step.Progress) step).noted();
        return isInTrace(progress)
                && ((Fact.Progress) progress.fact()).client().equals(operation.client());
    }

    private boolean wasDisturbed(Delivered message, long sentNanos) {
        return isInTrace(message)
                && trace.of(Sent.class)
                        .anyMatch(sent -> sent.id() == message.id() && sent.atNanos() == sentNanos)
                && (message.disturbance() != null || message.arrivedNanos() < message.atNanos());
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
