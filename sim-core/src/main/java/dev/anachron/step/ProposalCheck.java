package dev.anachron.step;

import dev.anachron.base.Described;
import dev.anachron.base.ShownText;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that acceptors accept only safe values, and that a chosen value was accepted by a quorum
 * ("Paxos Made Simple", sections 2.2 and 2.3).
 */
final class ProposalCheck implements StepCheck {
    private final ConsensusGroup group;
    private final Map<Long, List<Ballot>> instances = new LinkedHashMap<>();

    /** By ballot, the role with which a proposer began it. */
    private final Map<Long, Noted> ballotStarts = new LinkedHashMap<>();

    /** The facts of the present handler. */
    private final List<Noted> unchecked = new ArrayList<>();

    /** A value in one ballot of one instance, with all nodes that ever accepted it. */
    private record Ballot(Noted first, long number, Described value, List<NodeSteps> acceptors) {
        String text() {
            return "\"" + value.text() + "\" in ballot " + number;
        }
    }

    ProposalCheck(ConsensusGroup group) {
        this.group = group;
    }

    private List<Ballot> ballots(Version proposal) {
        return instances.computeIfAbsent(proposal.position(), _ -> new ArrayList<>());
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        switch (noted.fact()) {
            case Fact.Accepted accepted -> {
                ballotOf(noted, accepted).acceptors().add(node);
                unchecked.add(noted);
            }
            case Fact.Chosen _ -> unchecked.add(noted);
            case Fact.Role role
            when role.stands() && node.state.promised() != ConsensusState.UNKNOWN ->
                checkFreshBallot(noted, role.epoch(), node);
            default -> {}
        }
    }

    /**
     * Checks that a restarted node does not use a ballot again. It may have forgotten what it
     * proposed in that ballot.
     */
    private void checkFreshBallot(Noted noted, long ballot, NodeSteps node) {
        Noted first = ballotStarts.putIfAbsent(ballot, noted);
        if (first != null
                && first.node().equals(node.id)
                && node.crashedNanos > first.atNanos()
                && group.checks(StepRule.SAFE_PROPOSALS)) {
            group.report(
                    StepRule.SAFE_PROPOSALS,
                    node.id + " began ballot " + ballot + ", which it had used at "
                            + SimTime.moment(first.atNanos()) + node.crashSince(first.atNanos()),
                    first,
                    noted);
        }
    }

    private Ballot ballotOf(Noted noted, Fact.Accepted accepted) {
        List<Ballot> all = ballots(accepted.proposal());
        for (Ballot ballot : all) {
            if (ballot.number() == accepted.proposal().epoch()
                    && ballot.value().equals(accepted.value())) {
                return ballot;
            }
        }
        Ballot first =
                new Ballot(noted, accepted.proposal().epoch(), accepted.value(), new ArrayList<>());
        all.add(first);
        return first;
    }

    @Override
    public void ended(NodeSteps node) {
        // The present members say nothing about the quorums of earlier instances.
        for (int i = 0;
                i < unchecked.size() && !group.reconfigured && !node.voters().isEmpty();
                i++) {
            Noted noted = unchecked.get(i);
            if (noted.fact() instanceof Fact.Accepted accepted
                    && group.checks(StepRule.SAFE_PROPOSALS)) {
                checkAcceptance(noted, accepted, node);
            } else if (noted.fact() instanceof Fact.Chosen chosen
                    && !instances.isEmpty()
                    && group.checks(StepRule.CHOSEN_BY_QUORUM)) {
                checkChoice(noted, chosen, node);
            }
        }
        unchecked.clear();
    }

    private void checkAcceptance(Noted noted, Fact.Accepted accepted, NodeSteps node) {
        Ballot ownBallot = ballotOf(noted, accepted);
        for (Ballot other : ballots(accepted.proposal())) {
            Ballot lower = other.number() < ownBallot.number() ? other : ownBallot;
            boolean sameBallot = other.number() == ownBallot.number();
            if (!other.value().equals(ownBallot.value())
                    && (sameBallot || belowQuorum(lower.acceptors(), node) == null)) {
                group.report(
                        StepRule.SAFE_PROPOSALS,
                        node.id + " accepted " + ownBallot.text() + " for instance "
                                + accepted.proposal().position() + ", but "
                                + other.first().node() + " had accepted " + other.text()
                                + (sameBallot
                                        ? ""
                                        : ", and ballot " + lower.number() + " had a quorum"),
                        other.first(),
                        noted);
                return;
            }
        }
    }

    private void checkChoice(Noted noted, Fact.Chosen chosen, NodeSteps node) {
        List<NodeSteps> mostAcceptors = List.of();
        for (Ballot ballot : ballots(chosen.proposal())) {
            if (ballot.value().equals(chosen.value())) {
                if (belowQuorum(ballot.acceptors(), node) == null) {
                    return;
                }
                mostAcceptors = ballot.acceptors().size() > mostAcceptors.size()
                        ? ballot.acceptors()
                        : mostAcceptors;
            }
        }
        group.report(
                StepRule.CHOSEN_BY_QUORUM,
                node.id + " took \"" + ShownText.of(chosen.value()) + "\" for chosen in instance "
                        + chosen.proposal().position()
                        + ", but in its best ballot it was accepted by "
                        + belowQuorum(mostAcceptors, node),
                noted);
    }

    private @Nullable String belowQuorum(List<NodeSteps> acceptors, NodeSteps node) {
        return group.belowQuorum(node.voters(), group.rules.commitQuorum(), acceptors::contains);
    }
}
