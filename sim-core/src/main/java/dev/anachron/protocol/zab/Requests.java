package dev.anachron.protocol.zab;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.ZabMessage.Forward;
import dev.anachron.protocol.zab.ZabMessage.Sync;
import dev.anachron.protocol.zab.ZabMessage.Synced;
import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.SessionStore;
import dev.anachron.spi.Store;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Serves the clients that are connected to this node, as ZooKeeper does: the node answers reads
 * from its own state, hands changes to the leader, and answers them when it has delivered them
 * itself.
 */
final class Requests {
    private static final Described NO_LEADER = to -> to.word("looking-for-a-leader");

    private final Peer peer;
    private final Broadcast broadcast;
    private final Sessions sessions;

    /** By client, the request that is answered when its transaction is delivered. */
    private final Map<NodeId, Request> submitted = new LinkedHashMap<>();

    /** Reads that wait for the leader's answer to {@code sync}, by client. */
    private final Map<NodeId, Request> syncing = new LinkedHashMap<>();

    /** By client, the read that waits until this position is delivered. */
    private final Map<NodeId, Read> synced = new LinkedHashMap<>();

    /**
     * The reads of {@link #synced} with the earliest first, and also those that their clients have
     * replaced.
     */
    private final transient Queue<Read> due = new PriorityQueue<>(Comparator.comparing(Read::upTo));

    /** The position up to which the submitted requests were answered. */
    private transient long answeredUpTo;

    private record Read(Request request, Zxid upTo) {}

    /** The reason why a node could answer a read. */
    private record Basis(boolean synced, Version applied) implements Described {
        @Override
        public void describe(Description to) {
            to.word(synced ? "its own state after a sync, up to" : "its own state, up to");
            to.value(applied);
        }
    }

    Requests(Peer peer, Broadcast broadcast, Sessions sessions) {
        this.peer = peer;
        this.broadcast = broadcast;
        this.sessions = sessions;
    }

    void onRequest(Request request, Outbox out) {
        boolean read = request.command().readsOnly();
        if (request.command() instanceof ZnodeRequest znode) {
            sessions.hear(znode.session());
            boolean opens = znode.verb() == ZnodeRequest.Verb.OPEN;
            if (!opens && !sessions.isConnected(request.client(), znode.session())) {
                peer.reasons.refusesUnconnected(request.client(), out);
                out.send(request.client(), new SessionMessage.Closed(znode.session()));
                return;
            }
        }
        if (!peer.isServing()) {
            peer.reasons.refusesToServe(request.client(), out);
            out.reply(request, new Response.Busy(request.serial(), request.attempt(), NO_LEADER));
        } else if (read && request.level().equals(ConsistencyLevel.SESSION)) {
            onRead(request, out);
        } else if (read && request.level().equals(ConsistencyLevel.LEADER)) {
            onSyncedRead(request, out);
        } else {
            submit(request, out);
        }
    }

    // Changes, and reads that go through the broadcast like them

    private void submit(Request request, Outbox out) {
        SessionStore.Session session = peer.state().session(request.client());
        if (session != null && request.serial() < session.serial()) {
            return; // the client no longer waits
        }
        submitted.put(request.client(), request);
        if (!isDone(request)) {
            handToLeader(request, out);
        } else {
            answerIfDelivered(request.client(), out);
        }
    }

    private boolean isDone(Request request) {
        SessionStore.Session session = peer.state().session(request.client());
        return session != null
                && (request.serial() < session.serial()
                        || (request.serial() == session.serial() && !peer.countsAsNew(request)));
    }

    /**
     * A server that stops serving closes its clients' connections, so no change waits for it in
     * vain. Called after every event.
     */
    void closeUnserved(Outbox out) {
        sessions.closeUnserved(out);
        if (peer.settings.connections() && !peer.isServing()) {
            for (Request request : submitted.values()) {
                if (!(request.command() instanceof ZnodeRequest)) {
                    out.send(request.client(), new ConnectionClosed());
                }
            }
            submitted.clear();
        }
    }

    private void handToLeader(Request request, Outbox out) {
        if (peer.role() instanceof Leading leading) {
            broadcast.propose(leading, request, out);
            peer.reasons.waitsForCommit(request, out);
        } else if (peer.role() instanceof Following following) {
            out.send(following.leader(), new Forward(request));
            peer.reasons.waitsForForwarded(request, out);
        }
    }

    void onForward(NodeId from, Forward message, Outbox out) {
        Request request = message.request();
        boolean done = isDone(request);
        if (!done && peer.isServing() && peer.role() instanceof Leading leading) {
            broadcast.propose(leading, request, out);
            peer.reasons.waitsForCommit(request, out);
        } else if (!done) {
            peer.reasons.refusesToLead(from, out);
        }
    }

    // Reads

    private void onRead(Request request, Outbox out) {
        Version applied = peer.state().applied();
        if (request.atLeast().position() <= applied.position()) {
            answer(request, false, out);
        } else {
            out.reply(request, new Response.Behind(request.serial(), request.attempt(), applied));
        }
    }

    /**
     * {@code sync}, then read: the answer is at least as new as the leader's state at that moment.
     */
    private void onSyncedRead(Request request, Outbox out) {
        if (peer.role() instanceof Following following) {
            syncing.put(request.client(), request);
            out.send(following.leader(), new Sync(request.client(), request.serial()));
            peer.reasons.waitsForForwarded(request, out);
        } else {
            await(new Read(request, peer.history.last()));
            peer.reasons.waitsForEarlierCommits(request, out);
        }
    }

    /** The leader does not ask whether it still is the leader (ZOOKEEPER-1675). */
    void onSync(NodeId from, Sync message, Outbox out) {
        if (peer.isServing() && peer.role() instanceof Leading) {
            out.send(from, new Synced(message.client(), message.serial(), peer.history.last()));
        } else {
            peer.reasons.refusesToLead(from, out);
        }
    }

    void onSynced(Synced message) {
        Request request = syncing.get(message.client());
        if (request != null && request.serial() == message.serial()) {
            syncing.remove(message.client());
            await(new Read(request, message.upTo()));
        }
    }

    private void await(Read read) {
        synced.put(read.request().client(), read);
        due.add(read);
    }

    // Answers

    /** Answers the waiting reads whose transactions are delivered. Called after every event. */
    void answerDelivered(Outbox out) {
        for (long position = answeredUpTo + 1; position <= peer.committed(); position++) {
            answerIfDelivered(peer.history.get(position).client(), out);
        }
        answeredUpTo = peer.committed();
        Zxid delivered = peer.history.zxidAt(peer.committed());
        while (!due.isEmpty() && !due.element().upTo().isAfter(delivered)) {
            Read read = due.remove();
            if (synced.remove(read.request().client(), read)) {
                answer(read.request(), true, out);
            }
        }
    }

    private void answerIfDelivered(NodeId client, Outbox out) {
        Request request = submitted.get(client);
        SessionStore.Session session = peer.state().session(client);
        if (request != null && session != null && session.serial() >= request.serial()) {
            submitted.remove(client);
            if (session.serial() == request.serial()) {
                Version applied = peer.state().applied();
                out.reply(request, request.done(session.value(), session.version(), applied));
            }
        }
    }

    private void answer(Request request, boolean afterSync, Outbox out) {
        Store.Cell cell = cell(request.command());
        Version applied = peer.state().applied();
        out.note(
                new Fact.Served(request.client(), request.serial(), new Basis(afterSync, applied)));
        out.reply(request, request.done(cell.value(), cell.version(), applied));
        if (request.command() instanceof ZnodeRequest znode) {
            sessions.watch(request.client(), znode);
        }
    }

    private Store.Cell cell(Command command) {
        return command instanceof ZnodeRequest znode
                ? peer.state().look(znode)
                : peer.state().read(command.key());
    }
}
