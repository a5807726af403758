package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;

import java.util.List;

/**
 * Sends reads to the node of the last write for a limited time, like a load balancer that sets a
 * cookie. Afterwards reads go to any node, whether or not it has the write.
 *
 * @param windowNanos the limit, by the client's clock
 */
public record StickyAfterWrite(long windowNanos) implements ReadPolicy {
    @Override
    public String name() {
        return "sticky-after-write";
    }

    @Override
    public String summary() {
        return "Asks the leader for a while after a write of its own (60s, or"
                + " `{ sticky-after-write: 5s }`), and otherwise a node drawn at random.";
    }

    @Override
    public NodeId first(Session session, RandomStream random) {
        return among(session.reachable(), session, random);
    }

    @Override
    public NodeId among(List<NodeId> nodes, Session session, RandomStream random) {
        NodeId anyone = random.pick(nodes);
        return sticks(session) ? ReadPolicies.LEADER.first(session, random) : anyone;
    }

    @Override
    public NodeId next(Session session, NodeId asked, RandomStream random) {
        ReadPolicy policy = sticks(session) ? ReadPolicies.LEADER : ReadPolicies.ROAMING;
        return policy.next(session, asked, random);
    }

    @Override
    public boolean returnsTo(NodeId previous, NodeId current, Session session) {
        return !sticks(session);
    }

    private boolean sticks(Session session) {
        return session.sinceWriteNanos() < windowNanos;
    }
}
