package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.network.Topology;
import dev.anachron.protocol.gossip.GossipProtocol;
import dev.anachron.protocol.multiprimary.MultiPrimaryProtocol;
import dev.anachron.protocol.paxos.PaxosProtocol;
import dev.anachron.protocol.pbft.PbftProtocol;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Version;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Lengthens the default timeouts of nodes and clients to fit the scenario's round trips. The defaults suit one data centre, and would make
 * a distant node count as failed. Timeouts that the scenario sets stay as they are.
 */
public final class DefaultTimeouts {
    /** The timeout of a client that is near its nodes. */
    public static final long CLIENT_NANOS = SimTime.SECOND;

    static final String REPLICA_TIMEOUT = "replica-timeout";

    /** The timeouts of protocols within which a round trip among the nodes must fit. */
    private static final List<String> NODE_TIMEOUTS = List.of(
            "back-off",
            "election-timeout",
            "failover-after",
            "fetch-timeout",
            "lock-timeout",
            "peer-timeout",
            "request-timeout",
            "round",
            "sync-limit",
            "timeout");

    /** The types of messages for which no timeout waits. */
    private static final Set<String> BACKGROUND_MESSAGES = Set.of(
            "Chosen",
            "Gossip",
            "Handoff",
            "HandoffReply",
            "InstallSnapshot",
            "Invalidate",
            "Leaf",
            "Tree");

    private final Cluster cluster;
    private final Topology topology;
    private final long amongNodesNanos;

    public DefaultTimeouts(Cluster cluster, Topology topology) {
        this.cluster = cluster;
        this.topology = topology;
        this.amongNodesNanos = amongNanos(cluster.nodes());
    }

    /** The timeouts that differ from their defaults, because they were lengthened or the scenario sets them. */
    public static List<Setting> changed(Cluster cluster) {
        return cluster.protocol().settings().stream()
                .filter(setting -> isScalable(setting)
                        && !new SettingsReader(List.of(setting), 1)
                                .read(Fields.none(new Problems()))
                                .agree(cluster.settings(), setting.name()))
                .toList();
    }

    private static boolean isScalable(Setting setting) {
        return NODE_TIMEOUTS.contains(setting.name())
                && !setting.fallback().isEmpty()
                && (setting.kind() == Setting.Kind.DURATION
                        || setting.kind() == Setting.Kind.DURATION_RANGE);
    }

    /** The value of a setting that the scenario leaves out, as in YAML. */
    public static String text(Setting setting, Settings settings) {
        if (!isScalable(setting)) {
            return setting.fallback();
        }
        if (setting.kind() == Setting.Kind.DURATION) {
            return Quantities.durationText(settings.duration(setting.name()));
        }
        Settings.Range range = settings.range(setting.name());
        return Quantities.durationText(range.lowNanos()) + ".."
                + Quantities.durationText(range.highNanos());
    }

    long amongNodesNanos() {
        return amongNodesNanos;
    }

    /** The longest round trip among these nodes; 0 for a single node. */
    private long amongNanos(List<NodeId> nodes) {
        return nodes.size() < 2 ? 0 : tripNanos(nodes, nodes);
    }

    /** The longest round trip that a timeout may wait for; 0 if messages never arrive. */
    private long tripNanos(List<NodeId> from, List<NodeId> to) {
        long nanos = topology.roundTripNanos(between(from, to), BACKGROUND_MESSAGES);
        return nanos == SimTime.NEVER ? 0 : nanos;
    }

    private static Predicate<Topology.Link> between(List<NodeId> from, List<NodeId> to) {
        Set<NodeId> senders = Set.copyOf(from);
        Set<NodeId> receivers = Set.copyOf(to);
        return link -> senders.contains(link.from()) && receivers.contains(link.to());
    }

    /** The default timeout of these clients. A request may be redirected once, and its node may then need several rounds with the others. */
    long ofClients(List<NodeId> group, List<NodeId> asked) {
        boolean answersAlone = cluster.protocol() instanceof GossipProtocol
                || cluster.protocol() instanceof MultiPrimaryProtocol;
        int rounds = cluster.transactions() ? 8 : answersAlone ? 0 : 4;
        return atLeast(
                CLIENT_NANOS, 2.0 * tripNanos(group, asked) + (double) rounds * amongNodesNanos);
    }

    /** The cluster with longer timeouts, except those that its section or its system's profile sets. */
    public Cluster fitted(Tree.Mapping written) {
        SortedMap<String, Version> versions = new TreeMap<>();
        cluster.versions().forEach((name, version) -> {
            Tree.Mapping versionKeys = written.section("versions").section(name);
            Settings settings = fitted(
                    cluster.as(version), key -> isSet(key, written) || isSet(key, versionKeys));
            versions.put(name, new Version(version.protocol(), settings, version.nodes()));
        });
        return new Cluster(
                cluster.protocol(),
                cluster.nodes(),
                cluster.regions(),
                cluster.shards(),
                fitted(cluster, key -> isSet(key, written)),
                cluster.clocks(),
                cluster.work(),
                versions);
    }

    private Settings fitted(Cluster version, Predicate<String> isSet) {
        Settings settings = version.settings();
        for (Setting setting : version.protocol().settings()) {
            String name = setting.name();
            if (isScalable(setting) && !isSet.test(name)) {
                double millis = neededNanos(version, name) / SimTime.MILLI;
                settings = settings.with(
                        name, fitted(setting, settings, Math.ceil(millis) * SimTime.MILLI));
            }
        }
        if (version.protocol() instanceof QuorumProtocol && !isSet.test(REPLICA_TIMEOUT)) {
            long answerNanos = SimTime.plus(
                    topology.roundTripNanos(between(cluster.nodes(), cluster.nodes()), Set.of()),
                    cluster.work().diskWrite().typicalNanos());
            settings = settings.with(
                    REPLICA_TIMEOUT,
                    atLeast(settings.duration(REPLICA_TIMEOUT), 2.0 * answerNanos));
        }
        return settings;
    }

    /** The least length of a timeout. A commit and the three phases of PBFT take several round trips; others cover one, with room for its spread. */
    private double neededNanos(Cluster version, String name) {
        return switch (name) {
            case "lock-timeout" -> 4.0 * amongNodesNanos;
            case "back-off" ->
                version.protocol() instanceof PaxosProtocol ? backOffNanos(version) : 0;
            default ->
                (version.protocol() instanceof PbftProtocol ? 2.5 : 1.5)
                        * amongVotersNanos(version);
        };
    }

    /** A back-off that is shorter than a round trip grows to two ballots, so that a rival can finish one. */
    private double backOffNanos(Cluster paxos) {
        long nanos = amongVotersNanos(paxos);
        boolean hasRivals = paxos.settings().choice("proposers").equals("all");
        return hasRivals && paxos.settings().duration("back-off") < nanos ? 4.0 * nanos : 0;
    }

    /** The longest round trip among the voters of any one shard; no election waits for a learner. */
    private long amongVotersNanos(Cluster version) {
        long learners = version.protocol() instanceof RaftProtocol
                ? version.settings().number("learners", 0)
                : 0;
        return version.shards().all().stream()
                .map(shard -> shard.nodes()
                        .subList(0, (int) Math.max(0, shard.nodes().size() - learners)))
                .mapToLong(this::amongNanos)
                .reduce(0, Math::max);
    }

    /** Both ends of a range grow by the same factor, since its width ends split votes. A timeout of 0 stays switched off. */
    private static Object fitted(Setting setting, Settings settings, double neededNanos) {
        if (setting.kind() == Setting.Kind.DURATION) {
            long nanos = settings.duration(setting.name());
            return nanos == 0 ? 0 : atLeast(nanos, neededNanos);
        }
        Settings.Range range = settings.range(setting.name());
        double factor = range.lowNanos() == 0 ? 0 : neededNanos / range.lowNanos();
        return new Settings.Range(
                atLeast(range.lowNanos(), factor * range.lowNanos()),
                atLeast(range.highNanos(), factor * range.highNanos()));
    }

    private static long atLeast(long usualNanos, double neededNanos) {
        return Math.max(usualNanos, Math.min(SimTime.LAST, Math.round(neededNanos)));
    }

    private static boolean isSet(String key, Tree.Mapping owner) {
        return owner.section("settings").value(key) != null;
    }
}
