package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;

import java.util.List;

/** Decides which node a client asks, for each operation and after each failed attempt. */
public interface ReadPolicy {
    /** The name of this policy in scenarios. */
    String name();

    /** A description in one sentence. */
    String summary();

    /** The node to ask for a new operation. */
    NodeId first(Session session, RandomStream random);

    /** The node to ask after {@code asked} did not answer, or answered that it cannot. */
    NodeId next(Session session, NodeId asked, RandomStream random);

    /**
     * The node for a new operation, if only these are worth asking. A policy that ignores failures
     * may choose another.
     */
    default NodeId among(List<NodeId> nodes, Session session, RandomStream random) {
        return first(session, random);
    }

    /** Whether the client's nodes are ordered by distance, and not as in the scenario. */
    default boolean byDistance() {
        return false;
    }

    /**
     * Whether a node that the client has left for its silence is worth another try, although the
     * current one answers.
     */
    default boolean returnsTo(NodeId previous, NodeId current, Session session) {
        return false;
    }
}
