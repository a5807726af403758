package dev.anachron.protocol.transactions;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.LocalClock;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Guesses which node leads each shard, so that messages to a shard reach its leader. After a
 * silence it tries the shard's next node.
 */
final class Leaders {
    private final Shards shards;
    private final LocalClock clock;
    private final long patienceNanos;
    private final SortedMap<String, Belief> beliefs = new TreeMap<>();

    /**
     * The presumed leader of a shard.
     *
     * @param silentSinceNanos when it was first asked without an answer; -1 if it has answered
     */
    private record Belief(NodeId leader, long silentSinceNanos) {}

    Leaders(Shards shards, LocalClock clock, long patienceNanos) {
        this.shards = shards;
        this.clock = clock;
        this.patienceNanos = patienceNanos;
        for (Shard shard : shards.all()) {
            leads(shard.nodes().getFirst());
        }
    }

    /** The node to ask. After a silence it is the shard's next one. */
    NodeId ask(Shard shard) {
        long now = clock.nowNanos();
        Belief belief =
                beliefs.getOrDefault(shard.name(), new Belief(shard.nodes().getFirst(), -1));
        NodeId leader = belief.leader;
        long since = belief.silentSinceNanos;
        if (since < 0) {
            since = now;
        } else if (now - since > patienceNanos) {
            int next = shard.nodes().indexOf(leader) + 1;
            leader = shard.nodes().get(next % shard.nodes().size());
            since = now;
        }
        beliefs.put(shard.name(), new Belief(leader, since));
        return leader;
    }

    /** A node has answered as the leader of its shard, or was named as such. */
    void leads(NodeId node) {
        beliefs.put(shards.of(node).name(), new Belief(node, -1));
    }

    /**
     * If the party is the name of a shard, that shard's presumed leader; otherwise the party
     * itself.
     */
    NodeId speaker(NodeId party) {
        Belief belief = beliefs.get(party.name());
        return belief == null ? party : belief.leader;
    }
}
