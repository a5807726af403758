package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;

import java.util.function.BiConsumer;

/** Local reads and replication while the disk flushes (dissertation, section 10.2.1). */
final class DuringFlush implements ParallelFlush {
    private final Server server;
    private final Reads reads;
    private final BiConsumer<Request, Outbox> onRequest;

    // As of the last flush
    private long term;
    private boolean led;
    private boolean hadCopy;
    private long lastIndex;

    DuringFlush(Server server, Reads reads, BiConsumer<Request, Outbox> onRequest) {
        this.server = server;
        this.reads = reads;
        this.onRequest = onRequest;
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

    /** A single voter commits an entry as it appends it, so its learners must wait for the flush. */
    @Override
    public boolean sendsEarly(Message message) {
        return message instanceof AppendEntries append
                && isRoleFlushed()
                && append.leaderCommit() <= lastIndex;
    }

    @Override
    public boolean handles(Message message) {
        return message instanceof Request request
                && request.command().readsOnly()
                && hadCopy
                && isRoleFlushed()
                && server.replica.undo().canAnswer(request.atLeast(), server.replica.applied())
                && isLocal(request);
    }

    private boolean isLocal(Request read) {
        ConsistencyLevel level = read.level();
        // Other servers may show a committed change already, so a read that promises freshness
        // waits for it.
        boolean fresh = !server.replica.undo().hasChanged(read.command().key());
        if (RaftNode.isForLeader(level)) {
            return fresh
                    && server.role() instanceof Leader leader
                    && (level.equals(ConsistencyLevel.LEADER) || reads.answersAtOnce(leader));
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
        server.replica.undo().readFlushed(() -> onRequest.accept((Request) message, out));
    }
}
