package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.protocol.raft.RaftMessage.InstallSnapshot;
import dev.anachron.spi.Outbox;

/**
 * Log compaction (Raft paper, section 7): takes a server's own snapshots, and installs those of its
 * leader. A snapshot travels in one piece here, not in chunks.
 */
final class Snapshots {
    private final Server server;

    Snapshots(Server server) {
        this.server = server;
    }

    /** Each server takes its own snapshots of its applied state. */
    void takeIfDue(Outbox out) {
        long every = server.settings.snapshotEvery();
        long grown = server.replica.applied().position() - server.log.base().position();
        if (every > 0 && grown >= every && !isJoint()) {
            server.compact(take(), out);
        }
    }

    /** A snapshot holds one group of members, so it waits until joint consensus is over. */
    private boolean isJoint() {
        return server.configurationAt(server.replica.applied().position()).isJoint();
    }

    private Snapshot take() {
        Version last = server.replica.applied();
        Replica.State state = server.replica.state(server.rules.snapshotsHoldSessions());
        return new Snapshot(last, server.configurationAt(last.position()).members(), state);
    }

    /** Figure 13, InstallSnapshot RPC. It is answered like AppendEntries. */
    void onInstallSnapshot(NodeId leader, InstallSnapshot install, Outbox out) {
        server.observeTerm(install.term(), out);
        long term = server.currentTerm();
        long last = install.snapshot().last().position();
        if (install.term() < term) { // 1.
            server.reasons.refusesOldLeader(leader, out);
            out.send(leader, new AppendReply(term, false, last, AppendReply.NO_ROUND));
            return;
        }
        server.hearLeader(leader, out);
        if (server.rules.isNew(last, server.commitIndex())) {
            server.install(install.snapshot(), out); // 5. to 8.
        }
        out.send(leader, new AppendReply(term, true, last, install.round()));
    }
}
