package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;

/**
 * Begins every read at the leader, however often it has been silent. It applies only to reads that
 * any node can serve.
 */
record LeaderFirst() implements ReadPolicy {
    /** HBase's hbase.client.primaryCallTimeout.get. */
    static final long WAIT_NANOS = SimTime.millis(10);

    @Override
    public String name() {
        return "leader-first";
    }

    @Override
    public String summary() {
        return "Asks the leader, and after each 10 ms without an answer one more node.";
    }

    @Override
    public NodeId first(Session session, RandomStream random) {
        NodeId leader = session.leader();
        return leader != null ? leader : session.reachable().getFirst();
    }

    @Override
    public NodeId next(Session session, NodeId asked, RandomStream random) {
        return session.after(asked);
    }
}
