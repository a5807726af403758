package dev.anachron.protocol.transactions;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;

import java.util.List;

/**
 * The node that keeps each object: the one with whose name the object's name begins, so that
 * {@code bern-anna} is in bern. Consistent hashing distributes all others.
 */
record Shares(List<NodeId> nodes, Shards byName) {
    static Shares of(List<NodeId> nodes) {
        List<Shard> each = nodes.stream()
                .map(node -> new Shard(node.name(), List.of(node)))
                .toList();
        return new Shares(List.copyOf(nodes), Shards.of(each).prefixed());
    }

    NodeId keeper(String key) {
        return byName.of(key).nodes().getFirst();
    }
}
