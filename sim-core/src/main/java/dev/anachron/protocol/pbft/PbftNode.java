package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.protocol.pbft.PbftMessage.Ask;
import dev.anachron.protocol.pbft.PbftMessage.Checkpoint;
import dev.anachron.protocol.pbft.PbftMessage.Commit;
import dev.anachron.protocol.pbft.PbftMessage.Known;
import dev.anachron.protocol.pbft.PbftMessage.NewView;
import dev.anachron.protocol.pbft.PbftMessage.PrePrepare;
import dev.anachron.protocol.pbft.PbftMessage.Prepare;
import dev.anachron.protocol.pbft.PbftMessage.Relay;
import dev.anachron.protocol.pbft.PbftMessage.ViewChange;
import dev.anachron.protocol.pbft.PbftTimer.Behind;
import dev.anachron.protocol.pbft.PbftTimer.Repeat;
import dev.anachron.protocol.pbft.PbftTimer.Timeout;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;

/** A replica: passes each message and timer to the part of the protocol that handles it. */
final class PbftNode implements Node {
    private final Replica replica;
    private final Ordering ordering;
    private final Checkpoints checkpoints;
    private final ViewChanges viewChanges;
    private final Learning learning;
    private final boolean restarted;

    PbftNode(NodeContext context) {
        this.replica = new Replica(
                context, Rules.of(context.settings(), context.nodes().size()));
        this.ordering = new Ordering(replica);
        this.checkpoints = new Checkpoints(replica, ordering);
        this.viewChanges = new ViewChanges(replica, ordering, checkpoints);
        this.learning = new Learning(replica, checkpoints, viewChanges);
        this.restarted = !context.saved().isEmpty();
    }

    @Override
    public void start(Outbox out) {
        replica.start(out);
        checkpoints.tellReached(out);
        viewChanges.start(out);
        if (restarted) {
            learning.ask(out);
        }
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, false, out);
        } else if (message instanceof PbftMessage ofPeer) {
            onPeerMessage(from, ofPeer, out);
        }
        checkpoints.tellReached(out);
    }

    private void onPeerMessage(NodeId from, PbftMessage message, Outbox out) {
        switch (message) {
            case Prepare prepare -> ordering.onPrepare(from, prepare, out);
            case Commit commit -> {
                if (ordering.onCommit(from, commit, out)) {
                    learning.heardOf(commit.at().position(), out);
                }
            }
            case PrePrepare prePrepare -> ordering.onPrePrepare(from, prePrepare, out);
            case Relay relay -> onRequest(relay.request(), true, out);
            case Checkpoint checkpoint -> {
                if (checkpoints.onCheckpoint(from, checkpoint, out)) {
                    learning.heardOf(checkpoint.number(), out);
                }
            }
            case ViewChange change -> viewChanges.onViewChange(from, change, out);
            case NewView begins -> viewChanges.onNewView(from, begins, out);
            case Ask ask -> learning.onAsk(from, ask, out);
            case Known known -> learning.onKnown(from, known, out);
        }
    }

    /** Section 4.1: a backup relays a request to the primary, and expects to see it executed. */
    private void onRequest(Request request, boolean relayed, Outbox out) {
        if (replica.hasExecuted(request)) {
            replica.answer(request, out);
            return;
        }
        replica.expect(request, out);
        if (replica.leads()) {
            ordering.propose(request, out);
        } else if (replica.hasBegun() && !relayed) {
            replica.relay(request, out);
        }
        replica.reasons.waitsForExecution(request, ordering.hasNumber(request), out);
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof PbftTimer due) {
            switch (due) {
                case Timeout _ -> viewChanges.onTimeout(out);
                case Repeat _ -> viewChanges.onRepeat(out);
                case Behind _ -> learning.onBehind(out);
            }
        }
    }

    @Override
    public NodeState state() {
        return new StateReport(replica, ordering, checkpoints, viewChanges).state();
    }

    @Override
    public Value localValue(String key) {
        return replica.value(key);
    }
}
