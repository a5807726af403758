package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The present role and appended log of each node, while the events of a run pass.
 * {@link ClusterTimeline} looks back.
 */
public final class LogStates {
    private final Map<NodeId, LogState> byNode;

    /**
     * A node usually notes several facts in a row. This cache is no part of the state that a search
     * compares.
     */
    private transient @Nullable NodeId lastNode;

    private transient LogState last = new LogState(false);

    /**
     * No node has noted anything.
     *
     * @param comparable whether equal states must have equal fields, whichever node came first;
     *     that is slower
     */
    public LogStates(boolean comparable) {
        this.byNode = comparable ? new TreeMap<>() : new LinkedHashMap<>();
    }

    public void take(Insight event) {
        if (event instanceof Noted noted) {
            of(noted.node()).take(noted.fact());
        } else if (event instanceof ProcessChanged changed) {
            LogState state = of(changed.node());
            if (changed.change() == ProcessChanged.Change.CRASHED) {
                state.loseMemory(state.lastIndex() > 0);
            }
        }
    }

    public LogState of(NodeId node) {
        if (!node.equals(lastNode)) {
            last = byNode.computeIfAbsent(node, _ -> new LogState(false));
            lastNode = node;
        }
        return last;
    }

    /** The nodes that have noted a role since they started. */
    Stream<NodeId> withRole() {
        return byNode.keySet().stream().filter(node -> of(node).role() != null);
    }
}
