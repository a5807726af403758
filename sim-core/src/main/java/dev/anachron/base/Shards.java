package dev.anachron.base;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The division of a cluster: each shard is a group of nodes that runs the protocol separately and
 * keeps some of the objects, by consistent hashing. An undivided cluster is one shard.
 */
public final class Shards {
    private final List<Shard> all;
    private final List<NodeId> routers;

    /** Made when the first key is placed, since most clusters never place one. */
    private @Nullable HashRing ring;

    private final boolean prefixed;
    private final Map<String, Shard> byName = new LinkedHashMap<>();
    private final Map<NodeId, Shard> byNode = new LinkedHashMap<>();

    /**
     * A group of nodes.
     *
     * @param name for example {@code s1}; empty in an undivided cluster
     * @param nodes its nodes, in the scenario's order
     */
    public record Shard(String name, List<NodeId> nodes) {
        public Shard {
            nodes = List.copyOf(nodes);
        }
    }

    /** For code that does not know the cluster. */
    public static final Shards UNDIVIDED = undivided(List.of());

    private Shards(List<Shard> all, List<NodeId> routers, boolean prefixed) {
        this.all = List.copyOf(all);
        this.routers = List.copyOf(routers);
        this.prefixed = prefixed;
        for (Shard shard : all) {
            byName.put(shard.name(), shard);
            shard.nodes().forEach(node -> byNode.put(node, shard));
        }
    }

    /** All nodes together keep all objects. */
    public static Shards undivided(List<NodeId> nodes) {
        return new Shards(List.of(new Shard("", nodes)), List.of(), false);
    }

    /** A cluster of these shards, at least one. No node is in two of them. */
    public static Shards of(List<Shard> shards) {
        return new Shards(shards, List.of(), false);
    }

    /**
     * A copy of these shards with routers: nodes that keep no objects and know the shard of each.
     */
    public Shards behind(List<NodeId> newRouters) {
        return new Shards(all, newRouters, prefixed);
    }

    /**
     * A copy of these shards in which a scenario can place objects. An object whose name begins
     * with the name of a shard and a hyphen belongs to that shard, so that {@code bern-anna} is in
     * bern.
     */
    public Shards prefixed() {
        return new Shards(all, routers, true);
    }

    /**
     * Nodes in no shard, which forward the requests of clients; empty if clients know the shards.
     */
    public List<NodeId> routers() {
        return routers;
    }

    /** All shards, in the scenario's order. */
    public List<Shard> all() {
        return all;
    }

    /** Whether there are several shards. */
    public boolean divided() {
        return all.size() > 1;
    }

    /**
     * The shard that keeps an object. Of several, as transactions name them, the first one counts.
     */
    public Shard of(String key) {
        if (!divided()) {
            return all.getFirst();
        }
        if (!prefixed) {
            return onRing(key);
        }
        int end = key.indexOf(' ');
        String first = end < 0 ? key : key.substring(0, end);
        for (Shard shard : all) {
            if (first.startsWith(shard.name() + "-")) {
                return shard;
            }
        }
        return onRing(first);
    }

    private Shard onRing(String key) {
        HashRing builtRing = ring;
        if (builtRing == null) {
            builtRing = new HashRing(all.stream().map(Shard::name).toList());
            ring = builtRing;
        }
        return named(builtRing.ownerOf(key));
    }

    /** The shard of a node. A router is a shard by itself, without objects. */
    public Shard of(NodeId node) {
        if (routers.contains(node)) {
            return new Shard("", List.of(node));
        }
        if (!divided()) {
            return all.getFirst();
        }
        Shard shard = byNode.get(node);
        if (shard == null) {
            throw new IllegalArgumentException(node + " is in no shard");
        }
        return shard;
    }

    public Shard named(String name) {
        Shard shard = byName.get(name);
        if (shard == null) {
            throw new IllegalArgumentException("no shard is called " + name);
        }
        return shard;
    }

    /** The shard of a node; null for clients and routers, which use all shards. */
    public @Nullable Shard home(NodeId party) {
        return byNode.get(party);
    }

    /** Whether two nodes are in the same shard. */
    public boolean together(NodeId node, NodeId other) {
        return of(node).equals(of(other));
    }

    /** Whether a party is a node of another shard. Clients are in no shard. */
    public boolean isElsewhere(NodeId party, Shard shard) {
        Shard ofParty = byNode.get(party);
        return ofParty != null && !ofParty.name().equals(shard.name());
    }

    /** Divides nodes into groups of almost equal size, called s1, s2, and so on. */
    public static List<Shard> evenly(List<NodeId> nodes, int count) {
        List<Shard> shards = new ArrayList<>();
        int from = 0;
        for (int i = 1; i <= count; i++) {
            int to = from + nodes.size() / count + (i <= nodes.size() % count ? 1 : 0);
            shards.add(new Shard("s" + i, nodes.subList(from, to)));
            from = to;
        }
        return shards;
    }

    @Override
    public boolean equals(Object other) {
        return other == this
                || (other instanceof Shards shards
                        && shards.all.equals(all)
                        && shards.routers.equals(routers)
                        && shards.prefixed == prefixed);
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
