package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.protocol.zab.ZabMessage.Commit;
import dev.anachron.protocol.zab.ZabMessage.Ping;
import dev.anachron.protocol.zab.ZabMessage.Propose;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;

/**
 * Decides what a node may do while its disk flushes: answer reads from its last flushed state, and
 * send proposals early. ZooKeeper does so beside its SyncRequestProcessor.
 */
final class DuringFlush implements ParallelFlush {
    private final Peer peer;
    private final Requests requests;

    // As of the last flush
    private long epoch;
    private boolean served;

    /** Followers may hear of commits up to this position. */
    private long announceable;

    DuringFlush(Peer peer, Requests requests) {
        this.peer = peer;
        this.requests = requests;
    }

    @Override
    public void flushed() {
        epoch = peer.currentEpoch();
        served = peer.isServing();
        // The leader alone notes the end of a session's locks, so no follower may deliver that
        // first.
        announceable =
                peer.settings.sessionTimeoutNanos() > 0 ? peer.committed() : peer.history.length();
        peer.state().undo().flushed(peer.state().applied());
    }

    private boolean stillServes() {
        return served && peer.isServing() && epoch == peer.currentEpoch();
    }

    /** Commits and pings leave, too, or the proposals behind them would wait. */
    @Override
    public boolean sendsEarly(Message message) {
        boolean announces = message instanceof Commit || message instanceof Ping;
        return stillServes()
                && (message instanceof Propose || (announces && peer.committed() <= announceable));
    }

    /** A request of a session waits, since it must keep its order with the session's watches. */
    @Override
    public boolean handles(Message message) {
        return message instanceof Request request
                && request.command().readsOnly()
                && request.level().equals(ConsistencyLevel.SESSION)
                && !(request.command() instanceof ZnodeRequest)
                && stillServes()
                && peer.state().undo().canAnswer(request.atLeast(), peer.state().applied());
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        peer.state().undo().readFlushed(() -> requests.onRequest((Request) message, out));
    }
}
