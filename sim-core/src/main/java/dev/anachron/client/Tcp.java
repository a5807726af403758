package dev.anachron.client;

import dev.anachron.base.NodeId;

/**
 * What the engine tells a client in place of TCP, which would deliver a request or report an error.
 * A lost message of the request itself goes to {@link Client#onLost}, and a crash to
 * {@link Client#onCrashed}.
 */
public interface Tcp {
    /** A number that identifies the present moment, for a later call of {@link #mayHaveLost}. */
    long mark();

    /**
     * Whether the store may have lost a request that this node was sent at the mark. That is so if
     * a message between nodes was lost since then, a node crashed or became leader, or this node
     * changed its role.
     */
    boolean mayHaveLost(NodeId node, long mark);

    /**
     * Whether the connection's last request has yet to be read by the node, or an answer is on its
     * way.
     */
    boolean isUnderWay(NodeId connection, NodeId node);
}
