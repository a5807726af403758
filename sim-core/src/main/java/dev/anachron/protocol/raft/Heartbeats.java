package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.protocol.raft.RaftMessage.Heartbeat;
import dev.anachron.protocol.raft.RaftMessage.HeartbeatReply;
import dev.anachron.protocol.raft.RaftTimer.SendHeartbeat;
import dev.anachron.spi.Outbox;

/**
 * Sends and answers heartbeats that do not wait for disks, as hashicorp/raft does in separate
 * threads. They prove that the leader lives and still leads (section 5.2; dissertation, section
 * 6.4), and nothing about any log. So they may overtake a write that is under way. A heartbeat of
 * another term is not answered; only AppendEntries changes a term.
 */
final class Heartbeats {
    private final Server server;
    private final Broadcasts broadcasts;

    Heartbeats(Server server, Broadcasts broadcasts) {
        this.server = server;
        this.broadcasts = broadcasts;
    }

    void onSendHeartbeat(SendHeartbeat timer, Outbox out) {
        if (server.role() instanceof Leader leader && timer.term() == server.currentTerm()) {
            leader.rounds.begin(server.leaseNowNanos(), server.stampNanos());
            long round = leader.rounds.latest();
            for (Leader.Progress progress : leader.followers()) {
                out.send(progress.follower, new Heartbeat(server.currentTerm(), round));
            }
            out.setTimer(timer, server.settings.heartbeatNanos());
        }
    }

    void onHeartbeat(NodeId leader, Heartbeat heartbeat, Outbox out) {
        if (heartbeat.term() == server.currentTerm() && !(server.role() instanceof Leader)) {
            server.hearLeader(leader, out);
            out.send(leader, new HeartbeatReply(heartbeat.term(), heartbeat.round()));
        } else if (heartbeat.term() < server.currentTerm()) {
            server.reasons.refusesOldLeader(leader, out);
        }
    }

    /** Reads that wait for the round are answered with the next AppendReply, after the disk. */
    void onHeartbeatReply(NodeId follower, HeartbeatReply reply) {
        broadcasts.onAppendReply(follower, new AppendReply(reply.term(), true, 0, reply.round()));
    }
}
