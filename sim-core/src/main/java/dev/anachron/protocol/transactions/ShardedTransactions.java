package dev.anachron.protocol.transactions;

import dev.anachron.base.Shards;
import dev.anachron.base.Version;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.ReplicatedLog;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Timer;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs {@link TransactionsProtocol} in a cluster with shards: each shard is a group of nodes that
 * replicate its data through a log.
 */
record ShardedTransactions(
        TransactionsProtocol single,
        Shards shards,
        Shares shares,
        ReplicatedLog.Maker log,
        Protocol logProtocol)
        implements Protocol {
    private static final Comparator<Version> UP_TO_DATE =
            Comparator.comparingLong(Version::epoch).thenComparingLong(Version::position);

    @Override
    public String name() {
        return single.name();
    }

    @Override
    public String summary() {
        return single.summary();
    }

    @Override
    public List<KeptPromises> promises() {
        return single.promises();
    }

    @Override
    public List<Setting> settings() {
        return single.settings().stream().map(ShardedTransactions::withShards).toList();
    }

    /**
     * Drops the requirement of several nodes or of shards from a setting: even a shard of one node
     * has a log and waits for its clock.
     */
    private static Setting withShards(Setting setting) {
        if (setting.name().equals("timestamps")) {
            return setting.needing(TransactionsProtocol.SNAPSHOT_ISOLATION);
        }
        return setting.requirements().contains(TransactionsProtocol.SHARDS)
                ? setting.needing()
                : setting;
    }

    @Override
    public boolean transactions() {
        return true;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return Stream.concat(single.messages().stream(), logProtocol.messages().stream())
                .<Class<? extends Message>>map(type -> type)
                .toList();
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return Stream.concat(single.timers().stream(), logProtocol.timers().stream())
                .toList();
    }

    /** A client brings a transaction to the leader of the shard that keeps its first object. */
    @Override
    public Service service(Deployment deployment) {
        return ReplicatedNode.forwards(deployment.settings())
                ? Service.BY_LEADER.forwardingWrites()
                : Service.BY_LEADER;
    }

    @Override
    public Node create(NodeContext context) {
        return new ReplicatedNode(context, shards, shares, log);
    }

    /**
     * Each shard goes on from its most up-to-date log, as its next leader does (Raft, section
     * 5.4.1).
     */
    @Override
    public FinalState finalState(List<Node> nodes) {
        return DecidedState.finalState(shards.all().stream()
                .flatMap(shard -> nodes.stream()
                        .map(ReplicatedNode.class::cast)
                        .filter(node -> node.shard.equals(shard))
                        .max(Comparator.comparing(node -> node.log.last(), UP_TO_DATE))
                        .stream())
                .map(node -> node.database(node.log.records()))
                .toList());
    }
}
