package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

/**
 * A replica that serves clients although another one leads, as in CockroachDB. This server sends
 * writes to the leader, and acknowledges them after it has executed them itself. So its own state
 * has every acknowledged write, and it can answer reads from that alone.
 */
final class Leaseholder {
    private final Server server;
    private final Reads reads;
    private final Commands commands;
    /**
     * The last index of its log when it started. Until that entry is executed, its state may lack
     * acknowledged writes.
     */
    private final long lastAtStart;

    Leaseholder(Server server, Reads reads, Commands commands) {
        this.server = server;
        this.reads = reads;
        this.commands = commands;
        this.lastAtStart = server.log.lastIndex();
    }

    /**
     * Handles the request, or redirects the client to the leaseholder. Returns false if the request
     * is left to the leader.
     */
    boolean takes(Request request, Outbox out) {
        NodeId holder = server.leaseholder();
        if (holder == null || holder.equals(request.router())) {
            return false; // the leaseholder has sent it
        }
        if (!holder.equals(server.self())) {
            server.redirect(request, out);
            return true;
        }
        if (server.role() instanceof Leader) {
            return false;
        }
        if (!request.command().readsOnly()) {
            propose(request, out);
        } else if (server.replica.applied().position()
                >= Math.min(lastAtStart, server.log.lastIndex())) {
            reads.answer(request, new ReadBasis.Leaseholder(), out);
        } else {
            server.reasons.refusesAfterRestart(request, out);
        }
        return true;
    }

    private void propose(Request request, Outbox out) {
        if (commands.isExecuted(request, out)) {
            return;
        }
        server.reasons.waitsForProposal(request, out);
        NodeId leader = server.leader();
        if (leader != null) {
            commands.answerWhenExecuted(request);
            out.send(leader, request.by(server.self()));
        }
    }
}
