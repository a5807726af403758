package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;

/**
 * Lets a node answer reads from its last flushed state while its disk is busy. No entry is sent
 * before its flush: a restarted primary keeps its epoch, and would use the position again.
 */
final class DuringFlush implements ParallelFlush {
    private final Replica replica;
    private final Replication replication;
    private final Requests requests;

    // As of the last flush
    private long epoch;
    private boolean wasPrimary;
    private boolean wasRecovering;
    private long freshNanos;

    DuringFlush(Replica replica, Replication replication, Requests requests) {
        this.replica = replica;
        this.replication = replication;
        this.requests = requests;
    }

    @Override
    public void flushed() {
        epoch = replica.epoch();
        wasPrimary = replica.role() instanceof Primary;
        wasRecovering = replica.isRecovering();
        freshNanos = replica.freshNanos();
        replica.state().undo().flushed(replica.applied());
    }

    @Override
    public boolean handles(Message message) {
        return message instanceof Request request
                && request.command().readsOnly()
                && !wasRecovering
                && epoch == replica.epoch()
                && wasPrimary == (replica.role() instanceof Primary)
                && replica.state().undo().canAnswer(request.atLeast(), replica.applied())
                && ((Requests.acceptsAnyCopy(request) && !requests.needsPrimary(request))
                        || servesStrongRead(request));
    }

    private boolean servesStrongRead(Request read) {
        if (read.level().equals(ConsistencyLevel.BOUNDED)) {
            return replica.isFreshEnough(freshNanos);
        }
        if (replica.rules.localReads()) {
            return requests.canReadAt(read, replica.state().undo().flushedUpTo().position());
        }
        return replica.role() instanceof Primary primary
                && replication.holdsLease(primary)
                && replica.state().undo().flushedUpTo().position() >= primary.inherited;
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        replica.state().undo().readFlushed(() -> requests.onRequest((Request) message, out));
    }
}
