package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers what a client has seen and written, and derives from that the least version, timestamp
 * and version vector of its next request. All connections of a client share it, so answers may
 * arrive in any order.
 */
final class ClientMemory {
    final OptimisticView optimisticView;

    private final ClientSettings settings;
    private final ClientContext context;
    private final Sessions sessions;

    /**
     * By object, the newest versions that the client has read and written. Only for stores without
     * a log position that covers all objects.
     */
    private final SortedMap<String, Marker> markers = new TreeMap<>();

    /** For each object, the versions that the client's next change replaces. */
    private final SortedMap<String, VersionVector> contexts = new TreeMap<>();

    /** The greatest serial number of any connection, if the store has dotted version vectors. */
    private long dottedSerial;

    private long lastTimestampMicros;

    ClientMemory(ClientSettings settings, ClientContext context) {
        SessionRules rules = settings.rules();
        this.settings = settings;
        this.context = context;
        this.sessions =
                new Sessions(context.shards(), context.reach(), rules.markers(), context.clock());
        this.optimisticView = new OptimisticView(rules.optimisticNanos());
    }

    /**
     * The session for a new request. The requests of an open client overlap, so each searches for a
     * node on its own.
     */
    Session sessionFor(String key) {
        Session session = sessions.of(key);
        return settings.insistence().open() ? session.forOneRequest() : session;
    }

    /**
     * The next serial number. With dotted version vectors, all connections count together, so that
     * the store can order the client's writes.
     */
    long serialAfter(long ofConnection, String key) {
        if (!settings.insistence().open() || !context.service(key).dottedVersions()) {
            return ofConnection + 1;
        }
        dottedSerial = Math.max(dottedSerial, ofConnection) + 1;
        return dottedSerial;
    }

    /**
     * The oldest version that a read may return, by the client's {@code guarantee}. The level
     * {@code session} implies a causal one. Without a log, that session's changes carry the
     * version, too, so that the store orders them after it.
     */
    Version atLeast(Command command, ConsistencyLevel level, Session session) {
        if (!command.readsOnly() && !context.service(command.key()).hasSessionsPerObject()) {
            return Version.NONE;
        }
        ConsistencyLevel ofReads =
                command.readsOnly() ? level : settings.levels().reads();
        Guarantee guarantee = settings.rules().guarantee();
        boolean implied = guarantee == Guarantee.NONE && ofReads.equals(ConsistencyLevel.SESSION);
        return (implied ? Guarantee.CAUSAL : guarantee).atLeast(marker(command.key(), session));
    }

    private Marker marker(String key, Session session) {
        return context.service(key).hasSessionsPerObject()
                ? markers.computeIfAbsent(key, _ -> new Marker(Markers.PER_SHARD))
                : session.marker;
    }

    /**
     * The timestamp of a change, which is above the client's earlier ones (Cassandra's
     * AtomicTimestampGenerator) and its token. Paxos and counters take none, since their order must
     * come from the nodes.
     */
    long timestampNanos(Command command, ConsistencyLevel level, Version token) {
        if (!settings.rules().stamps()
                || command.readsOnly()
                || command.conditional()
                || command instanceof Command.Add
                || level.equals(ConsistencyLevel.SERIAL)) {
            return 0;
        }
        long leastMicros = Math.max(lastTimestampMicros, token.position()) + 1;
        lastTimestampMicros = Math.max(leastMicros, context.clock().wallNanos() / SimTime.MICRO);
        return lastTimestampMicros * SimTime.MICRO;
    }

    /** The versions of the object that the client has seen before this change. */
    VersionVector known(Command command) {
        return command.readsOnly()
                ? VersionVector.NONE
                : contexts.getOrDefault(command.key(), VersionVector.NONE);
    }

    void remember(PendingOperation answered, Response.Done done) {
        Command command = answered.request.command();
        if (!done.context().isNone()) {
            // An open client's last answer need not be its newest, so it adds to the earlier ones.
            boolean adds = settings.insistence().open();
            contexts.merge(
                    command.key(), done.context(), (old, last) -> adds ? old.merge(last) : last);
        }
        Marker marker = marker(command.key(), answered.session);
        if (command.readsOnly()) {
            marker.read(done.position());
        } else {
            marker.wrote(done.version());
            answered.session.wrote();
            optimisticView.wrote(command, done.version(), context.clock().nowNanos());
        }
    }

    /**
     * Forgets the version that a read demanded, since the store has lost it. If an overlapping read
     * has already reset it, nothing changes.
     */
    void onTokenLost(PendingOperation read) {
        Request request = read.request;
        if (request.atLeast().equals(atLeast(request.command(), request.level(), read.session))) {
            marker(request.command().key(), read.session).forget();
        }
    }
}
