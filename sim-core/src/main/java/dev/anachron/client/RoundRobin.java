package dev.anachron.client;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Spreads the clients of a run over their equally near nodes: the first client prefers one of them,
 * the second the next, and so on. Clients with workloads take their turns in the order of the
 * scenario, and others when they first have the choice, so a client's first node depends neither on
 * request rates nor on idle clients. Consecutive seeds go through all orders of the nodes, so that
 * none is special.
 */
public final class RoundRobin {
    private final long seed;

    /** The number of clients that have taken a turn, by their nearest nodes. */
    private final Map<List<NodeId>, Integer> taken = new LinkedHashMap<>();

    public RoundRobin(long seed) {
        this.seed = seed;
    }

    /** Returns the number of earlier clients that have the same nearest nodes. */
    int take(List<NodeId> nodes, Reach reach) {
        return taken.merge(byDistance(nodes, reach).getFirst(), 1, Integer::sum) - 1;
    }

    /** The order in which the client with this turn prefers these nodes. */
    List<NodeId> order(List<NodeId> nodes, Reach reach, int turn) {
        List<NodeId> order = new ArrayList<>();
        for (List<NodeId> equal : byDistance(nodes, reach)) {
            List<NodeId> shuffled = permuted(equal);
            int first = order.isEmpty() ? turn % shuffled.size() : 0;
            order.addAll(shuffled.subList(first, shuffled.size()));
            order.addAll(shuffled.subList(0, first));
        }
        return List.copyOf(order);
    }

    private static List<List<NodeId>> byDistance(List<NodeId> nodes, Reach reach) {
        Map<Distance, List<NodeId>> groups = new TreeMap<>(Distance.ORDER);
        nodes.forEach(node -> groups.computeIfAbsent(reach.distance(node), _ -> new ArrayList<>())
                .add(node));
        return List.copyOf(groups.values());
    }

    /** Each digit of the seed in the factorial number system rotates the nodes that are left. */
    private List<NodeId> permuted(List<NodeId> nodes) {
        List<NodeId> order = new ArrayList<>(nodes);
        long digits = (seed - 1) & Long.MAX_VALUE;
        for (int place = 0; digits > 0 && place < order.size(); place++) {
            int remaining = order.size() - place;
            for (long step = digits % remaining; step > 0; step--) {
                order.add(order.remove(place));
            }
            digits /= remaining;
        }
        return order;
    }
}
