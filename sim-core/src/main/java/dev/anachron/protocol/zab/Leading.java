package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.spi.RoleKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The state of a node that leads or prepares to lead: its followers and their progress. */
final class Leading implements Role {
    /** A follower that has been sent the leader's history. */
    static final class Follower {
        /** The position up to which the follower has acknowledged the history; -1 before it did. */
        long acknowledged = -1;
        /** When the follower was last heard, by the leader's clock. */
        long heardNanos;

        Follower(long heardNanos) {
            this.heardNanos = heardNanos;
        }
    }

    Phase phase = Phase.DISCOVERY;

    /**
     * The epoch that the leader proposes and then leads; 0 before a quorum has reported its epochs.
     */
    long epoch;

    /** When the leader last counted its quorum. */
    long countedNanos;
    /** By follower, the latest epoch that it has accepted (CEPOCH). */
    final Map<NodeId, Long> accepted = new LinkedHashMap<>();

    /** The followers that have promised to follow no earlier epoch (ACK-E). */
    final Set<NodeId> promised = new LinkedHashSet<>();

    /** By follower, the last transaction of its history. */
    final Map<NodeId, Zxid> lasts = new LinkedHashMap<>();

    /** The followers that have the leader's history and get all new transactions. */
    final Map<NodeId, Follower> followers = new LinkedHashMap<>();

    @Override
    public String text() {
        return phase == Phase.BROADCAST ? "leader" : "prospective leader";
    }

    @Override
    public RoleKind kind() {
        return RoleKind.LEADER;
    }

    /**
     * The position up to which this number of followers has acknowledged the history; -1 if there
     * are fewer.
     */
    long acknowledgedBy(int count) {
        List<Long> reached = new ArrayList<>();
        followers.values().forEach(follower -> reached.add(follower.acknowledged));
        reached.sort(Comparator.reverseOrder());
        return count > reached.size() ? -1 : reached.get(count - 1);
    }

    /** The number of followers that were heard at that instant or later. */
    long heardSince(long nanos) {
        return followers.values().stream()
                .filter(follower -> follower.heardNanos >= nanos)
                .count();
    }
}
