package dev.anachron.client;

import dev.anachron.base.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records the nodes that one request has asked, and why it left them. {@link NodeChooser} chooses
 * the next node from that.
 */
final class AskedNodes {
    private NodeId latest;

    /** Most requests ask only one node, so both lists are replaced when they grow. */
    private List<NodeId> earlier = List.of();

    private List<NodeId> excused = List.of();

    private boolean timedOut;
    private boolean leftUnavailableNode;
    private long timesBehind;
    private @Nullable NodeId formerLeader;

    AskedNodes(NodeId first) {
        this.latest = first;
    }

    // Events

    /** This node gets the next attempt. */
    void add(NodeId node) {
        if (!node.equals(latest)) {
            earlier = including(earlier, latest);
            latest = node;
        }
    }

    /** The node was behind or refused the request, so the client must not take it for silent. */
    void excuse(NodeId node) {
        excused = including(excused, node);
    }

    /** The client has waited too long for the latest node, and looks for another one. */
    void timedOut() {
        timedOut = true;
    }

    /** The client no longer trusts this leader. Only the first such leader is kept. */
    void doubted(@Nullable NodeId leader) {
        if (formerLeader == null) {
            formerLeader = leader;
        }
    }

    /** The client leaves a node which has answered that too few replicas are up. */
    void leftUnavailableNode() {
        leftUnavailableNode = true;
    }

    /** The latest node has answered that it is behind. */
    void latestWasBehind() {
        timesBehind++;
    }

    // Queries

    /** The node that got the latest attempt. */
    NodeId latest() {
        return latest;
    }

    boolean contains(NodeId node) {
        return node.equals(latest) || earlier.contains(node);
    }

    /** The number of different nodes that the request has left for another one. */
    int countLeft() {
        return earlier.size();
    }

    boolean hasTimedOut() {
        return timedOut;
    }

    boolean hasLeftUnavailableNode() {
        return leftUnavailableNode;
    }

    long timesBehind() {
        return timesBehind;
    }

    /** The leader that the client knew before it began to look for another one, if any. */
    @Nullable
    NodeId formerLeader() {
        return formerLeader;
    }

    /** The silent nodes that were asked before {@code served}; for null, all silent nodes. */
    List<NodeId> silentBefore(@Nullable NodeId served) {
        List<NodeId> all = Stream.concat(earlier.stream(), Stream.of(latest)).toList();
        int end = served == null ? all.size() : Math.max(0, all.indexOf(served));
        return all.subList(0, end).stream()
                .filter(node -> !excused.contains(node))
                .toList();
    }

    private static List<NodeId> including(List<NodeId> nodes, NodeId node) {
        return nodes.contains(node)
                ? nodes
                : Stream.concat(nodes.stream(), Stream.of(node)).toList();
    }
}
