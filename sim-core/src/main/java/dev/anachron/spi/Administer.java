package dev.anachron.spi;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;

import java.util.List;

/**
 * An operator's instruction to the leader. It reaches the node without a network, as if typed
 * there, and gets no answer. A protocol without such instructions ignores it.
 */
public sealed interface Administer extends Message {
    /** The node that the instruction is about. */
    NodeId node();

    /**
     * All nodes of the same change, including this one. The leader gets one instruction for each,
     * in this order, so a protocol that changes one server at a time can ignore the list.
     */
    default List<NodeId> together() {
        return List.of(node());
    }

    /** Adds this node to the cluster. */
    record AddServer(NodeId node, List<NodeId> together) implements Administer {
        /** A change of this node alone. */
        public AddServer(NodeId node) {
            this(node, List.of(node));
        }

        @Override
        public void describe(Description to) {
            to.word("AddServer").value(node);
        }
    }

    /** Removes this node from the cluster. */
    record RemoveServer(NodeId node, List<NodeId> together) implements Administer {
        /** A change of this node alone. */
        public RemoveServer(NodeId node) {
            this(node, List.of(node));
        }

        @Override
        public void describe(Description to) {
            to.word("RemoveServer").value(node);
        }
    }

    /** Makes this node the leader. */
    record TransferLeadership(NodeId node) implements Administer {
        @Override
        public void describe(Description to) {
            to.word("TransferLeadership").value(node);
        }
    }
}
