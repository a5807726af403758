package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks elections: one vote per node and term, votes only for up-to-date logs, and no leader
 * without the votes of a quorum.
 */
final class VoteCheck implements StepCheck {
    private static final Comparator<Version> UP_TO_DATE =
            Comparator.comparingLong(Version::epoch).thenComparingLong(Version::position);

    private final ConsensusGroup group;
    private final Map<Long, Election> elections = new LinkedHashMap<>();

    /** Without any vote among the facts, nothing is known about quorums. */
    private boolean hasVotes;

    private @Nullable Noted elected;

    /** The votes of one epoch. */
    private static final class Election {
        /** By voter, its first vote or its own candidacy. */
        final Map<NodeId, Noted> votes = new LinkedHashMap<>();

        /** By candidate, its last entry. */
        final Map<NodeId, Version> lastEntries = new LinkedHashMap<>();

        /** By candidate, all who voted for it. */
        final Map<NodeId, List<NodeId>> grants = new LinkedHashMap<>();
    }

    VoteCheck(ConsensusGroup group) {
        this.group = group;
    }

    private Election election(long epoch) {
        return elections.computeIfAbsent(epoch, _ -> new Election());
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        if (noted.fact() instanceof Fact.Voted vote) {
            hasVotes |= !vote.candidate().equals(node.id);
            checkVote(noted, vote, node);
        } else if (noted.fact() instanceof Fact.Role role) {
            if (role.leads() && !(node.log.leads() && node.log.term() == role.epoch())) {
                elected = noted;
            } else if (role.kind() == RoleKind.CANDIDATE && role.epoch() > node.log.term()) {
                election(role.epoch()).votes.putIfAbsent(node.id, noted);
                if (node.recovered && group.contradictions.hasLogs()) {
                    election(role.epoch()).lastEntries.put(node.id, node.log.lastEntry());
                }
            }
        }
    }

    private void checkVote(Noted noted, Fact.Voted vote, NodeSteps voter) {
        Election election = election(vote.epoch());
        election.grants
                .computeIfAbsent(vote.candidate(), _ -> new ArrayList<>())
                .add(voter.id);
        Noted first = election.votes.putIfAbsent(voter.id, noted);
        if (group.checks(StepRule.ONE_VOTE_PER_TERM)
                && first != null
                && !candidate(first).equals(vote.candidate())) {
            group.report(
                    StepRule.ONE_VOTE_PER_TERM,
                    voteText(voter, vote) + ", but it had voted for " + candidate(first) + " at "
                            + SimTime.moment(first.atNanos()) + voter.crashSince(first.atNanos()),
                    first,
                    noted);
        }
        // A vote that is only repeated may come after entries of the winner.
        Version candidatesLast = first == null ? election.lastEntries.get(vote.candidate()) : null;
        if (candidatesLast != null
                && group.checks(StepRule.ELECTION_RESTRICTION)
                && UP_TO_DATE.compare(candidatesLast, voter.log.lastEntry()) < 0) {
            group.report(
                    StepRule.ELECTION_RESTRICTION,
                    voteText(voter, vote) + ", although its own log ended with "
                            + voter.log.lastEntry() + " and the candidate's "
                            + (candidatesLast.position() == 0
                                    ? "was empty"
                                    : "with " + candidatesLast),
                    election.votes.get(vote.candidate()),
                    noted);
        }
    }

    private static NodeId candidate(Noted vote) {
        return vote.fact() instanceof Fact.Voted given ? given.candidate() : vote.node();
    }

    private static String voteText(NodeSteps voter, Fact.Voted vote) {
        return voter.id + " voted for " + vote.candidate() + " in " + vote.era() + " "
                + vote.epoch();
    }

    @Override
    public void ended(NodeSteps node) {
        Noted leader = elected;
        elected = null;
        if (leader == null
                || !hasVotes
                || node.voters().isEmpty()
                || !group.checks(StepRule.ELECTED_BY_QUORUM)) {
            return;
        }
        Fact.Role role = (Fact.Role) leader.fact();
        List<NodeId> grants = election(role.epoch()).grants.getOrDefault(node.id, List.of());
        String shortfall = group.belowQuorum(
                node.voters(),
                group.rules.electionQuorum(),
                steps -> steps == node || grants.contains(steps.id));
        if (shortfall != null) {
            group.report(
                    StepRule.ELECTED_BY_QUORUM,
                    node.id + " began to lead in " + role.era() + " " + role.epoch()
                            + ", elected by " + shortfall,
                    leader);
        }
    }
}
