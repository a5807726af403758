package dev.anachron.engine.recording;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts the events after which a node may never answer a request: crashes, lost messages and
 * changes of role. A client notes the count when it sends, and later asks whether any such event
 * has followed.
 */
public final class Disturbances {
    private long count;

    /** The number of the last event that concerns the requests at all nodes. */
    private long lastInCluster;

    private final Map<NodeId, Long> lastByNode = new LinkedHashMap<>();

    /**
     * A node has crashed, or a message between nodes is lost. Any node may have passed a request on
     * to there.
     */
    public void inCluster() {
        lastInCluster = ++count;
    }

    void noted(NodeId node, Fact.Role role) {
        if (role.leads()) {
            inCluster();
        } else {
            lastByNode.put(node, ++count);
        }
    }

    public long count() {
        return count;
    }

    /**
     * Whether an event has concerned this node since {@link #count()} returned
     * {@code earlierCount}.
     */
    public boolean anyAfter(long earlierCount, NodeId node) {
        return count > earlierCount
                && (lastInCluster > earlierCount
                        || lastByNode.getOrDefault(node, 0L) > earlierCount);
    }
}
