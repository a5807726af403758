package dev.anachron.client;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets the clients of a run begin at different ones of their equally near nodes. A client takes its turn when it first has the
 * choice, so an idle one changes nothing. Consecutive seeds go through all orders of the nodes, so that none is special.
 */
public final class Turns {
    private final long seed;

    /** Maps each group of equally near nodes to the order that the next client gets. */
    private final Map<List<NodeId>, List<NodeId>> next = new LinkedHashMap<>();

    public Turns(long seed) {
        this.seed = seed;
    }

    /** The next client's order of these nodes, which are sorted by distance. */
    List<NodeId> take(List<NodeId> nodes, Reach reach) {
        Map<Distance, List<NodeId>> groups = new TreeMap<>(Distance.ORDER);
        nodes.forEach(
                node -> groups.computeIfAbsent(reach.distance(node), unused -> new ArrayList<>())
                        .add(node));
        List<NodeId> order = new ArrayList<>();
        for (List<NodeId> equal : groups.values()) {
            List<NodeId> own = next.computeIfAbsent(equal, this::permuted);
            boolean nearest = order.isEmpty();
            order.addAll(own);
            if (nearest) {
                own.add(own.remove(0));
            }
        }
        return List.copyOf(order);
    }

    /** Each digit of the seed in the factorial number system rotates the nodes that are left. */
    private List<NodeId> permuted(List<NodeId> nodes) {
        List<NodeId> order = new ArrayList<>(nodes);
        long digits = (seed - 1) & Long.MAX_VALUE;
        for (int place = 0; digits > 0 && place < order.size(); place++) {
            int left = order.size() - place;
            for (long step = digits % left; step > 0; step--) {
                order.add(order.remove(place));
            }
            digits /= left;
        }
        return order;
    }
}
