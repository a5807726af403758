package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of each shard to which a client can talk, and their distances. Clients with the same
 * nodes and distances share one object, since there may be many clients and many nodes.
 */
public final class Reach {
    private final Map<NodeId, Distance> distances;
    private final boolean allAlike;
    private final Map<String, List<NodeId>> byShard = new LinkedHashMap<>();

    /** The nodes among those that a client sees. If it sees routers, it uses these only. */
    public Reach(
            Shards shards,
            List<NodeId> seen,
            Map<NodeId, Distance> distances,
            boolean nearestFirst) {
        this.distances = distances;
        this.allAlike = distances.values().stream().distinct().count() < 2;
        List<NodeId> ordered = nearestFirst
                ? seen.stream()
                        .sorted(Comparator.comparing(this::distance, Distance.ORDER))
                        .toList()
                : seen;
        List<NodeId> routers =
                ordered.stream().filter(shards.routers()::contains).toList();
        for (Shard shard : shards.all()) {
            byShard.put(shard.name(), routers.isEmpty() ? new ArrayList<>() : routers);
        }
        if (routers.isEmpty()) {
            ordered.forEach(node -> add(node, shards.home(node)));
            byShard.replaceAll((shard, nodes) -> List.copyOf(nodes));
        }
    }

    private void add(NodeId node, @Nullable Shard home) {
        if (home == null) {
            byShard.values().forEach(nodes -> nodes.add(node));
        } else {
            of(home).add(node);
        }
    }

    Distance distance(NodeId node) {
        return distances.getOrDefault(node, Distance.NONE);
    }

    /** The given nodes that are in the same region as the first of them. */
    List<NodeId> besideFirst(List<NodeId> nodes) {
        Distance first = distance(nodes.getFirst());
        if (allAlike) {
            return nodes;
        }
        List<NodeId> beside = new ArrayList<>();
        for (NodeId node : nodes) {
            if (distance(node).isBeside(first)) {
                beside.add(node);
            }
        }
        return beside;
    }

    /** The nodes that can answer requests for objects of a shard, the preferred one first. */
    List<NodeId> of(Shard shard) {
        return Objects.requireNonNull(byShard.get(shard.name()));
    }
}
