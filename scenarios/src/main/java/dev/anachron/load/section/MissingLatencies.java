package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.load.yaml.Tree;
import dev.anachron.network.Topology.Link;
import dev.anachron.scenario.Setup;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the links that a scenario with distant regions uses, but has no latency for. */
public final class MissingLatencies {
    private MissingLatencies() {}

    /** The used links that have an end in no region, and no latency of their own. */
    public static List<Link> of(Tree.Mapping network, Setup setup) {
        if (network.value("between") == null && network.value("remote") == null) {
            return List.of();
        }
        Set<NodeId> placed = placed(setup);
        return used(setup)
                .filter(link -> !placed.contains(link.from()) || !placed.contains(link.to()))
                .filter(link -> !setup.network().topology().links().containsKey(link))
                .toList();
    }

    /** The nodes and clients that have a region. */
    static Set<NodeId> placed(Setup setup) {
        return Stream.concat(
                        setup.cluster().regions().nodes().values().stream().flatMap(List::stream),
                        setup.clients().stream()
                                .filter(plan -> !plan.region().isEmpty())
                                .map(plan -> plan.settings().id()))
                .collect(Collectors.toSet());
    }

    private static Stream<Link> used(Setup setup) {
        List<NodeId> nodes = setup.cluster().nodes();
        Stream<Link> amongNodes = nodes.stream()
                .flatMap(from -> nodes.stream().map(to -> new Link(from, to)))
                .filter(link -> talk(link.from(), link.to(), setup.cluster()));
        Stream<Link> ofClients = setup.clients().stream()
                .filter(plan -> setup.works(plan) || setup.endsWithReads())
                .flatMap(plan -> asked(plan, setup.cluster().shards()).stream()
                        .map(node -> new Link(plan.settings().id(), node)))
                .flatMap(link -> Stream.of(link, link.reversed()));
        return Stream.concat(amongNodes, ofClients);
    }

    /** Only routers and transactions cross the border of a shard. */
    private static boolean talk(NodeId node, NodeId other, Setup.Cluster cluster) {
        Shards shards = cluster.shards();
        boolean isRouter = shards.routers().contains(node);
        boolean otherIsRouter = shards.routers().contains(other);
        if (isRouter || otherIsRouter) {
            return isRouter != otherIsRouter;
        }
        return !node.equals(other) && (cluster.transactions() || shards.together(node, other));
    }

    /** A client that sees routers asks only these. */
    private static List<NodeId> asked(Setup.ClientPlan plan, Shards shards) {
        List<NodeId> seen = plan.settings().sees();
        List<NodeId> routers = seen.stream().filter(shards.routers()::contains).toList();
        return routers.isEmpty() ? seen : routers;
    }
}
