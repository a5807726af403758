package dev.anachron.client;

import dev.anachron.base.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which nodes may still hold a copy of one request: it was sent to them, and neither
 * answered nor lost. A client need not resend such a copy.
 */
final class Copies {
    /** The latest copy for one node, with the {@link Tcp#mark} of its sending. */
    record Copy(NodeId node, long attempt, long mark) {}

    private final List<Copy> outstanding = new ArrayList<>(1);

    void sent(NodeId node, long attempt, long mark) {
        if (!outstanding.isEmpty()) {
            remove(node);
        }
        outstanding.add(new Copy(node, attempt, mark));
    }

    void remove(NodeId node) {
        outstanding.removeIf(copy -> copy.node.equals(node));
    }

    /**
     * The node has answered. If it was sent no copy, it answers for the node that got this attempt.
     */
    void answered(NodeId node, long attempt) {
        if (at(node) != null) {
            remove(node);
        } else {
            outstanding.removeIf(copy -> copy.attempt == attempt);
        }
    }

    void clear() {
        outstanding.clear();
    }

    @Nullable
    Copy at(NodeId node) {
        for (Copy copy : outstanding) {
            if (copy.node.equals(node)) {
                return copy;
            }
        }
        return null;
    }

    List<Copy> all() {
        return outstanding;
    }

    boolean isEmpty() {
        return outstanding.isEmpty();
    }
}
