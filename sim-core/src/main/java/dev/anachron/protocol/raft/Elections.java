package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.LogEntry.NoOp;
import dev.anachron.protocol.raft.RaftMessage.PreVote;
import dev.anachron.protocol.raft.RaftMessage.PreVoteReply;
import dev.anachron.protocol.raft.RaftMessage.RequestVote;
import dev.anachron.protocol.raft.RaftMessage.TimeoutNow;
import dev.anachron.protocol.raft.RaftMessage.VoteReply;
import dev.anachron.protocol.raft.RaftTimer.CheckQuorum;
import dev.anachron.protocol.raft.RaftTimer.ElectionTimeout;
import dev.anachron.protocol.raft.RaftTimer.Heartbeat;
import dev.anachron.protocol.raft.RaftTimer.SendHeartbeat;
import dev.anachron.protocol.raft.Role.Candidate;
import dev.anachron.protocol.raft.Role.Follower;
import dev.anachron.protocol.raft.Role.PreCandidate;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;

import java.util.List;

/**
 * Leader election (Raft paper, sections 5.2 and 5.4.1): votes, stands for election and takes
 * office. It also makes a leader step down when no majority answers.
 */
final class Elections {
    private final Server server;
    private final Rules rules;
    private final transient Reasons reasons;
    private final Replication replication;
    private final Broadcasts broadcasts;

    /** Whether the last leader asked this server to stand, and so gave up its lease. */
    private boolean takesOver;

    Elections(Server server, Replication replication, Broadcasts broadcasts) {
        this.server = server;
        this.rules = server.rules;
        this.reasons = server.reasons;
        this.broadcasts = broadcasts;
        this.replication = replication;
    }

    // Voters

    /** Figure 2, RequestVote RPC. */
    void onRequestVote(NodeId candidate, RequestVote ask, Outbox out) {
        if (server.ignores(candidate) && !ask.transfer()) {
            reasons.ignoresCandidate(candidate, out);
            return; // the server ignores even the term (section 6, end; dissertation, section
            // 6.4.1)
        }
        server.observeTerm(ask.term(), out);
        NodeId votedFor = server.votedFor();
        boolean free = votedFor == null || votedFor.equals(candidate);
        boolean granted = ask.term() == server.currentTerm()
                && free
                && rules.isUpToDate(ask.last(), server.log);
        if (granted) {
            server.voteFor(candidate);
            out.note(new Fact.Voted(candidate, "term", server.currentTerm()));
        } else {
            reasons.refusesVote(candidate, ask, out);
        }
        if (rules.restartsTimer(granted)) {
            server.resetElectionTimer(out);
        }
        out.send(candidate, new VoteReply(server.currentTerm(), granted));
    }

    /**
     * Dissertation, section 9.6: answers whether it would vote for that server, and changes no
     * state.
     */
    void onPreVote(NodeId candidate, PreVote ask, Outbox out) {
        if (!rules.answersPreVote(ask.term(), server.currentTerm())) {
            reasons.ignoresPreVote(candidate, out);
            return;
        }
        boolean remembersLeader =
                server.role() instanceof Follower follower && follower.leader() != null;
        boolean granted = ask.term() > server.currentTerm()
                && server.log.isNoNewerThan(ask.last())
                && !rules.refusesForLeader(server.knowsLeader(), remembersLeader);
        if (!granted) {
            reasons.refusesPreVote(candidate, ask, out);
        } else if (rules.preVoteRestartsTimer()) {
            reasons.restartsTimerWithoutVote(candidate, out);
            server.resetElectionTimer(out);
        }
        long term = granted
                ? rules.termOfGrant(ask.term(), server.currentTerm())
                : server.currentTerm();
        out.send(candidate, new PreVoteReply(term, granted));
    }

    // Candidates

    void onElectionTimeout(Outbox out) {
        if (server.role() instanceof Leader) {
            return;
        }
        if (!server.mayStand()) {
            reasons.mayNotStand(out);
            server.forgetLeaderUnlessMember();
            server.resetElectionTimer(out);
        } else if (server.settings.preVote()) {
            becomePreCandidate(out);
        } else {
            becomeCandidate(false, out);
        }
    }

    /** Dissertation, section 3.10: stands for election at once, without pre-vote. */
    void onTimeoutNow(TimeoutNow message, Outbox out) {
        server.observeTerm(message.term(), out);
        boolean current = message.term() == server.currentTerm();
        if (current && server.role() instanceof Follower && server.mayStand()) {
            becomeCandidate(true, out);
        }
    }

    /** Dissertation, section 9.6: keeps its term until a majority would vote for it. */
    private void becomePreCandidate(Outbox out) {
        PreCandidate candidate = new PreCandidate(server.self());
        server.become(candidate, out);
        server.resetElectionTimer(out);
        for (NodeId peer : server.peers()) {
            out.send(peer, new PreVote(server.currentTerm() + 1, server.log.last()));
        }
        if (isMajority(candidate.grants())) {
            becomeCandidate(false, out);
        } else {
            reasons.waitsForPreVotes(out);
        }
    }

    void onPreVoteReply(NodeId voter, PreVoteReply reply, Outbox out) {
        if (!reply.granted()) {
            server.seemsRemoved |= voter.equals(server.lastLeader);
            if (rules.learnsFromRefusal()) {
                server.observeTerm(reply.term(), out);
            } else {
                reasons.keepsTerm(voter, reply.term(), out);
            }
        } else if (server.role() instanceof PreCandidate candidate
                && reply.term() == server.currentTerm() + 1) {
            candidate.grants().add(voter);
            if (isMajority(candidate.grants())) {
                becomeCandidate(false, out);
            }
        }
    }

    /** Section 5.2: begins a term, votes for itself and asks the others for their votes. */
    private void becomeCandidate(boolean transfer, Outbox out) {
        takesOver = transfer;
        server.beginTerm();
        Candidate candidate = new Candidate(server.self());
        server.become(candidate, out);
        server.resetElectionTimer(out);
        for (NodeId peer : server.peers()) {
            out.send(peer, new RequestVote(server.currentTerm(), server.log.last(), transfer));
        }
        becomeLeaderIfElected(candidate, out);
        reasons.waitsForVotes(out);
    }

    void onVoteReply(NodeId voter, VoteReply reply, Outbox out) {
        server.observeTerm(reply.term(), out);
        if (server.role() instanceof Candidate candidate
                && rules.counts(reply, server.currentTerm())) {
            candidate.grants().add(voter);
            becomeLeaderIfElected(candidate, out);
        }
    }

    private boolean isMajority(List<NodeId> grants) {
        return server.configuration().groups().stream()
                .allMatch(group -> rules.isMajority(grants, group));
    }

    // Leaders

    private void becomeLeaderIfElected(Candidate candidate, Outbox out) {
        if (!isMajority(candidate.grants())) {
            return;
        }
        long term = server.currentTerm();
        Shortcuts.ofElection(server, candidate.grants(), out);
        Leader leader = new Leader(term, server);
        if (!takesOver) {
            leader.servesFromNanos = server.drawEndOfOldLeaseNanos();
        }
        server.become(leader, out);
        reasons.knowsLeader();
        out.cancelTimer(ElectionTimeout.ONLY);
        out.setTimer(new Heartbeat(term), server.settings.appendEveryNanos());
        if (server.settings.separateHeartbeats()) {
            out.setTimer(new SendHeartbeat(term), server.settings.heartbeatNanos());
        }
        if (server.settings.checkQuorum()) {
            setCheckTimer(new CheckQuorum(term), out);
        }
        server.append(
                new NoOp(),
                out); // section 8: once it is committed, the leader knows the commit index
        broadcasts.broadcast(leader, out);
        replication.advanceCommit(leader, out);
    }

    /**
     * Dissertation, section 6.2: a leader without a majority steps down, so that clients look for
     * another one.
     */
    void onCheckQuorum(CheckQuorum check, Outbox out) {
        if (!(server.role() instanceof Leader leader) || check.term() != server.currentTerm()) {
            return;
        }
        if (server.settings.stepDownNanos() > 0) {
            checkLeaderLease(leader, check, out);
            return;
        }
        leader.ticks++;
        if (leader.ticks * checkEveryNanos() < server.settings.checkQuorumNanos()) {
            setCheckTimer(check, out);
            return;
        }
        leader.ticks = 0;
        long acknowledged = leader.rounds.acknowledged();
        if (acknowledged == leader.checkedRound) {
            reasons.stepsDown(out);
            server.becomeFollower(null, out);
        } else {
            leader.checkedRound = acknowledged;
            setCheckTimer(check, out);
        }
    }

    /**
     * hashicorp/raft, checkLeaderLease: the time counts from the last answers, not from the last
     * check.
     */
    private void checkLeaderLease(Leader leader, CheckQuorum check, Outbox out) {
        long leftNanos = server.settings.stepDownNanos() - (server.nowNanos() - leader.heardNanos);
        if (leftNanos > 0) {
            out.setTimer(check, leftNanos);
        } else {
            reasons.stepsDown(out);
            server.becomeFollower(null, out);
        }
    }

    private void setCheckTimer(CheckQuorum check, Outbox out) {
        out.setTimer(check, checkEveryNanos());
    }

    private long checkEveryNanos() {
        long stepDownNanos = server.settings.stepDownNanos();
        return stepDownNanos > 0 ? stepDownNanos : rules.checkQuorumEveryNanos(server.settings);
    }
}
