package dev.anachron.audit;

import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violations;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged.Finding;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares each claim of a story with the trace and the history, and knows nothing of how stories
 * are found.
 */
final class Auditor {
    final Dossier run;
    final Trace trace;

    /** For the part of a run that the stories are about. */
    Auditor(Dossier part) {
        this.run = part;
        this.trace = part.trace();
    }

    /** For one claim in the story of a finding. Most claims are about one shard. */
    static Auditor of(Claim claim, Finding finding, Dossier run) {
        if (claim instanceof Conclusion.Stalest
                || claim instanceof Conclusion.Furthest
                || claim instanceof EventClaim.ForeignMarker
                || claim instanceof NodeClaim.Traffic
                || IsolationChecker.judges(run.history())) {
            return new Auditor(run);
        }
        return new Auditor(
                Violations.part(Violations.of(finding.verdict(), run), finding.verdict(), run));
    }

    /** Whether it was so.  */
    boolean isTrue(Claim claim) {
        if (claim.atNanos() < 0
                || claim.atNanos() > trace.endNanos()
                || (claim instanceof Claim.OfOperation one && !isInHistory(one.operation()))) {
            return false;
        } else if (CountAuditor.KINDS.contains(claim.getClass())) {
            return new CountAuditor(this).isTrue(claim);
        } else if (claim instanceof EventClaim step) {
            return new StepAuditor(this).isTrue(step);
        } else if (claim instanceof CoordinationClaim one) {
            return new CoordinationAuditor(this).isTrue(one);
        } else if (claim instanceof GeneralsClaim one) {
            return new GeneralsAuditor(this).isTrue(one);
        } else if (claim instanceof NodeClaim one) {
            return new NodeAuditor(this).isTrue(one);
        } else if (claim instanceof ReplicationClaim.Overlap sets) {
            return isTrue(sets.write())
                    && isTrue(sets.read())
                    && sets.write()
                            .write()
                            .version()
                            .equals(sets.read().change().version());
        } else if (claim instanceof ReplicationClaim copy) {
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
        return event == null
                || Ledger.events(trace)
                        .anyMatch(
                                one -> one.atNanos() == event.atNanos() && Ledger.has(one, event));
    }

    /** Whether an event is in the trace, at the moment of a claim. */
    boolean happened(TraceEvent event, Claim claim) {
        return event.atNanos() == claim.atNanos() && isInTrace(event);
    }

    /** The events of one kind before another event. */
    <E extends TraceEvent> Stream<E> before(TraceEvent end, Class<E> kind) {
        return trace.events().stream()
                .takeWhile(one -> !one.equals(end))
                .filter(kind::isInstance)
                .map(kind::cast);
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
}
