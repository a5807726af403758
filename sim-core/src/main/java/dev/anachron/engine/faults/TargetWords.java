package dev.anachron.engine.faults;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.fault.Targets;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that a fault's target, such as {@code leader} or {@code minority}, means when it
 * strikes. Random choices are drawn once.
 */
final class TargetWords {
    private final Processes processes;
    private final Cluster cluster;
    private final RandomStream random;
    /**
     * By group, one random order for all words of a strike, so that the minority and the majority
     * together are all nodes.
     */
    private final SortedMap<String, List<NodeId>> shuffled = new TreeMap<>();

    /** The node whose event triggered the fault; null if none did. */
    private @Nullable NodeId triggeringNode;

    TargetWords(Cluster cluster, Processes processes, RandomStream random) {
        this.processes = processes;
        this.cluster = cluster;
        this.random = random;
    }

    void triggeredBy(NodeId node) {
        triggeringNode = node;
    }

    List<NodeId> resolve(String word) {
        if (isName(word)) {
            return List.of(new NodeId(word));
        }
        return triggeringNode != null && word.equals(Targets.IT)
                ? List.of(triggeringNode)
                : resolve(Targets.role(word), among(word));
    }

    /** What a word for a role means at this moment; empty for other words. */
    Optional<FaultReport.RoleTarget> role(String word) {
        return !Targets.isRole(word) || isName(word)
                ? Optional.empty()
                : Optional.of(new FaultReport.RoleTarget(
                        word, resolve(word), !leader(among(word).nodes()).isEmpty()));
    }

    /**
     * Whether {@code it} or {@code follower} is the name of a node or client in this scenario, and
     * so no role.
     */
    private boolean isName(String word) {
        return (word.equals(Targets.IT) || word.equals(Targets.FOLLOWER))
                && processes.has(new NodeId(word));
    }

    private Shard among(String word) {
        String shard = Targets.shard(word);
        return shard.isEmpty()
                ? new Shard("", cluster.nodes())
                : cluster.shards().named(shard);
    }

    /** The word for a role in the shard of a node; without the shard if there is only one. */
    String beside(NodeId node, String role) {
        Shards shards = cluster.shards();
        Shard shard = shards.routers().contains(node) ? shards.all().getFirst() : shards.of(node);
        return shards.divided() ? Targets.of(role, shard.name()) : role;
    }

    private List<NodeId> resolve(String role, Shard among) {
        List<NodeId> nodes = among.nodes();
        int minority = (nodes.size() - 1) / 2;
        return switch (role) {
            case "leader", "primary" -> leader(nodes);
            case "followers", "backups" -> followers(nodes);
            case Targets.FOLLOWER -> follower(nodes);
            case "all" -> nodes;
            case "clients" ->
                processes.parties().stream().filter(p -> !nodes.contains(p)).toList();
            case "one" -> shuffled(among).subList(0, 1);
            case "minority" -> shuffled(among).subList(0, minority);
            case "majority" -> shuffled(among).subList(minority, nodes.size());
            default -> List.of(new NodeId(role));
        };
    }

    private List<NodeId> shuffled(Shard among) {
        String name = among.name();
        RandomStream shardRandom = name.isEmpty() ? random : random.child(name);
        return shuffled.computeIfAbsent(name, _ -> shardRandom.shuffled(among.nodes()));
    }

    private List<NodeId> leader(List<NodeId> nodes) {
        NodeId leader = null;
        long epoch = -1;
        for (NodeId node : nodes) {
            SimProcess process = processes.get(node);
            if (process.life.isUp()) {
                NodeState state = process.handlers.state();
                if (state.leads() && state.epoch() > epoch) {
                    leader = node;
                    epoch = state.epoch();
                }
            }
        }
        return leader == null ? List.of() : List.of(leader);
    }

    private List<NodeId> followers(List<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> processes.get(node).life.isUp()
                        && !processes.get(node).handlers.state().leads())
                .toList();
    }

    /**
     * The first follower, so that faults of one moment agree. While no node leads, it skips the
     * first node, which usually becomes leader.
     */
    private List<NodeId> follower(List<NodeId> nodes) {
        List<NodeId> all = followers(nodes).stream()
                .filter(node -> !cluster.shards().routers().contains(node))
                .toList();
        return all.stream()
                .skip(all.size() > 1 && leader(nodes).isEmpty() ? 1 : 0)
                .limit(1)
                .toList();
    }
}
