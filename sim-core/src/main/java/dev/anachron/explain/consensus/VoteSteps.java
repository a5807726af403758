package dev.anachron.explain.consensus;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.Members;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.PassedOver;
import dev.anachron.explain.ConsensusClaim.VotedForOlderLog;
import dev.anachron.explain.ConsensusClaim.VotedTwice;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the story steps of an election: who voted for the leader, and which votes were wrong, such
 * as a second vote in one epoch.
 */
public record VoteSteps(NodeFacts facts) {
    private static final Comparator<Version> UP_TO_DATE =
            Comparator.comparingLong(Version::epoch).thenComparingLong(Version::position);

    /** The votes of other nodes that a leader had when it was elected. */
    List<Noted> votes(Noted election) {
        return votes(election, facts.part().trace()).toList();
    }

    Elected elected(Noted election, Fact.@Nullable Append lacked) {
        return new Elected(
                election.atNanos(),
                election,
                votes(election).stream().map(Noted::node).distinct().sorted().toList(),
                facts.nodes(),
                lacked);
    }

    /**
     * Why a node led without a majority of all nodes: its list of members was shorter, or it
     * counted a reply that must not count.
     */
    Optional<? extends Claim> shortfall(Elected elected) {
        if (!elected.byMinority() || !facts.hasNoted(Fact.Voted.class)) {
            return Optional.empty();
        }
        Noted election = elected.noted();
        Optional<Members> members = facts.members(election);
        if (members.filter(
                        known -> known.members().size() < 2 * (elected.voters().size() + 1))
                .isPresent()) {
            return members;
        }
        Fact.Role role = (Fact.Role) election.fact();
        Replies replies = new Replies(election.node(), election, facts.part());
        List<Replies.Reply> round = replies.round(role.era(), role.epoch());
        return round.stream()
                .flatMap(reply -> replies.flaw(reply, round, election).stream())
                .filter(miscounted ->
                        miscounted.decided() || miscounted.flaw() != Miscounted.Flaw.REFUSAL)
                .reduce((_, later) -> later);
    }

    /** How several nodes came to lead one epoch. */
    public List<Claim> ofRivals(List<Noted> elections) {
        List<Claim> steps = new ArrayList<>();
        Noted last = elections.getLast();
        List<NodeId> rivals = elections.stream().map(Noted::node).toList();
        Map<NodeId, Noted> firstVotes = new TreeMap<>();
        for (Noted vote : facts.upTo(last)
                .filter(noted -> isVote(noted)
                        && NodeFacts.epoch(noted) == NodeFacts.epoch(last)
                        && rivals.contains(NodeFacts.candidate(noted)))
                .toList()) {
            Noted first = firstVotes.putIfAbsent(vote.node(), vote);
            if (steps.isEmpty()
                    && first != null
                    && !NodeFacts.candidate(first).equals(NodeFacts.candidate(vote))) {
                steps.addAll(twice(first, vote));
            }
        }
        for (Noted election : elections) {
            Elected elected = elected(election, null);
            shortfall(elected).ifPresent(steps::add);
            steps.add(elected);
        }
        return steps;
    }

    private static boolean isVote(Noted noted) {
        return noted.fact() instanceof Fact.Voted
                || (noted.fact() instanceof Fact.Role role && role.kind() == RoleKind.CANDIDATE);
    }

    /**
     * The steps of a node that voted twice in one epoch. If it did not crash between the votes, a
     * change of role may explain the forgotten vote.
     */
    public List<Claim> twice(Noted first, Noted second) {
        boolean restarted = facts.crashedBetween(second.node(), first.atNanos(), second.atNanos());
        List<Claim> steps = new ArrayList<>(List.of(EventClaim.Stated.of(first)));
        facts.upTo(second)
                .filter(noted -> !restarted
                        && noted.node().equals(second.node())
                        && noted.cause() > first.cause()
                        && noted.fact() instanceof Fact.Role)
                .findFirst()
                .ifPresent(role -> steps.add(EventClaim.Stated.of(role)));
        steps.add(new VotedTwice(second.atNanos(), second, first, restarted));
        return steps;
    }

    public Optional<VotedForOlderLog> forOlderLog(Noted vote) {
        Version ownLast = facts.before(vote, vote.node()).lastEntry();
        Version candidateLast = facts.before(vote, NodeFacts.candidate(vote)).lastEntry();
        return UP_TO_DATE.compare(candidateLast, ownLast) < 0
                ? Optional.of(new VotedForOlderLog(vote.atNanos(), vote, ownLast, candidateLast))
                : Optional.empty();
    }

    /**
     * The claim that a leader was appointed although a voter had a newer log, for protocols in
     * which the winner of an election appoints the leader.
     */
    Optional<PassedOver> passedOver(Noted election) {
        List<Noted> votes = facts.upTo(election)
                .filter(noted -> noted.fact() instanceof Fact.Voted vote
                        && vote.epoch() == NodeFacts.epoch(election))
                .toList();
        NodeId winner = facts.trigger(election).map(Delivered::from).orElse(election.node());
        if (winner.equals(election.node())
                || votes.stream()
                        .noneMatch(vote -> vote.node().equals(election.node())
                                && NodeFacts.candidate(vote).equals(winner))) {
            return Optional.empty();
        }
        Version ownLast = facts.before(election, election.node()).lastEntry();
        return Stream.concat(Stream.of(winner), votes.stream().map(Noted::node))
                .map(voter -> new PassedOver(
                        election.atNanos(),
                        election,
                        voter,
                        ownLast,
                        facts.before(election, voter).lastEntry()))
                .filter(over -> UP_TO_DATE.compare(ownLast, over.voters()) < 0)
                .findFirst();
    }

    /** The votes that a leader had got when it was elected. */
    public static Stream<Noted> votes(Noted election, Trace trace) {
        return new ReceivedVotes(election).findIn(trace).stream();
    }
}
