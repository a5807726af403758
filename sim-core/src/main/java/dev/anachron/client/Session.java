package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.LocalClock;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The data that a client keeps between operations on the nodes of one shard. */
public final class Session {
    private static final long NEVER = Long.MIN_VALUE;

    private final transient Reach reach;
    private final List<NodeId> reachable;

    /** {@link NodeChooser} keeps its order of the reachable nodes here, since each request needs it. */
    transient @Nullable List<NodeId> nearestFirst;

    private @Nullable NodeId leader;
    private @Nullable NodeId lastAsked;
    private final LocalClock clock;
    private final Marker marker;
    private long lastWriteNanos = NEVER;
    private boolean leaderOnly;

    /** When it sent the first of the requests to the leader that it has given up in a row. */
    long silentSinceNanos = SimTime.NEVER;

    /** For each object, the context of the last answer. */
    private final SortedMap<String, VersionVector> known = new TreeMap<>();

    Session(Reach reach, Shard shard, LocalClock clock, Marker marker) {
        this.reach = reach;
        this.reachable = reach.of(shard);

        this.clock = clock;
        this.marker = marker;
    }

    /** The nodes this client can talk to, the preferred one first. */
    public List<NodeId> reachable() {
        return reachable;
    }

    Reach reach() {
        return reach;
    }

    /** The last known leader, if this client can reach it. */
    public @Nullable NodeId leader() {
        return leader;
    }

    /** The node asked last. */
    public @Nullable NodeId lastAsked() {
        return lastAsked;
    }

    /** The latest position from which a read was answered. */
    public Version lastRead() {
        return marker.read();
    }

    /** The latest write of its own that was acknowledged. */
    public Version lastWritten() {
        return marker.written();
    }

    /** The time since its last write, by its own clock; unlimited if it never wrote. */
    public long sinceWriteNanos() {
        return lastWriteNanos == NEVER ? Long.MAX_VALUE : clock.nowNanos() - lastWriteNanos;
    }

    /** Whether all reads go to the leader from now on. */
    boolean leaderOnly() {
        return leaderOnly;
    }

    void staysWithLeader() {
        leaderOnly = true;
    }

    /** The node after {@code node} among the reachable ones, round the ring. */
    public NodeId after(NodeId node) {
        return reachable.get((reachable.indexOf(node) + 1) % reachable.size());
    }

    /** Takes over what another connection knows of the node to ask. */
    void routeLike(Session other) {
        leader = other.leader;
        lastAsked = other.lastAsked;
    }

    void asked(NodeId node) {
        lastAsked = node;
    }

    void leaderIs(@Nullable NodeId node) {
        if (!Objects.equals(node, leader)) {
            leader = node != null && reachable.contains(node) ? node : null;
        }
    }

    /** The versions of the object that the client has seen before this change. */
    VersionVector known(Command command) {
        return command.readsOnly()
                ? VersionVector.NONE
                : known.getOrDefault(command.key(), VersionVector.NONE);
    }

    void knows(String key, VersionVector versions) {
        if (!versions.isNone()) {
            known.put(key, versions);
        }
    }

    void read(Version position) {
        marker.read(position);
    }

    void wrote(Version version) {
        marker.wrote(version);
        lastWriteNanos = clock.nowNanos();
    }

    /** Starts again, because the entries that it has seen are lost. */
    void forget() {
        marker.forget();
    }
}
