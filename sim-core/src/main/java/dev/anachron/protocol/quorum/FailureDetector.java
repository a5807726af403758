package dev.anachron.protocol.quorum;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.Heartbeats;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The setting {@code down-after}: a node that is silent for this long counts as down (Dynamo,
 * section 4.8.3).
 */
record FailureDetector(NodeContext context, Rules rules) {
    /** The nodes that count as down, each with the time for which it has counted as down. */
    record Down(SortedMap<NodeId, Long> nanos, Outbox out) {
        /** Every decision about a node begins here, so this is where its faults take effect. */
        boolean has(NodeId node) {
            boolean down = nanos.containsKey(node);
            if (down) {
                Heartbeats.treatAsDown(out, node);
            }
            return down;
        }

        long nanosOf(NodeId node) {
            return nanos.getOrDefault(node, 0L);
        }

        List<NodeId> among(List<NodeId> nodes) {
            return nanos.isEmpty()
                    ? List.of()
                    : nodes.stream().filter(this::has).toList();
        }

        List<NodeId> others(List<NodeId> nodes) {
            return nanos.isEmpty()
                    ? nodes
                    : nodes.stream().filter(node -> !has(node)).toList();
        }

        /** Why the other replicas are no quorum; null if they are one. */
        @Nullable
        Described prevents(Quorum quorum, List<NodeId> replicas) {
            if (quorum.isMetBy(others(replicas))) {
                return null;
            }
            List<NodeId> down = among(quorum.eligible(replicas));
            return to -> to.value("it needed " + quorum.text(replicas) + ", but knew "
                    + NodeId.list(down) + " to be down");
        }
    }

    /** A node that has just started takes every node for down until it hears it. */
    Down down(Outbox out) {
        if (rules.downAfterNanos() == 0) {
            return new Down(new TreeMap<>(), out);
        }
        SortedMap<NodeId, Long> down = new TreeMap<>();
        for (Heartbeats.Silent silent : Heartbeats.silent(out, context.nodes())) {
            boolean atOnce = silent.sinceStart() || (silent.crashed() && rules.noticesCrashes());
            long nanos = silent.nanos() - (atOnce ? 0 : rules.downAfterNanos());
            if (nanos >= 0) {
                down.put(silent.node(), nanos);
            }
        }
        return new Down(down, out);
    }
}
