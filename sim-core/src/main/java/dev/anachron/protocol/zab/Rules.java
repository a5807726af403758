package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.spi.NodeContext;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules of ZAB and ZooKeeper that a scenario can break: one method each, with its known
 * mistake. {@link Bug} describes the mistakes.
 */
record Rules(Set<Bug> bugs) {
    private boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    // The leader oracle

    /** The node that a quorum votes for; null if there is none yet. */
    @Nullable
    NodeId elected(NodeId candidate, long votes, NodeContext context) {
        if (has(Bug.FIRST_NODE_LEADS)) {
            return context.nodes().getFirst();
        } else if (has(Bug.FIRST_ADDRESS_LEADS)) {
            return firstAddress(context);
        } else if (has(Bug.IGNORE_OWN_VOTE) && candidate.equals(context.self())) {
            return null;
        }
        return votes >= context.majority() || has(Bug.ELECT_WITHOUT_QUORUM) ? candidate : null;
    }

    /** Sorts the node's own id among the addresses by which it knows the others. */
    private static NodeId firstAddress(NodeContext context) {
        SortedMap<String, NodeId> known = new TreeMap<>();
        known.put(context.self().name(), context.self());
        context.peers().forEach(other -> known.put("http://" + other + ":4000", other));
        return Objects.requireNonNull(known.get(known.firstKey()));
    }

    // Phase 1, discovery

    /** A leader asks a quorum for a promise before it starts an epoch. */
    boolean asksForPromises() {
        return !has(Bug.NO_DISCOVERY);
    }

    // Phase 2, synchronization

    /**
     * A follower keeps its history up to the last transaction that the leader has, too; the rest
     * goes (TRUNC).
     */
    Zxid kept(Zxid common, Zxid followersLast) {
        return has(Bug.DIFF_WITHOUT_TRUNC) ? followersLast : common;
    }

    /** A follower acknowledges the leader's history after it is on disk. */
    boolean savesBeforeItAcknowledges() {
        return !has(Bug.ACKNOWLEDGE_BEFORE_SAVING);
    }

    // Phase 3, broadcast

    /** The counter restarts with each epoch, so that it does not run out. */
    Zxid next(Zxid last, long epoch) {
        boolean goesOn = last.epoch() == epoch || has(Bug.COUNTER_GOES_ON);
        return new Zxid(epoch, goesOn ? last.counter() + 1 : 1);
    }

    /** The leader is one of the quorum that has to have a transaction. */
    int followersNeeded(NodeContext context) {
        return has(Bug.ACKS_WITHOUT_SELF) ? context.peers().size() / 2 + 1 : context.majority() - 1;
    }

    // Sessions of clients

    /**
     * A new leader cannot know when a client was last heard, and counts its silence from now on.
     */
    long firstHeardNanos(long nowNanos, long timeoutNanos) {
        return has(Bug.NEW_LEADER_ENDS_SESSIONS) ? nowNanos - timeoutNanos : nowNanos;
    }

    /** A server takes over a client only if it has all that the client has seen. */
    boolean comparesWhatClientsHaveSeen() {
        return !has(Bug.SERVER_BEHIND_TAKES_OVER);
    }
}
