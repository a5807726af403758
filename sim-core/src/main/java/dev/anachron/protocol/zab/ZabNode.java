package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.protocol.zab.ZabMessage.Ack;
import dev.anachron.protocol.zab.ZabMessage.AckEpoch;
import dev.anachron.protocol.zab.ZabMessage.Commit;
import dev.anachron.protocol.zab.ZabMessage.CurrentEpoch;
import dev.anachron.protocol.zab.ZabMessage.Forward;
import dev.anachron.protocol.zab.ZabMessage.HeardOf;
import dev.anachron.protocol.zab.ZabMessage.NewEpoch;
import dev.anachron.protocol.zab.ZabMessage.NewLeader;
import dev.anachron.protocol.zab.ZabMessage.Notification;
import dev.anachron.protocol.zab.ZabMessage.Ping;
import dev.anachron.protocol.zab.ZabMessage.Propose;
import dev.anachron.protocol.zab.ZabMessage.Sync;
import dev.anachron.protocol.zab.ZabMessage.Synced;
import dev.anachron.protocol.zab.ZabTimer.CountVotes;
import dev.anachron.protocol.zab.ZabTimer.GiveUp;
import dev.anachron.protocol.zab.ZabTimer.Heartbeat;
import dev.anachron.protocol.zab.ZabTimer.Reconnect;
import dev.anachron.protocol.zab.ZabTimer.WriteBehind;
import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Timer;

import org.jspecify.annotations.Nullable;

/** A ZAB server: passes each message and timer to the part of the protocol that handles it. */
final class ZabNode implements Node {
    private final Peer peer;
    private final Broadcast broadcast;
    private final Synchronization synchronization;
    private final Discovery discovery;
    private final Election election;
    private final Sessions sessions;
    private final Requests requests;

    ZabNode(NodeContext context) {
        this.peer = new Peer(context);
        this.broadcast = new Broadcast(peer);
        this.synchronization = new Synchronization(peer, broadcast);
        this.discovery = new Discovery(peer, synchronization);
        this.election = new Election(peer, discovery);
        this.sessions = new Sessions(peer, broadcast);
        this.requests = new Requests(peer, broadcast, sessions);
    }

    @Override
    public void start(Outbox out) {
        peer.start(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case ZabMessage ofPeer -> onPeerMessage(from, ofPeer, out);
            case Request request -> requests.onRequest(request, out);
            case SessionMessage ofClient -> sessions.onMessage(from, ofClient, out);
            case ConnectionClosed _ -> election.onConnectionClosed(from, out);
            default -> {}
        }
        requests.answerDelivered(out);
        requests.closeUnserved(out);
    }

    private void onPeerMessage(NodeId from, ZabMessage message, Outbox out) {
        switch (message) {
            case Forward forward -> requests.onForward(from, forward, out);
            case Sync sync -> requests.onSync(from, sync, out);
            case Synced synced -> requests.onSynced(synced);
            case HeardOf heard -> sessions.onHeardOf(heard);
            case Propose propose -> broadcast.onPropose(from, propose, out);
            case Ack ack -> broadcast.onAck(from, ack, out);
            case Commit commit -> broadcast.onCommit(from, commit, out);
            case Ping ping -> {
                broadcast.onPing(from, ping, out);
                sessions.report(out);
            }
            case NewLeader leader -> synchronization.onNewLeader(from, leader, out);
            case CurrentEpoch current -> discovery.onCurrentEpoch(from, current, out);
            case NewEpoch epoch -> discovery.onNewEpoch(from, epoch, out);
            case AckEpoch ack -> discovery.onAckEpoch(from, ack, out);
            case Notification notification -> election.onNotification(from, notification, out);
        }
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof ZabTimer due) {
            switch (due) {
                case Heartbeat heartbeat -> {
                    broadcast.onHeartbeat(heartbeat, out);
                    sessions.endSilent(out);
                }
                case CountVotes _ -> election.onCountVotes(out);
                case Reconnect _ -> discovery.onReconnect(out);
                case WriteBehind _ -> peer.onWriteBehind(out);
                case GiveUp _ -> peer.look(out);
            }
        }
        requests.answerDelivered(out);
        requests.closeUnserved(out);
    }

    @Override
    public boolean watchesConnections() {
        return peer.settings.connections();
    }

    @Override
    public @Nullable ParallelFlush parallelFlush() {
        return ParallelFlush.isOn(peer.context.settings()) ? new DuringFlush(peer, requests) : null;
    }

    @Override
    public NodeState state() {
        return new StateReport(peer).state();
    }

    @Override
    public ConsensusState consensus() {
        return new StateReport(peer);
    }

    @Override
    public Value localValue(String key) {
        return peer.state().read(key).value();
    }
}
