package dev.anachron.engine.cluster;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.Distance;
import dev.anachron.client.Reach;
import dev.anachron.network.Topology.Link;
import dev.anachron.scenario.LastingDelays;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link Reach} of each client and router: its nodes with their distances. Consecutive
 * clients with equal links share one.
 */
final class ClientLinks {
    private final Setup setup;
    private final LastingDelays delays;
    private final Map<NodeId, String> regions = new LinkedHashMap<>();
    private final Map<String, Long> typicalNanos = new TreeMap<>();

    /** The parties that have a link with a latency of its own. */
    private final Set<NodeId> linked = new LinkedHashSet<>();

    /** The previous client and its nodes, which are usually those of the next one. */
    private @Nullable Known last;

    private record Known(ClientPlan client, Map<NodeId, Distance> distances, Reach reach) {}

    ClientLinks(Setup setup) {
        this.setup = setup;
        this.delays = new LastingDelays(setup);
        setup.cluster()
                .regions()
                .nodes()
                .forEach((region, nodes) -> nodes.forEach(node -> regions.put(node, region)));
        for (Link link : setup.network().topology().links().keySet()) {
            linked.add(link.from());
            linked.add(link.to());
        }
    }

    Reach reach(ClientPlan client) {
        if (last == null || !isLike(client, last)) {
            ClientSettings settings = client.settings();
            Map<NodeId, Distance> distances = distances(client);
            last = new Known(
                    client,
                    distances,
                    new Reach(
                            setup.cluster().shards(),
                            settings.sees(),
                            distances,
                            settings.policy().byDistance()));
        }
        return last.reach;
    }

    private boolean isLike(ClientPlan client, Known known) {
        ClientSettings settings = client.settings();
        ClientSettings other = known.client.settings();
        boolean standardLinks =
                delays.isEmpty() && !linked.contains(settings.id()) && !linked.contains(other.id());
        return settings.sees().equals(other.sees())
                && settings.policy().byDistance() == other.policy().byDistance()
                && client.region().equals(known.client.region())
                && (standardLinks || distances(client).equals(known.distances));
    }

    /** The reach of a router, which is a client of all shards. */
    Reach ofRouter(NodeId router) {
        Shards shards = setup.cluster().shards();
        List<NodeId> nodes =
                shards.all().stream().flatMap(shard -> shard.nodes().stream()).toList();
        return new Reach(
                shards, nodes, distances(router, regions.getOrDefault(router, ""), nodes), true);
    }

    private Map<NodeId, Distance> distances(ClientPlan client) {
        return distances(
                client.settings().id(), client.region(), client.settings().sees());
    }

    private Map<NodeId, Distance> distances(NodeId from, String home, List<NodeId> nodes) {
        Map<NodeId, Distance> distances = new LinkedHashMap<>();
        for (NodeId node : nodes) {
            Link link = new Link(from, node);
            String region = regions.getOrDefault(node, "");
            distances.put(
                    node,
                    new Distance(
                            SimTime.plus(oneWayNanos(link), oneWayNanos(link.reversed())),
                            region,
                            !home.isEmpty() && !home.equals(region)));
        }
        return distances;
    }

    private long oneWayNanos(Link link) {
        Latency latency = setup.network().topology().latency(link);
        return SimTime.plus(
                typicalNanos.computeIfAbsent(latency.text(), text -> latency.typicalNanos()),
                delays.nanos(link, LastingDelays.ANY_TYPE));
    }
}
