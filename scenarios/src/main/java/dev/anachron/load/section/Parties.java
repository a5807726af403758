package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.spi.Regions;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The names of a scenario's parties (nodes and clients), against which the readers of other
 * sections check names.
 *
 * @param nodes the cluster's nodes, in order
 * @param clients the clients, in order
 * @param groups the members of each group of clients
 * @param certain whether all names could be read; if not, an unknown name may be one of the others
 * @param regions the parties in each region
 * @param shards the shards
 */
public record Parties(
        List<String> nodes,
        List<String> clients,
        SortedMap<String, List<String>> groups,
        boolean certain,
        SortedMap<String, List<String>> regions,
        Shards shards) {
    /** A copy that knows the regions of the parties. */
    public Parties withRegions(SortedMap<String, List<String>> places) {
        return new Parties(nodes, clients, groups, certain, places, shards);
    }

    /** The number of nodes; the greatest permitted number if it is not known. */
    int nodesAtMost() {
        return certain ? nodes.size() : ClusterReader.NODES_AT_MOST;
    }

    /** The region of each party that has one. */
    Map<String, String> regionByParty() {
        Map<String, String> byParty = new TreeMap<>();
        regions.forEach((region, members) -> members.forEach(party -> byParty.put(party, region)));
        return byParty;
    }

    /** The nodes in each region. */
    Regions nodesByRegion() {
        SortedMap<String, List<NodeId>> byRegion = new TreeMap<>();
        regions.forEach((region, members) -> byRegion.put(
                region, ids(members.stream().filter(nodes::contains).toList())));
        return new Regions(byRegion);
    }

    /**
     * The nodes of a region. Of a shard that has none there, all nodes count, and the same holds
     * for routers.
     */
    List<NodeId> nodesOfRegion(String region) {
        List<NodeId> all = ids(nodes);
        List<NodeId> inRegion = ids(regions.getOrDefault(region, List.of()));
        List<NodeId> leftOut = Stream.concat(
                        shards.all().stream().map(Shards.Shard::nodes), Stream.of(shards.routers()))
                .filter(group -> group.stream().anyMatch(inRegion::contains))
                .flatMap(List::stream)
                .filter(node -> !inRegion.contains(node))
                .toList();
        return all.stream().filter(node -> !leftOut.contains(node)).toList();
    }

    /** The number of nodes in the smallest shard. */
    int smallestShard() {
        return shards.all().stream()
                .mapToInt(shard -> shard.nodes().size())
                .min()
                .orElse(nodesAtMost());
    }

    /** The members of the group with this name; the name alone if it is no group. */
    List<String> members(String name) {
        return groups.getOrDefault(name, List.of(name));
    }

    List<String> all() {
        return Stream.concat(nodes.stream(), clients.stream()).toList();
    }

    public static List<String> names(List<NodeId> ids) {
        return ids.stream().map(NodeId::name).toList();
    }

    public static List<NodeId> ids(List<String> names) {
        return names.stream().map(NodeId::new).toList();
    }

    /** The group of each client that is a member of one. */
    public Map<NodeId, String> groupByClient() {
        Map<NodeId, String> byClient = new TreeMap<>();
        groups.forEach((group, members) -> ids(members).forEach(id -> byClient.put(id, group)));
        return byClient;
    }
}
