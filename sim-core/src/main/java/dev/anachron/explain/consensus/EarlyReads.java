package dev.anachron.explain.consensus;

import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Unready;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Optional;

/**
 * Explains a stale read from a leader's own state: the leader was deposed without knowing it, or
 * was too new to know all commits.
 */
public record EarlyReads(NodeFacts facts) {
    /**
     * The claim that a deposed leader confirmed its role with an old reply, or that a new leader
     * had not yet executed an entry of its own epoch; empty if neither happened.
     *
     * @param askedNanos when the client sent the read
     */
    public Optional<? extends Claim> of(Noted served, long askedNanos) {
        LogState log = facts.before(served, served.node());
        if (!log.leads()) {
            return Optional.empty();
        } else if (facts.upTo(served)
                .anyMatch(noted ->
                        Roles.leads(noted.fact()) && NodeFacts.epoch(noted) > log.term())) {
            return new Replies(served.node(), served, facts.part())
                    .askedBefore(askedNanos, served, node -> true)
                    .filter(ConsensusClaim.Miscounted::decided);
        }
        return log.lastEntry().epoch() > 0
                        && log.applied().epoch() < log.term()
                        && log.lastInState() < log.lastIndex()
                ? Optional.of(new Unready(served.atNanos(), served, log.term()))
                : Optional.empty();
    }
}
