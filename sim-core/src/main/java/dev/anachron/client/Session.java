package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.spi.LocalClock;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The data that a client keeps between operations on the nodes of one shard. Each request of an
 * open client has a {@linkplain #forOneRequest view} of it, with its own place in the search for a
 * node.
 */
public final class Session {
    private static final long NEVER = Long.MIN_VALUE;

    private final transient Reach reach;
    private final List<NodeId> reachable;
    private final LocalClock clock;
    final Marker marker;

    /** The session of which this is a view, or else this one. */
    final Session whole;

    // The place in the search, which each view has for itself
    private @Nullable NodeId leader;
    private @Nullable NodeId lastAsked;

    // The other fields are used only in the whole session.

    /**
     * {@link NodeChooser} keeps its order of the reachable nodes here, since each request needs it.
     */
    transient @Nullable List<NodeId> nearestFirst;

    private long lastWriteNanos = NEVER;
    private boolean leaderOnly;

    /**
     * When the client sent the first of the requests to the leader that it has given up in a row.
     */
    long silentSinceNanos = SimTime.NEVER;

    /** When a leader last served a request. That matters only to requests that overlap it. */
    transient long servedNanos = NEVER;

    Session(Reach reach, Shard shard, LocalClock clock, Marker marker) {
        this.reach = reach;
        this.reachable = reach.of(shard);
        this.clock = clock;
        this.marker = marker;
        this.whole = this;
    }

    private Session(Session whole) {
        this.reach = whole.reach;
        this.reachable = whole.reachable;
        this.clock = whole.clock;
        this.marker = whole.marker;
        this.whole = whole;
        this.leader = whole.leader;
        this.lastAsked = whole.lastAsked;
    }

    /** A view that begins its search where the client's last one ended, and shares all else. */
    Session forOneRequest() {
        return new Session(this);
    }

    /** Lets later requests begin at this one's place in the search. */
    void passOnPlace() {
        whole.leader = leader;
        whole.lastAsked = lastAsked;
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

    /** The time since its last write, by its own clock; unlimited if it never wrote. */
    public long sinceWriteNanos() {
        return whole.lastWriteNanos == NEVER
                ? Long.MAX_VALUE
                : clock.nowNanos() - whole.lastWriteNanos;
    }

    /** Whether all reads go to the leader from now on. */
    boolean leaderOnly() {
        return whole.leaderOnly;
    }

    void staysWithLeader() {
        whole.leaderOnly = true;
    }

    /** The node after {@code node} among the reachable ones, round the ring. */
    public NodeId after(NodeId node) {
        return reachable.get((reachable.indexOf(node) + 1) % reachable.size());
    }

    void asked(NodeId node) {
        lastAsked = node;
    }

    void leaderIs(@Nullable NodeId node) {
        if (!Objects.equals(node, leader)) {
            leader = node != null && reachable.contains(node) ? node : null;
        }
    }

    void wrote() {
        whole.lastWriteNanos = clock.nowNanos();
    }
}
