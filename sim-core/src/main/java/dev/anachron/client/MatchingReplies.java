package dev.anachron.client;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Response;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the replies to one request until enough of them match, since some nodes may lie (Castro
 * and Liskov, 1999, section 4.1).
 */
final class MatchingReplies implements Described {
    private final int needed;
    private final SortedMap<NodeId, Response.Done> byNode = new TreeMap<>();

    MatchingReplies(int needed) {
        this.needed = needed;
    }

    /** Adds a reply, and returns whether enough nodes have sent the same value and version. */
    boolean agree(NodeId node, Response.Done done) {
        byNode.put(node, done);
        return byNode.values().stream()
                        .filter(other -> other.value().equals(done.value())
                                && other.version().equals(done.version()))
                        .count()
                >= needed;
    }

    /** Describes what the client waits for. */
    @Override
    public void describe(Description to) {
        to.word("the same answer from").value(needed).word("nodes");
    }
}
