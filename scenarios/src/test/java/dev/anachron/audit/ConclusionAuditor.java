package dev.anachron.audit;

import dev.anachron.check.Change;
import dev.anachron.check.lost.Losses;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.stream.Stream;

/** Compares the conclusions of stories with the history and the trace. */
final class ConclusionAuditor {
    private final Auditor auditor;
    private final Trace trace;

    ConclusionAuditor(Auditor auditor) {
        this.auditor = auditor;
        this.trace = auditor.trace;
    }

    boolean isTrue(Conclusion claim) {
        switch (claim) {
            case Claim.OfOperation one -> {
                return new AnswerAuditor(auditor, one.operation()).isTrue(claim);
            }
            case Conclusion.Lost lost -> {
                return isLost(lost);
            }
            case Conclusion.Broken broken -> {
                return !broken.facts().isEmpty()
                        && broken.facts().stream().allMatch(auditor::isInTrace)
                        && broken.facts().get(broken.facts().size() - 1).atNanos()
                                <= broken.atNanos()
                        && contradict(broken.facts());
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    /** Whether the facts show what the sentence for the kind of the last one says. */
    private static boolean contradict(List<Noted> facts) {
        Noted last = facts.get(facts.size() - 1);
        Stream<Noted> earlier = facts.stream().limit(facts.size() - 1L);
        switch (last.fact()) {
            case Fact.Role role -> {
                return role.leads()
                        && earlier.anyMatch(one -> !one.node().equals(last.node())
                                && one.fact() instanceof Fact.Role other
                                && other.leads()
                                && other.epoch() == role.epoch());
            }
            case Fact.Chosen chosen -> {
                return facts.size() == 1
                        || earlier.anyMatch(one -> one.fact() instanceof Fact.Chosen other
                                && other.proposal().position()
                                        == chosen.proposal().position()
                                && !other.value().equals(chosen.value()));
            }
            case Fact.Lease lease -> {
                return earlier.anyMatch(one -> one.fact() instanceof Fact.Lease other
                        && other.lock().equals(lease.lock())
                        && !other.client().equals(lease.client()));
            }
            case Fact.Informed informed -> {
                return earlier.anyMatch(one -> one.node().equals(last.node())
                        && one.fact() instanceof Fact.Informed other
                        && other.at().compareTo(informed.at()) > 0);
            }
            case Fact.Append append -> {
                return facts.size() == 1
                        || earlier.anyMatch(one -> one.fact() instanceof Fact.Append other
                                && other.entry().position() == append.entry().position());
            }
            default -> {}
        }
        return true;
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
        return told.ok()
                && copies.exists(change, auditor)
                && told.returnedNanos() <= lost.atNanos()
                && (lost.remaining() == null
                        || (state != null
                                && state.values(told.command().key()).contains(lost.remaining())))
                && Losses.writes(auditor.run).contains(told)
                && (lost.remaining() != null
                        || (lost.left().isEmpty()
                                ? copies.nobodyHas(end, change)
                                : lost.left().stream()
                                        .allMatch(node -> copies.mayHave(end.of(node), change))));
    }
}
