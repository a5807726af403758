package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.ZabMessage.HeardOf;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Lease.Change;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.SessionMessage.Alive;
import dev.anachron.spi.SessionMessage.Changed;
import dev.anachron.spi.SessionMessage.Closed;
import dev.anachron.spi.SessionMessage.Connect;
import dev.anachron.spi.SessionMessage.Connected;
import dev.anachron.spi.SessionMessage.Expired;
import dev.anachron.spi.SessionMessage.Heard;
import dev.anachron.spi.SessionMessage.Watch;
import dev.anachron.spi.Znodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps the sessions of clients as ZooKeeper does: connects clients, notifies them of changes that
 * they watch, and ends silent sessions. Each client is connected to one server, which has its
 * watches and tells the leader of which sessions it has heard. The leader alone decides that a
 * session has ended, and writes that to the log. Without the setting {@code session-timeout} there
 * are no sessions.
 */
final class Sessions {
    private final Peer peer;
    private final Broadcast broadcast;
    private final long timeoutNanos;

    /** The clients that are connected to this server. */
    private final Map<NodeId, Connection> connections = new LinkedHashMap<>();

    /** As a follower: the sessions heard since the leader was last told. */
    private final SortedSet<String> heard = new TreeSet<>();

    /** As the leader: when each session was last heard, by its own clock. */
    private final Map<String, Long> heardNanos = new LinkedHashMap<>();
    /** As the leader: the sessions that it has decided to end. */
    private final SortedSet<String> ending = new TreeSet<>();
    /** The epoch to which {@link #heardNanos} and {@link #ending} belong. */
    private long epoch;

    private static final class Connection {
        final String session;
        final long number;
        final List<Watch> watches;
        /** How many changes the client was told of. */
        long told;

        Connection(Connect connect) {
            this.session = connect.session();
            this.number = connect.connection();
            this.watches = new ArrayList<>(connect.watches());
        }

        boolean follows(Connection other) {
            return number > other.number || !session.equals(other.session);
        }
    }

    Sessions(Peer peer, Broadcast broadcast) {
        this.peer = peer;
        this.broadcast = broadcast;
        this.timeoutNanos = peer.settings.sessionTimeoutNanos();
        peer.onDelivery(this::delivered);
    }

    private Znodes znodes() {
        return peer.state().znodes();
    }

    // Clients

    void onMessage(NodeId from, SessionMessage message, Outbox out) {
        if (message instanceof Connect connect) {
            hear(connect.session()); // also when this server refuses it
            connect(from, connect, out);
        } else if (message instanceof Alive alive) {
            hear(alive.session());
            Connection connection = connections.get(from);
            if (connection != null && connection.session.equals(alive.session())) {
                out.send(from, new Heard(alive.session(), connection.told));
            } else {
                peer.reasons.refusesUnconnected(from, out);
                out.send(from, new Closed(alive.session()));
            }
        }
    }

    /**
     * A server refuses a client that has seen a newer state, so that the client's reads never go
     * back.
     */
    private void connect(NodeId client, Connect connect, Outbox out) {
        String session = connect.session();
        boolean behind = peer.rules.comparesWhatClientsHaveSeen()
                && connect.seen().position() > peer.state().applied().position();
        if (!peer.isServing() || behind) {
            peer.reasons.refusesToServe(client, out);
            out.send(client, new Closed(session));
        } else if (!znodes().isOpen(session)) {
            peer.reasons.refusesExpired(client, out);
            out.send(client, new Expired(session));
        } else {
            // A late or repeated request must not take away the watches that were set since.
            Connection connection = connections.merge(
                    client,
                    new Connection(connect),
                    (open, asked) -> asked.follows(open) ? asked : open);
            out.send(client, new Connected(session, timeoutNanos, connect.connection()));
            tellChanges(client, connection, out);
        }
    }

    boolean isConnected(NodeId client, String session) {
        Connection connection = connections.get(client);
        return connection != null && connection.session.equals(session);
    }

    /**
     * A server that does not serve closes its connections, and forgets which sessions it has heard
     * (Learner.syncWithLeader creates a new session tracker). Called after every event.
     */
    void closeUnserved(Outbox out) {
        if (!peer.isServing()) {
            heard.clear();
            connections.forEach(
                    (client, connection) -> out.send(client, new Closed(connection.session)));
            connections.clear();
        }
    }

    // Watches

    /** Sets the watch of a request that was just answered. */
    void watch(NodeId client, ZnodeRequest asked) {
        Connection connection = connections.get(client);
        if (asked.watch() && connection != null) {
            boolean children = asked.verb() == Verb.CHILDREN;
            Version since = peer.state().changed(asked.key(), children);
            Watch watch = new Watch(asked.key(), children, since);
            if (!connection.watches.contains(watch)) { // a repeated request
                connection.watches.add(watch);
            }
        }
    }

    /**
     * A transaction was executed: clients are told before they can be answered from the new state.
     */
    private void delivered(Transaction transaction, Outbox out) {
        if (transaction.command() instanceof ZnodeRequest command) {
            executed(command, out);
        }
        connections.forEach((client, connection) -> tellChanges(client, connection, out));
    }

    private void executed(ZnodeRequest command, Outbox out) {
        if (command.verb() == Verb.OPEN && !peer.isReplaying()) {
            // A new session counts as heard (LearnerSessionTracker.commitSession), but not one
            // from the server's own log (FileTxnSnapLog.processTransaction).
            hear(command.session());
        } else if (command.verb() == Verb.END) {
            heardNanos.remove(command.session());
            connections.entrySet().removeIf(entry -> {
                boolean ended = entry.getValue().session.equals(command.session());
                if (ended) {
                    out.send(entry.getKey(), new Expired(command.session()));
                }
                return ended;
            });
        }
        if (peer.role() instanceof Leading) {
            noteGone(command, out);
        }
    }

    private void noteGone(ZnodeRequest command, Outbox out) {
        boolean expired = command.verb() == Verb.END;
        for (Znodes.Znode node : znodes().gone()) {
            out.note(new Fact.Lease(
                    node.parent(),
                    Znodes.client(node.session()),
                    node.created().position(),
                    expired ? Change.SESSION_ENDED : Change.RELEASED));
        }
    }

    private void tellChanges(NodeId client, Connection connection, Outbox out) {
        connection.watches.removeIf(watch -> {
            Version now = peer.state().changed(watch.path(), watch.children());
            boolean changed = !now.equals(watch.since());
            if (changed) {
                connection.told++;
                Version at = peer.state().applied();
                out.send(
                        client,
                        new Changed(connection.session, watch.path(), watch.children(), at));
            }
            return changed;
        });
    }

    // Silence

    /** This server has a sign of life of the session. */
    void hear(String session) {
        if (peer.role() instanceof Leading) {
            heardNanos.put(session, peer.nowNanos());
        } else {
            heard.add(session);
        }
    }

    /** Tells the leader, after its ping, which sessions this follower has heard. */
    void report(Outbox out) {
        if (!heard.isEmpty() && peer.role() instanceof Following following) {
            out.send(following.leader(), new HeardOf(List.copyOf(heard)));
            heard.clear();
        }
    }

    void onHeardOf(HeardOf message) {
        if (peer.role() instanceof Leading) {
            message.liveSessions().forEach(session -> heardNanos.put(session, peer.nowNanos()));
        }
    }

    /** With each heartbeat the leader ends the sessions that were silent for too long. */
    void endSilent(Outbox out) {
        if (!(peer.role() instanceof Leading leading) || !peer.isServing()) {
            return;
        }
        if (epoch != leading.epoch) {
            epoch = leading.epoch;
            heardNanos.clear();
            ending.clear();
        }
        long nowNanos = peer.nowNanos();
        for (String session : znodes().sessions()) {
            // What the old leader had heard is lost, so a new one gives each session the whole
            // timeout.
            long sinceNanos = heardNanos.computeIfAbsent(
                    session, unknown -> peer.rules.firstHeardNanos(nowNanos, timeoutNanos));
            long silentNanos = nowNanos - sinceNanos;
            if (silentNanos >= timeoutNanos && ending.add(session)) {
                out.note(new Fact.SessionEnds(session, silentNanos, timeoutNanos));
                broadcast.propose(leading, end(session), out);
            }
        }
    }

    /** Every leader asks for the same end of a session, which therefore takes effect once. */
    private static Request end(String session) {
        return new Request(
                new NodeId(session),
                1,
                1,
                new ZnodeRequest(Verb.END, "", session),
                ConsistencyLevel.STRONG,
                Version.NONE,
                VersionVector.NONE,
                0,
                false,
                null);
    }
}
