package dev.anachron.program.maelstrom;

import dev.anachron.base.NodeId;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.spi.Spelling;

import java.util.List;
import java.util.stream.IntStream;

/** The neighbours for Maelstrom's broadcast workload (its workload/broadcast.clj). */
public enum Topology {
    /** Rows of equal length. The neighbours are those beside, above and below. */
    GRID,
    /** The neighbours are the node before and the node after. */
    LINE,
    /** All other nodes are neighbours. */
    TOTAL,
    /** Another name for {@link #TREE2}. */
    TREE,
    /** The first node is the root, and each node has two children. */
    TREE2,
    TREE3,
    TREE4;

    public String text() {
        return Spelling.of(this);
    }

    /** The names of all topologies. */
    public static List<String> all() {
        return Spelling.all(values());
    }

    private boolean near(int node, int other, int count) {
        int apart = Math.abs(node - other);
        int width = (int) Math.ceil(Math.sqrt(count));
        return apart > 0
                && switch (this) {
                    case GRID -> apart == width || (apart == 1 && node / width == other / width);
                    case LINE -> apart == 1;
                    case TOTAL -> true;
                    case TREE, TREE2 -> isParentOrChild(node, other, 2);
                    case TREE3 -> isParentOrChild(node, other, 3);
                    case TREE4 -> isParentOrChild(node, other, 4);
                };
    }

    private static boolean isParentOrChild(int node, int other, int children) {
        return (Math.max(node, other) - 1) / children == Math.min(node, other);
    }

    /** The body of the message that tells a node its neighbours. */
    public static JsonObject message(String name, List<NodeId> nodes) {
        Topology topology = Spelling.constant(Topology.class, name);
        JsonObject neighbours = new JsonObject();
        for (int i = 0; i < nodes.size(); i++) {
            int node = i;
            List<NodeId> near = IntStream.range(0, nodes.size())
                    .filter(other -> topology.near(node, other, nodes.size()))
                    .mapToObj(nodes::get)
                    .toList();
            neighbours.set(nodes.get(i).name(), names(near));
        }
        return MaelstromWorkload.body("topology").set("topology", neighbours);
    }

    public static JsonArray names(List<NodeId> nodes) {
        JsonArray names = new JsonArray();
        nodes.forEach(node -> names.add(node.name()));
        return names;
    }
}
