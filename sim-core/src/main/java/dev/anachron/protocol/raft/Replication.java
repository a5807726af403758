package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.spi.Outbox;

/**
 * Log replication: a follower checks and stores the leader's entries, and the leader commits those
 * that a majority has. See the Raft paper, Figure 2, AppendEntries RPC and the last two rules for
 * leaders (sections 5.3 and 5.4.2).
 */
final class Replication {
    private final Server server;
    private final Rules rules;
    private final Commands commands;
    private final Broadcasts broadcasts;

    Replication(Server server, Commands commands, Broadcasts broadcasts) {
        this.server = server;
        this.rules = server.rules;
        this.commands = commands;
        this.broadcasts = broadcasts;
    }

    /**
     * AppendEntries RPC, receiver implementation, with the numbers of its steps. Returns whether
     * the message was accepted.
     */
    boolean onAppendEntries(NodeId leader, AppendEntries append, Outbox out) {
        server.observeTerm(append.term(), out);
        if (rules.isStale(append, server.currentTerm())) { // 1.
            server.reasons.refusesOldLeader(leader, out);
            long previous = append.previous().position();
            refuse(leader, previous, rules.refusedRound(append), out);
            return false;
        }
        server.hearLeader(leader, out);
        if (!rules.matches(server.log, append.previous())) { // 2.
            server.reasons.refusesEntries(leader, append.previous(), out);
            server.onMismatch(append.previous(), out);
            long retryFrom = server.log.retryFrom(append.previous().position());
            refuse(leader, retryFrom, append.round(), out);
            return false;
        }
        long agreed = rules.lastWithoutConflict(server.log, append);
        if (agreed < server.log.lastIndex()) { // 3.
            server.truncate(agreed + 1, out);
        }
        for (LogEntry entry : append.entries()) {
            if (!server.log.has(entry.index())) { // 4.
                server.store(rules.placed(entry, server.log), out);
            }
        }
        long verified = rules.lastVerified(server.log, append);
        commitUpTo(Math.min(append.leaderCommit(), verified), out); // 5.
        out.send(
                leader,
                new AppendReply(server.currentTerm(), true, append.lastNewIndex(), append.round()));
        return true;
    }

    private void refuse(NodeId leader, long retryFrom, long round, Outbox out) {
        out.send(leader, new AppendReply(server.currentTerm(), false, retryFrom, round));
    }

    /** Rules for leaders: update nextIndex and matchIndex, or decrement nextIndex and retry. */
    void onAppendReply(NodeId from, AppendReply reply, Outbox out) {
        server.observeTerm(reply.term(), out);
        if (!(server.role() instanceof Leader leader) || reply.term() != server.currentTerm()) {
            return;
        }
        Leader.Progress follower = leader.find(from);
        if (follower == null) {
            return; // the sender is no longer a member
        }
        if (reply.success()) {
            boolean isNew = reply.index() > follower.matchIndex();
            follower.matches(reply.index());
            follower.nextIndex = Math.max(follower.nextIndex, follower.matchIndex() + 1);
            long committed = server.commitIndex();
            if (follower.matchIndex() > committed) {
                advanceCommit(leader, out);
            }
            if (server.settings.tellCommit() && server.commitIndex() > committed) {
                broadcasts.tellCommit(leader, out);
            }
            if (isNew) {
                broadcasts.sendMore(leader, follower, out);
            }
        } else if (reply.index() < follower.nextIndex) {
            follower.nextIndex = Math.max(follower.matchIndex() + 1, reply.index());
            if (reply.index() > follower.matchIndex() || leader.isFirstDenialInRound(follower)) {
                broadcasts.sendNext(leader, from, out);
            }
        }
    }

    /**
     * The last rule for leaders: commits up to the latest entry that a majority has, if it is of
     * the current term.
     */
    void advanceCommit(Leader leader, Outbox out) {
        long majority = leader.majorityIndex(server.log.lastIndex());
        if (majority > server.commitIndex()
                && rules.mayCommit(server.log.termAt(majority), server.currentTerm())) {
            commitUpTo(majority, out);
        }
    }

    private void commitUpTo(long index, Outbox out) {
        if (server.commitUpTo(index, out)) {
            commands.applyCommitted(out);
        }
        server.awaitsContact = server.awaitsContact && !server.hasCommittedOwnTerm();
    }
}
