package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.client.ClientSettings.Levels;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Tree;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Protocol.Objection;
import dev.anachron.spi.Service;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code consistency:} of a client or a script's step, and refuses a level that the protocol
 * does not offer at the nodes that the client uses.
 */
public final class Consistency {

    private final Cluster cluster;
    private final List<NodeId> asked;

    private Consistency(Cluster cluster, List<NodeId> asked) {
        this.cluster = cluster;
        Shards shards = cluster.shards();
        boolean routed = asked.stream().anyMatch(shards.routers()::contains);
        this.asked = routed
                ? shards.all().stream().flatMap(shard -> shard.nodes().stream()).toList()
                : asked;
    }

    /**
     * The levels of a client: {@code { reads: one, writes: all }}, or a single one. A single level
     * also applies to writes only in the quorum store: a leader that acknowledged writes at a weak
     * level would lose them.
     *
     * @param cluster null if it cannot be read
     * @param asked the nodes that the client uses
     */
    static Levels levels(Fields client, @Nullable Cluster cluster, List<NodeId> asked) {
        if (cluster == null) {
            return new Levels(ConsistencyLevel.STRONG, ConsistencyLevel.STRONG);
        }
        Consistency reader = new Consistency(cluster, asked);
        Service service = service(cluster);
        List<ConsistencyLevel> reads = service.reads();
        List<ConsistencyLevel> writes = service.writes();
        Tree tree = client.find(ConsistencyKeys.KEY);
        if (tree instanceof Tree.Mapping) {
            Fields both = client.section(ConsistencyKeys.KEY, ConsistencyKeys.KEYS);
            return new Levels(
                    reader.read(both, ConsistencyKeys.READS, reads),
                    reader.read(both, ConsistencyKeys.WRITES, writes));
        }
        ConsistencyLevel level = reader.read(client, ConsistencyKeys.KEY, reads);
        if (cluster.protocol() instanceof QuorumProtocol && writes.contains(level)) {
            return new Levels(level, level);
        }
        if (tree != null && writes.indexOf(level) > 0 && neverReads(client)) {
            String advice = "write consistency: { writes: " + level.text() + " }";
            client.problems()
                    .notice(
                            tree.place(),
                            "a single level is that of reads, and this client only writes; "
                                    + advice);
        }
        return new Levels(level, writes.getFirst());
    }

    private static boolean neverReads(Fields client) {
        return Tree.entriesOf(client.find("workload")).stream()
                .anyMatch(kind -> kind.mapping().text("reads").matches("0 ?%?"));
    }

    /** The level of a single operation; null if it has none. */
    static @Nullable ConsistencyLevel level(
            Fields step, Command command, @Nullable Cluster cluster, List<NodeId> asked) {
        if (cluster == null || !step.has(ConsistencyKeys.KEY)) {
            return null;
        }
        Service service = service(cluster);
        return new Consistency(cluster, asked)
                .read(
                        step,
                        ConsistencyKeys.KEY,
                        command.readsOnly() ? service.reads() : service.writes());
    }

    /** The interface of the cluster for clients, which is the same for all shards. */
    static Service service(Cluster cluster) {
        return cluster.service(cluster.shards().all().getFirst());
    }

    private ConsistencyLevel read(Fields fields, String key, List<ConsistencyLevel> offered) {
        ConsistencyLevel level =
                fields.read(key, Format.oneOf(offered, ConsistencyLevel::text), offered.getFirst());
        for (NodeId node : asked) {
            Deployment deployment = cluster.deployment(cluster.shards().of(node));
            List<Objection> objections =
                    cluster.protocol().objections(deployment, new Demand.Level(level, node));
            if (!objections.isEmpty()) {
                fields.refuse(
                        key, "'" + level.text() + "': " + objections.getFirst().expected());
                break;
            }
        }
        return level;
    }
}
