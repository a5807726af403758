package dev.anachron.fault.partition;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.fault.Targets;
import dev.anachron.network.Topology;

import java.util.ArrayList;
import java.util.List;

/**
 * The named shapes of partitions, as in Jepsen ({@code jepsen.nemesis}). They separate nodes from
 * nodes; clients reach all of them.
 */
enum Shape {
    /** The first half of the nodes and the rest, which is larger if their number is odd. */
    HALVES(2),

    /** Two random halves. */
    RANDOM_HALVES(2),

    /** One random node and the rest. */
    ONE(2),

    /** Two random halves that cannot reach each other, and one node that reaches both. */
    BRIDGE(3),

    /**
     * Every node reaches a majority, and no two the same one: the majority around it on a random
     * ring. With three nodes, each reaches itself and its predecessor. Above five nodes, links work
     * in both directions, as in {@code majorities-ring-stochastic}, which takes as many neighbours
     * on each side.
     */
    MAJORITIES_RING(3);

    /** The links that are cut, and their description. */
    record Parts(String text, String label, List<Topology.Link> cut) {}

    private final int nodesAtLeast;

    Shape(int nodesAtLeast) {
        this.nodesAtLeast = nodesAtLeast;
    }

    int nodesAtLeast() {
        return nodesAtLeast;
    }

    Parts parts(List<NodeId> nodes, RandomStream random) {
        return switch (this) {
            case HALVES -> split(nodes, nodes.size() / 2);
            case RANDOM_HALVES -> split(random.shuffled(nodes), nodes.size() / 2);
            case ONE -> split(random.shuffled(nodes), 1);
            case BRIDGE -> bridge(random.shuffled(nodes));
            case MAJORITIES_RING -> majoritiesRing(random.shuffled(nodes));
        };
    }

    private static Parts bridge(List<NodeId> order) {
        List<NodeId> others = new ArrayList<>(order);
        NodeId bridge = others.remove(order.size() / 2);
        Parts halves = split(others, order.size() / 2);
        return new Parts(
                halves.text() + ", bridge " + bridge,
                halves.label() + ", with " + bridge + " on both sides",
                halves.cut());
    }

    private static Parts majoritiesRing(List<NodeId> ring) {
        int least = ring.size() / 2 + 1;
        int majority = ring.size() > 5 && least % 2 == 0 ? least + 1 : least;
        List<Topology.Link> cut = new ArrayList<>();
        for (int first = 0; first < ring.size(); first++) {
            NodeId listener = ring.get((first + majority / 2) % ring.size());
            for (int i = majority; i < ring.size(); i++) {
                cut.add(new Topology.Link(ring.get((first + i) % ring.size()), listener));
            }
        }
        return new Parts(
                "majorities ring " + Targets.text(ring),
                "partition in which each node hears a different majority",
                cut);
    }

    private static Parts split(List<NodeId> order, int size) {
        List<NodeId> front = order.subList(0, size);
        List<NodeId> rest = order.subList(size, order.size());
        List<Topology.Link> cut = new ArrayList<>(Topology.links(front, rest));
        cut.addAll(Topology.links(rest, front));
        return new Parts(
                Targets.text(front) + " | " + Targets.text(rest),
                Cut.label(List.of(front, rest)),
                cut);
    }
}
