package dev.anachron.step;

import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that terms, ballots and promises never fall. A node is bound to a term only once it has
 * sent something in that term, so it may save the term that late.
 */
final class EpochCheck implements StepCheck {
    private final ConsensusGroup group;
    private final Bounds[] bounds;

    /**
     * By Paxos instance, the first decision. Once an instance is decided, a node may accept its
     * value with any ballot.
     */
    private final Map<Long, Noted> chosen = new LinkedHashMap<>();

    /** The highest term, promise and accepted ballots of one node, below which it must never go. */
    private static final class Bounds {
        @Nullable
        Noted role;

        long promised;
        long promisedNanos;

        @Nullable
        Noted promise;

        final Map<Long, Noted> accepted = new LinkedHashMap<>();
    }

    EpochCheck(ConsensusGroup group) {
        this.group = group;
        this.bounds = new Bounds[group.ids.size()];
        Arrays.setAll(bounds, _ -> new Bounds());
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        switch (noted.fact()) {
            case Fact.Voted vote
            when isForAllInstances(node) -> {
                checkPromise(node, "voted in", vote.epoch(), noted);
                raisePromise(node, vote.epoch(), noted);
            }
            case Fact.Chosen decision -> chosen.putIfAbsent(decision.proposal().position(), noted);
            case Fact.Accepted accepted
            when chosen.get(accepted.proposal().position()) == null ->
                checkAcceptance(noted, accepted.proposal(), node);
            default -> {}
        }
    }

    /** A promise of Paxos may concern one instance only. */
    private boolean isForAllInstances(NodeSteps node) {
        return group.rules.rules().contains(StepRule.ONE_VOTE_PER_TERM)
                || node.state.promised() != ConsensusState.UNKNOWN;
    }

    private void checkAcceptance(Noted noted, Version proposal, NodeSteps node) {
        Map<Long, Noted> accepted = bounds[node.index].accepted;
        Noted earlier = accepted.get(proposal.position());
        accepted.put(proposal.position(), noted);
        long before = earlier == null
                ? 0
                : ((Fact.Accepted) earlier.fact()).proposal().epoch();
        if (proposal.epoch() < before && group.checks(StepRule.PROMISES_NEVER_FALL)) {
            group.report(
                    StepRule.PROMISES_NEVER_FALL,
                    node.id + " accepted ballot " + proposal.epoch() + " for instance "
                            + proposal.position() + ", after ballot " + before,
                    earlier,
                    noted);
        }
        checkPromise(node, "accepted a value of", proposal.epoch(), noted);
        if (node.state.promised() != ConsensusState.UNKNOWN) {
            raisePromise(node, proposal.epoch(), noted);
        }
    }

    /** Checks the state after any handler. */
    void checkState(NodeSteps node) {
        checkTerm(node);
        long promised = node.state.promised();
        if (promised != ConsensusState.UNKNOWN && promised != bounds[node.index].promised) {
            checkPromise(node, "was ready to accept", promised, node.role);
            if (node.sends) {
                raisePromise(node, promised, null);
            }
        }
    }

    private void checkTerm(NodeSteps node) {
        Noted now = node.role;
        Noted before = bounds[node.index].role;
        if (now == null || now.equals(before)) {
            return;
        }
        if (before != null
                && group.checks(StepRule.TERMS_NEVER_FALL)
                && epoch(now) < epoch(before)) {
            group.report(
                    StepRule.TERMS_NEVER_FALL,
                    node.id + " was in " + epochText(node, epoch(now)) + ", but it had acted in "
                            + epochText(node, epoch(before)) + node.crashSince(before.atNanos()),
                    before,
                    now);
        }
        if (node.sends) {
            bounds[node.index].role = now;
        }
    }

    private void checkPromise(NodeSteps node, String action, long epoch, @Nullable Noted noted) {
        Bounds nodeBounds = bounds[node.index];
        if (group.checks(StepRule.PROMISES_NEVER_FALL) && epoch < nodeBounds.promised) {
            group.report(
                    StepRule.PROMISES_NEVER_FALL,
                    node.id + " " + action + " " + epochText(node, epoch)
                            + ", but it had promised or accepted "
                            + epochText(node, nodeBounds.promised)
                            + " at " + SimTime.moment(nodeBounds.promisedNanos)
                            + node.crashSince(nodeBounds.promisedNanos),
                    nodeBounds.promise,
                    noted);
        }
    }

    private void raisePromise(NodeSteps node, long epoch, @Nullable Noted noted) {
        Bounds nodeBounds = bounds[node.index];
        if (epoch > nodeBounds.promised) {
            nodeBounds.promised = epoch;
            nodeBounds.promisedNanos = group.nowNanos;
            nodeBounds.promise = noted;
        }
    }

    private static long epoch(Noted role) {
        return ((Fact.Role) role.fact()).epoch();
    }

    private static String epochText(NodeSteps node, long epoch) {
        return (node.role == null ? "ballot" : ((Fact.Role) node.role.fact()).era()) + " " + epoch;
    }
}
