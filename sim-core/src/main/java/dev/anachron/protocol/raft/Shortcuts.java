package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.LogEntry.Configuration;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.RuleLog;

import java.util.List;

/**
 * Records in the trace when a bug lets a leader skip a rule of Raft: in an election, a change of
 * members or a read. The explanation of a run quotes these notes; they change nothing.
 */
final class Shortcuts {
    private Shortcuts() {}

    static void ofElection(Server server, List<NodeId> grants, Outbox out) {
        List<NodeId> members = server.members();
        if (2 * grants.size() == members.size()) {
            RuleLog.note(out, server.self(), "took exactly half of the votes for a majority");
        } else if (server.hasForgottenMembers()) {
            RuleLog.note(
                    out,
                    server.self(),
                    "counted votes among the first members (" + NodeId.list(members)
                            + "), since its snapshot kept no changes of members");
        }
    }

    static void ofChange(Server server, Configuration next, Outbox out) {
        List<NodeId> old = server.members();
        long kept = old.stream().filter(next.members()::contains).count();
        if (server.configuration().isJoint() || next.isJoint()) {
            return;
        }
        if (old.size() - kept + next.members().size() - kept > 1) {
            RuleLog.note(
                    out,
                    server.self(),
                    "changed several members in one step, so a majority of the old ones ("
                            + NodeId.list(old) + ") was no longer needed");
        } else if (!server.hasCommittedOwnTerm()) {
            RuleLog.note(
                    out,
                    server.self(),
                    "changed the members before it had committed an entry of its own term");
        }
    }

    /** For a read that a round of heartbeats has confirmed, directly or through a lease. */
    static void ofRead(Server server, Leader leader, NodeId client, boolean leased, Outbox out) {
        if (leased && leader.hasSentTimeoutNow) {
            RuleLog.note(
                    out,
                    client,
                    "still used its lease after it had told another node to take over");
        } else if (leader.foreignRound > 0 && leader.foreignRound >= leader.rounds.acknowledged()) {
            RuleLog.note(
                    out,
                    client,
                    "took a follower's answer to a message of an earlier term for the confirmation of its current heartbeats");
        } else if (leased && server.rules.has(Bug.LEASE_FROM_ANSWER)) {
            RuleLog.note(
                    out,
                    client,
                    "counted its lease from the arrival of the answers, not from the sending of its heartbeats");
        } else if (leased && server.rules.has(Bug.ACKNOWLEDGE_ANY_ROUND)) {
            RuleLog.note(
                    out, client, "renewed its lease on any answer, even one to an older heartbeat");
        }
    }
}
