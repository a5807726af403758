package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards.Shard;
import dev.anachron.protocol.gossip.GossipProtocol;
import dev.anachron.protocol.multiprimary.MultiPrimaryProtocol;
import dev.anachron.protocol.paxos.PaxosProtocol;
import dev.anachron.protocol.pbft.PbftProtocol;
import dev.anachron.protocol.primarybackup.PrimaryBackupProtocol;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.scenario.Distances;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Service;
import dev.anachron.spi.Settings;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Computes the round trip to the slowest node that an election or a request must wait for. Any node
 * may come to lead or coordinate, so the one that waits longest counts. A protocol that is not
 * known here may wait for every node.
 */
final class AwaitedNodes {
    /** The commands for which a quorum store needs no answers besides those of their level. */
    private static final List<Class<? extends Command>> PLAIN_COMMANDS =
            List.of(Command.Read.class, Command.Write.class);

    private final Cluster cluster;
    private final Settings settings;
    private final Distances distances;
    private final Set<Class<? extends Command>> commands;
    private final Peers peers;

    /** The nodes from which a node hears if it needs only some answers. */
    enum Peers {
        NEAREST,
        /** The nearest ones may have failed. */
        ANY
    }

    /** @param commands the kinds of commands that the clients send */
    AwaitedNodes(
            Cluster cluster,
            Distances distances,
            Set<Class<? extends Command>> commands,
            Peers peers) {
        this.cluster = cluster;
        this.settings = cluster.settings();
        this.distances = distances;
        this.commands = commands;
        this.peers = peers;
    }

    /** A level at which a client reads, or else writes. */
    record Use(ConsistencyLevel level, boolean reads) {
        /** The level at which a majority answers. */
        static final Use MAJORITY = new Use(ConsistencyLevel.SERIAL, false);

        static final Use QUORUM_READ = new Use(ConsistencyLevel.QUORUM, true);
    }

    /** The round trip of the voter whose nearest majority is farthest away. */
    long electionNanos() {
        return inSlowestShard(shard -> electionNanos(shard.nodes()));
    }

    private long electionNanos(List<NodeId> nodes) {
        return switch (cluster.protocol()) {
            case RaftProtocol _ -> {
                // The members of the start must elect a leader before any others are added.
                List<NodeId> first = nodes.subList(0, atMost(nodes, "members"));
                List<NodeId> voters = withoutLast(nodes, "learners");
                yield Math.max(majorityNanos(first, first), majorityNanos(voters, voters));
            }
            case PbftProtocol _ ->
                answersNanos(nodes, nodes.size() - (nodes.size() - 1) / 3, nodes);
            case PrimaryBackupProtocol _ ->
                switch (settings.choice("failover")) {
                    case "majority" -> majorityNanos(nodes, nodes);
                    case "watchers" ->
                        majorityNanos(
                                nodes,
                                nodes.subList(
                                        nodes.size() - atMost(nodes, "watchers"), nodes.size()));
                    // Without a vote, one impatient node is enough for a failover.
                    default -> distances.farthestNanos(nodes, nodes);
                };
            default -> majorityNanos(nodes, nodes);
        };
    }

    /** The longest round trip that one step of a request at these levels waits for. */
    long requestNanos(List<Use> uses) {
        List<NodeId> nodes = cluster.nodes();
        long nanos = inSlowestShard(shard -> requestNanos(shard, uses));
        if (cluster.transactions() && cluster.shards().divided()) {
            nanos = inSlowestShard(shard -> distances.farthestNanos(
                    shard.nodes(),
                    nodes.stream().filter(node -> !shard.nodes().contains(node)).toList()));
            nanos = Math.max(nanos, electionNanos());
        }
        return Math.max(nanos, distances.farthestNanos(cluster.shards().routers(), nodes));
    }

    private long requestNanos(Shard shard, List<Use> uses) {
        List<NodeId> nodes = shard.nodes();
        return switch (cluster.protocol()) {
            case GossipProtocol _, MultiPrimaryProtocol _ -> 0;
            case QuorumProtocol _ ->
                withHiddenSteps(uses)
                        .mapToLong(use -> quorumNanos(cluster.deployment(shard), use))
                        .reduce(0, Math::max);
            case PrimaryBackupProtocol _ -> backupsNanos(withoutLast(nodes, "watchers"));
            case RaftProtocol _
            when !mayNeedAnyNode(shard) && uses.contains(Use.QUORUM_READ) ->
                // Any node answers such a read, also a learner, once it has heard from the voters.
                Math.max(
                        electionNanos(nodes), majorityNanos(nodes, withoutLast(nodes, "learners")));
            case RaftProtocol _, PaxosProtocol _, PbftProtocol _
            when !mayNeedAnyNode(shard) -> electionNanos(nodes);
            default -> distances.farthestNanos(nodes, nodes);
        };
    }

    /**
     * Whether a request may pass between the leader and any one follower. Arbiters store nothing,
     * so a commit may need all others.
     */
    private boolean mayNeedAnyNode(Shard shard) {
        return cluster.service(shard).writers() == Service.Writers.LEADER_THROUGH_ANY
                || settings.number("leaseholder", 0) > 0
                || settings.number("arbiters", 0) > 0;
    }

    private long backupsNanos(List<NodeId> copies) {
        int backups = switch (settings.choice("replication")) {
            case "async" -> 0;
            case "semi-sync" -> atMost(copies, "acks");
            default -> copies.size();
        };
        return settings.flag("local-reads")
                ? distances.farthestNanos(copies, copies)
                : answersNanos(copies, 1 + backups, copies);
    }

    /**
     * Adds the levels at which a coordinator reads before a change, repairs a read, or runs Paxos.
     */
    private Stream<Use> withHiddenSteps(List<Use> uses) {
        boolean readsFirst = !PLAIN_COMMANDS.containsAll(commands)
                || settings.choice("order").equals("read-first");
        boolean repairs = settings.choice("read-repair").equals("blocking");
        boolean conditional = commands.contains(Command.CompareAndSet.class)
                || commands.contains(Command.PutIfAbsent.class);
        return Stream.of(
                        uses.stream(),
                        Stream.of(new Use(ConsistencyLevel.STRONG, true)).filter(_ -> readsFirst),
                        Stream.of(new Use(ConsistencyLevel.STRONG, false)).filter(_ -> repairs),
                        Stream.of(Use.MAJORITY).filter(_ -> conditional))
                .flatMap(some -> some);
    }

    private long quorumNanos(Deployment deployment, Use use) {
        List<NodeId> nodes = deployment.nodes();
        List<NodeId> stores =
                settings.has("stores") ? nodes.subList(0, atMost(nodes, "stores")) : nodes;
        if (use.level.isLocal()) {
            return deployment.regions().nodes().values().stream()
                    .mapToLong(region -> distances.farthestNanos(region, region))
                    .reduce(0, Math::max);
        }
        OptionalInt size = QuorumProtocol.quorumSize(deployment, use.level, use.reads);
        boolean needsCertainReplica = use.level.equals(ConsistencyLevel.SESSION)
                || (use.reads && List.of("drawn", "first").contains(settings.choice("reads-from")));
        if (size.isEmpty() || needsCertainReplica) {
            return distances.farthestNanos(nodes, stores);
        }
        // The nearest stores may be just those that hold no replica of an object.
        int others = Math.max(0, stores.size() - QuorumProtocol.replicaCount(deployment));
        return answersNanos(nodes, others + size.getAsInt(), stores);
    }

    private long majorityNanos(List<NodeId> from, List<NodeId> voters) {
        return answersNanos(from, voters.size() / 2 + 1, voters);
    }

    /**
     * The longest time that a node of the first list waits for this many answers, its own included.
     */
    private long answersNanos(List<NodeId> from, int count, List<NodeId> others) {
        return peers == Peers.ANY && count > 1
                ? distances.farthestNanos(from, others)
                : distances.toNearestNanos(from, count, others);
    }

    private long inSlowestShard(ToLongFunction<Shard> nanos) {
        return cluster.shards().all().stream().mapToLong(nanos).reduce(0, Math::max);
    }

    private List<NodeId> withoutLast(List<NodeId> nodes, String setting) {
        return nodes.subList(0, nodes.size() - atMost(nodes, setting));
    }

    /** The number that a setting has, but no more than there are nodes. */
    private int atMost(List<NodeId> nodes, String setting) {
        return (int) Math.min(nodes.size(), settings.number(setting, 0));
    }
}
