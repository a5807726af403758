package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latest vote of each other node in an election. It keeps a count per candidate, since
 * recounting is slow in a large cluster.
 */
final class Choices<C> {
    private final Map<NodeId, C> latest = new LinkedHashMap<>();
    private final transient Map<C, Integer> counts = new LinkedHashMap<>();

    void put(NodeId voter, C choice) {
        C earlier = latest.put(voter, choice);
        if (earlier != null) {
            counts.merge(earlier, -1, Integer::sum);
        }
        counts.merge(choice, 1, Integer::sum);
    }

    @Nullable
    C of(NodeId voter) {
        return latest.get(voter);
    }

    /** The number of nodes that have chosen. */
    int size() {
        return latest.size();
    }

    /** The number of nodes whose latest choice is this one. */
    int count(C choice) {
        return counts.getOrDefault(choice, 0);
    }
}
