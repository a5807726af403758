package dev.anachron.protocol.paxos;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.paxos.PaxosMessage.Accept;
import dev.anachron.protocol.paxos.PaxosMessage.Heartbeat;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionStore;

import java.util.function.BiConsumer;

/**
 * Says what a Paxos node may do while its disk still flushes: answer weak reads from flushed state
 * and, as leader, send accepts and heartbeats.
 */
final class DuringFlush implements ParallelFlush {
    private final Proposer proposer;
    private final SessionStore state;
    private final BiConsumer<Request, Outbox> onWeakRead;

    /** The ballot with which the node led at the last flush. */
    private long ballot = Ballots.NONE;

    DuringFlush(Proposer proposer, SessionStore state, BiConsumer<Request, Outbox> onWeakRead) {
        this.proposer = proposer;
        this.state = state;
        this.onWeakRead = onWeakRead;
    }

    @Override
    public void flushed() {
        ballot = proposer.policy().leads() ? proposer.ballot() : Ballots.NONE;
        state.undo().flushed(state.applied());
    }

    /**
     * A leader may send before its flush ends. That is safe, since it handles the answers, which
     * choose a value, only after the flush.
     */
    @Override
    public boolean sendsEarly(Message message) {
        return (message instanceof Accept || message instanceof Heartbeat)
                && proposer.policy().leads()
                && proposer.ballot() == ballot;
    }

    @Override
    public boolean handles(Message message) {
        return message instanceof Request request
                && request.command().readsOnly()
                && !request.level().equals(ConsistencyLevel.STRONG)
                && state.undo().canAnswer(request.atLeast(), state.applied());
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        state.undo().readFlushed(() -> onWeakRead.accept((Request) message, out));
    }
}
