package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;

/**
 * Decides what a server may do while its disk flushes: answer reads from its last flushed state,
 * forward requests, and send entries before they are on its own disk (dissertation, section
 * 10.2.1).
 */
final class DuringFlush implements ParallelFlush {
    private final Server server;
    private final Reads reads;
    private final Forwarding forwarding;
    private final RaftNode node;

    // As of the last flush
    private long term;
    private boolean led;
    private boolean hadCopy;
    private long lastIndex;

    DuringFlush(Server server, Reads reads, Forwarding forwarding, RaftNode node) {
        this.server = server;
        this.reads = reads;
        this.forwarding = forwarding;
        this.node = node;
    }

    @Override
    public void flushed() {
        term = server.currentTerm();
        led = server.role() instanceof Leader;
        hadCopy = server.hasCopy() && !server.awaitsContact;
        lastIndex = server.log.lastIndex();
        server.replica.undo().flushed(server.replica.applied());
    }

    private boolean isRoleFlushed() {
        return term == server.currentTerm() && led == (server.role() instanceof Leader);
    }

    /**
     * Whether a message may leave before the flush. Never one that commits an unflushed entry, as a
     * single voter's would, and none with {@code separate-heartbeats}, as in hashicorp/raft.
     */
    @Override
    public boolean sendsEarly(Message message) {
        return message instanceof AppendEntries append
                && !server.settings.separateHeartbeats()
                && isRoleFlushed()
                && append.leaderCommit() <= lastIndex;
    }

    @Override
    public boolean handles(Message message) {
        if (hadCopy && isRoleFlushed() && forwarding.passes(message)) {
            return true;
        }
        return unwrapped(message) instanceof Request request
                && request.command().readsOnly()
                && hadCopy
                && isRoleFlushed()
                && server.replica.undo().canAnswer(request.atLeast(), server.replica.applied())
                && isLocal(request);
    }

    private Message unwrapped(Message message) {
        return message instanceof ForwardMessage.Forward forward
                        && Forwarding.isForThisLeader(server, forward)
                ? forward.request()
                : message;
    }

    private boolean isLocal(Request read) {
        ConsistencyLevel level = read.level();
        if (server.showsWholeLog(level)) {
            return false;
        }
        // Other servers may show a committed change already, so a read that promises freshness
        // waits for it.
        boolean fresh = !server.replica.undo().hasChanged(read.command().key());
        if (RaftNode.isForLeader(level)) {
            return fresh
                    && server.role() instanceof Leader leader
                    && (RaftNode.isUnchecked(level) || reads.answersAtOnce(leader));
        }
        boolean waitsToCatchUp = server.settings.sessionWaitNanos() > 0
                && server.replica.undo().flushedUpTo().compareTo(read.atLeast()) < 0;
        if (waitsToCatchUp || level.equals(ConsistencyLevel.QUORUM)) {
            return false;
        }
        return level.equals(ConsistencyLevel.BOUNDED)
                ? fresh && !led
                : !(led && server.settings.readUncommitted());
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        server.replica.undo().readFlushed(() -> node.onClientMessage(from, message, out));
    }
}
