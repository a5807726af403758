package dev.anachron.explain.consensus;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim.BrokePromise;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ConsensusClaim.SameBallot;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains how a Paxos proposer came to propose a second value for one instance. It finds the
 * proposal in the trace, and then the promises that should have reported the first value.
 */
public record ProposalSteps(NodeFacts facts) {

    /**
     * The first message with a proposal.
     *
     * @param began the event with which its sender ended the first phase
     */
    private record Proposal(Sent sent, TraceEvent began) {}

    /**
     * The proposal behind an acceptance; empty if the value was altered on its way, or if messages
     * do not describe their values.
     */
    private Optional<Proposal> proposal(Noted accepted) {
        Fact.Append entry = Contents.entry(accepted);
        long id = facts.trigger(accepted).map(Delivered::id).orElse(-1L);
        List<Sent> withValue = facts.upTo(Sent.class, accepted.atNanos())
                .filter(sent -> (sent.id() == id || sent.cause() == accepted.cause())
                        && new Contents(sent.message()).has(entry))
                .toList();
        Optional<Sent> sentByAcceptor =
                withValue.stream().filter(sent -> sent.id() != id).findFirst();
        // A promise may have the value, too, but only a proposal goes to several nodes.
        return sentByAcceptor
                .filter(sent -> proposingRole(sent, accepted).isPresent())
                .or(() -> withValue.stream().filter(this::isBroadcast).findFirst())
                .map(sent -> new Proposal(
                        sent,
                        proposingRole(sent, accepted)
                                .map(TraceEvent.class::cast)
                                .orElse(sent)));
    }

    private boolean isBroadcast(Sent message) {
        return facts.upTo(Sent.class, message.atNanos())
                .anyMatch(sent -> sent.cause() == message.cause()
                        && !sent.to().equals(message.to())
                        && sent.message().type().equals(message.message().type()));
    }

    /**
     * The role that let the sender propose: leader, or the second role in this ballot, which a node
     * notes when the first phase has ended.
     */
    private Optional<Noted> proposingRole(Sent sent, Noted accepted) {
        List<Noted> roles = roles(BallotSteps.ballot(accepted), sent.atNanos())
                .filter(noted -> noted.node().equals(sent.from()))
                .toList();
        return roles.stream()
                .reduce((_, later) -> later)
                .filter(last -> roles.size() > 1 || Roles.leads(last.fact()));
    }

    private Stream<Noted> roles(long ballot, long untilNanos) {
        return facts.upTo(untilNanos)
                .filter(noted -> noted.fact() instanceof Fact.Role role
                        && role.epoch() == ballot
                        && (role.leads() || role.stands()));
    }

    /** The steps by which two values were accepted in one ballot. */
    List<Claim> ofOneBallot(Noted firstAccepted, Noted secondAccepted) {
        List<Claim> steps = new ArrayList<>();
        List<Noted> roles = roles(
                        BallotSteps.ballot(firstAccepted),
                        Math.max(firstAccepted.atNanos(), secondAccepted.atNanos()))
                .toList();
        List<NodeId> proposers = new ArrayList<>();
        for (Noted accepted : List.of(firstAccepted, secondAccepted)) {
            proposal(accepted).ifPresent(proposal -> {
                proposers.add(proposal.sent().from());
                steps.add(proposed(proposal, accepted, round(replies(proposal), accepted)));
            });
        }
        List<Noted> proposerRoles = roles.stream()
                .filter(role -> proposers.size() == 2 && proposers.contains(role.node()))
                .toList();
        proposerRoles.stream()
                .map(role -> sameBallot(proposerRoles.get(0), role))
                .filter(same -> proposers.get(0).equals(proposers.get(1))
                        ? same.restarted()
                        : !same.noted().node().equals(same.first().node()))
                .findFirst()
                .ifPresent(steps::add);
        return steps;
    }

    public SameBallot sameBallot(Noted first, Noted second) {
        return new SameBallot(
                second.atNanos(),
                second,
                first,
                facts.crashedBetween(second.node(), first.atNanos(), second.atNanos()));
    }

    /**
     * The steps by which a higher ballot got another value.
     *
     * @param kept the acceptances of the value that the ballot had to keep
     */
    List<Claim> ofHigherBallot(List<Noted> kept, Noted rival) {
        List<Noted> lower = kept.stream()
                .filter(noted -> BallotSteps.ballot(noted) < BallotSteps.ballot(rival))
                .toList();
        return proposal(rival)
                .map(proposal -> ofHigherBallot(lower, rival, proposal))
                .orElse(List.of());
    }

    private List<Claim> ofHigherBallot(List<Noted> kept, Noted rival, Proposal proposal) {
        long ballot = BallotSteps.ballot(rival);
        Replies replies = replies(proposal);
        List<Replies.Reply> round = round(replies, rival);
        Noted decision = proposal.began() instanceof Noted role ? role : rival;
        List<Replies.Reply> promises = round.stream()
                .filter(reply -> reply.type().equals(round.getLast().type())
                        && replies.flaw(reply, round, decision).isEmpty())
                .toList();
        List<Claim> steps = new ArrayList<>();
        if (2 * (promises.size() + 1) <= facts.nodes()
                && decision.node().equals(proposal.sent().from())) {
            round.stream()
                    .flatMap(reply -> replies.flaw(reply, round, decision).stream())
                    .reduce((_, later) -> later)
                    .ifPresent(steps::add);
        }
        if (steps.isEmpty()) {
            steps.addAll(ofPromises(promises, kept, ballot));
        }
        if (steps.isEmpty()) {
            kept.stream()
                    .filter(noted -> noted.node().equals(proposal.sent().from()))
                    .findFirst()
                    .flatMap(accepted -> accepted.cause() > rival.cause()
                            ? Optional.of(brokePromise(
                                    accepted, ballot, proposal.sent().atNanos()))
                            : forgot(accepted, rival.atNanos()))
                    .ifPresent(steps::add);
        }
        steps.add(proposed(proposal, rival, round));
        return steps;
    }

    /**
     * The steps of a node that both accepted the first value and promised the new ballot: it
     * reported the value, omitted it, or broke its promise.
     */
    private List<Claim> ofPromises(List<Replies.Reply> promises, List<Noted> kept, long ballot) {
        List<Claim> steps = new ArrayList<>();
        for (Replies.Reply reply : promises) {
            List<Noted> ofSender = kept.stream()
                    .filter(noted -> noted.node().equals(reply.from()))
                    .toList();
            Noted accepted = ofSender.stream()
                    .filter(noted -> noted.cause() < reply.sent().cause())
                    .reduce((_, later) -> later)
                    .orElse(null);
            Delivered message = reply.message();
            if (accepted != null && new Contents(message.message()).has(Contents.entry(accepted))) {
                return List.of(new Reported(message.atNanos(), message, accepted, true));
            } else if (steps.isEmpty()
                    && accepted != null
                    && !DescriptionSearch.saysVersion(
                            message.message(), Contents.entry(accepted).entry())) {
                forgot(accepted, reply.sent().atNanos()).ifPresent(steps::add);
                steps.add(new Reported(message.atNanos(), message, accepted, false));
            } else if (steps.isEmpty() && accepted == null && !ofSender.isEmpty()) {
                steps.add(brokePromise(ofSender.getFirst(), ballot, reply.sent().atNanos()));
            }
        }
        return Collections.unmodifiableList(steps);
    }

    private Optional<Claim> forgot(Noted accepted, long untilNanos) {
        // A restarted node may report only its decisions. So a saved value counts as lost only if a
        // disk failed or the power was cut.
        return facts.upTo(untilNanos)
                .filter(noted -> noted.atNanos() > accepted.atNanos()
                        && noted.node().equals(accepted.node())
                        && noted.fact() instanceof Fact.Recover recover
                        && recover.lastIndex()
                                < Contents.entry(accepted).entry().position())
                .findFirst()
                .flatMap(recovery -> new DiskSteps(facts).forgot(accepted, recovery))
                .filter(forgot -> !forgot.saved()
                        || facts.part().timeline().faults().stream()
                                .anyMatch(fault -> fault.fromNanos() <= untilNanos
                                        && fault.began().description().type().strikesDisks()))
                .map(Claim.class::cast);
    }

    public BrokePromise brokePromise(Noted accepted, long ballot, long promisedNanos) {
        return new BrokePromise(
                accepted.atNanos(),
                accepted,
                ballot,
                promisedNanos,
                facts.crashedBetween(accepted.node(), promisedNanos, accepted.atNanos()));
    }

    private Replies replies(Proposal proposal) {
        return new Replies(proposal.sent().from(), proposal.began(), facts.part());
    }

    private List<Replies.Reply> round(Replies replies, Noted accepted) {
        return replies.round(Roles.era(facts.part().trace()), BallotSteps.ballot(accepted));
    }

    private static Proposed proposed(Proposal proposal, Noted accepted, List<Replies.Reply> round) {
        return new Proposed(
                proposal.sent().atNanos(),
                accepted,
                proposal.sent().from(),
                round.stream().map(Replies.Reply::from).distinct().sorted().toList());
    }
}
