package dev.anachron.program;

import dev.anachron.base.NodeId;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;

import java.util.ArrayList;
import java.util.List;

/** The neighbours for Maelstrom's broadcast workload. */
enum Topology {
    /** Rows of equal length. The neighbours are those beside, above and below. */
    GRID("grid") {
        @Override
        boolean near(int one, int other, int count) {
            int width = (int) Math.ceil(Math.sqrt(count));
            int apart = Math.abs(one - other);
            return apart == width || (apart == 1 && one / width == other / width);
        }
    },
    /** The neighbours are the node before and the node after. */
    LINE("line") {
        @Override
        boolean near(int one, int other, int count) {
            return Math.abs(one - other) == 1;
        }
    },
    /** All other nodes are neighbours. */
    TOTAL("total") {
        @Override
        boolean near(int one, int other, int count) {
            return one != other;
        }
    };

    final String text;

    Topology(String text) {
        this.text = text;
    }

    abstract boolean near(int one, int other, int count);

    static List<String> all() {
        return List.of(GRID.text, LINE.text, TOTAL.text);
    }

    /** The body of the message that tells a node its neighbours. */
    static JsonObject message(String name, List<NodeId> nodes) {
        Topology topology = LINE.text.equals(name) ? LINE : TOTAL.text.equals(name) ? TOTAL : GRID;
        JsonObject neighbours = new JsonObject();
        for (int i = 0; i < nodes.size(); i++) {
            List<NodeId> near = new ArrayList<>();
            for (int j = 0; j < nodes.size(); j++) {
                if (topology.near(i, j, nodes.size())) {
                    near.add(nodes.get(j));
                }
            }
            neighbours.set(nodes.get(i).name(), names(near));
        }
        return MaelstromWorkload.body("topology").set("topology", neighbours);
    }

    static JsonArray names(List<NodeId> nodes) {
        JsonArray names = new JsonArray();
        nodes.forEach(node -> names.add(node.name()));
        return names;
    }
}
