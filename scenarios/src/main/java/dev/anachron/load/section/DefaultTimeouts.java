package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.section.AwaitedNodes.Peers;
import dev.anachron.load.section.AwaitedNodes.Use;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.protocol.paxos.PaxosProtocol;
import dev.anachron.protocol.pbft.PbftProtocol;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.protocol.zab.ZabProtocol;
import dev.anachron.scenario.Distances;
import dev.anachron.scenario.GrownTimeouts;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Version;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lengthens the default timeouts of nodes and clients to fit the {@link AwaitedNodes}. The defaults
 * suit one data centre, and would make a distant node count as failed. Timeouts that the scenario
 * sets stay as they are.
 */
public final class DefaultTimeouts {
    /** The timeout of a client that is near its nodes. */
    public static final long CLIENT_NANOS = SimTime.SECOND;

    static final String REPLICA_TIMEOUT = "replica-timeout";

    private static final double ELECTION_ROUNDS = 3;

    /** The timeouts of protocols within which a round trip among the nodes must fit. */
    private static final List<String> NODE_TIMEOUTS = List.of(
            "back-off",
            "election-timeout",
            "failover-after",
            "fetch-timeout",
            "lock-timeout",
            "peer-timeout",
            REPLICA_TIMEOUT,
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

    private final Setup setup;
    private final Cluster cluster;
    private final Distances distances;
    private final Set<Class<? extends Command>> commands;
    private final Peers peers;

    public DefaultTimeouts(Setup setup) {
        this(setup, Peers.NEAREST);
    }

    private DefaultTimeouts(Setup setup, Peers peers) {
        this.peers = peers;
        this.setup = setup;
        this.cluster = setup.cluster();
        this.distances = new Distances(setup, type -> !BACKGROUND_MESSAGES.contains(type));
        this.commands = setup.commands();
    }

    /**
     * The timeouts that differ from their defaults, because they were lengthened or the scenario
     * sets them.
     */
    public static List<Setting> changed(Cluster cluster) {
        return cluster.protocol().settings().stream()
                .filter(setting -> isScalable(setting)
                        && !usual(setting).agree(cluster.settings(), setting.name()))
                .toList();
    }

    private static Settings usual(Setting setting) {
        return new SettingsReader(List.of(setting), 1).read(Fields.none(new Problems()));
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

    /** The longest round trip between two nodes. */
    long amongNodesNanos() {
        return distances.farthestNanos(cluster.nodes(), cluster.nodes());
    }

    /** Whether the default of this setting is too short for the set-up. */
    boolean grows(Setting setting) {
        if (!isScalable(setting)) {
            return false;
        }
        Settings usual = usual(setting);
        return !fitted(setting, usual, cluster).agree(usual, setting.name());
    }

    /**
     * The default timeouts that are longer than {@link #CLIENT_NANOS}, by the name of the client or
     * its group.
     *
     * @param fitted the cluster with its longer timeouts
     */
    public Map<String, Long> ofClients(Cluster fitted, Map<NodeId, String> groups) {
        long electionNanos = firstElectionNanos(fitted);
        Map<String, List<ClientPlan>> plans = new TreeMap<>();
        for (ClientPlan plan : setup.clients()) {
            plans.computeIfAbsent(groupOf(plan, groups), _ -> new ArrayList<>()).add(plan);
        }
        Map<List<Use>, Long> stepNanos = new LinkedHashMap<>();
        Map<String, Long> longer = new TreeMap<>();
        plans.forEach((name, group) -> {
            long step = stepNanos.computeIfAbsent(uses(group), this::stepNanos);
            long nanos = ofGroup(group, step, electionNanos);
            if (nanos > CLIENT_NANOS) {
                longer.put(name, nanos);
            }
        });
        return longer;
    }

    /**
     * The time for a first election with two split votes, for which the first requests must wait.
     * It is 0 unless the election timeout has grown, since the usual timeout of a client covers the
     * usual election.
     */
    private long firstElectionNanos(Cluster fitted) {
        Settings settings = fitted.settings();
        long longestNanos = 0;
        for (Setting setting : differing(fitted, cluster.settings())) {
            if (startsElections(fitted, setting.name())) {
                longestNanos = setting.kind() == Setting.Kind.DURATION
                        ? settings.duration(setting.name())
                        : settings.range(setting.name()).highNanos();
            }
        }
        return atLeast(0, ELECTION_ROUNDS * longestNanos);
    }

    private static boolean startsElections(Cluster cluster, String timeout) {
        return switch (cluster.protocol()) {
            case RaftProtocol _ -> timeout.equals("election-timeout");
            case ZabProtocol _ -> timeout.equals("sync-limit");
            case PaxosProtocol _ ->
                timeout.equals("timeout")
                        && !cluster.settings().choice("proposers").equals("all");
            default -> false;
        };
    }

    private static String groupOf(ClientPlan plan, Map<NodeId, String> groups) {
        NodeId id = plan.settings().id();
        return groups.getOrDefault(id, id.name());
    }

    /**
     * A request may be redirected once, and its node may then need several steps with the others. A
     * third round trip leaves room for the spread.
     */
    private long ofGroup(List<ClientPlan> group, long stepNanos, long electionNanos) {
        Map<List<NodeId>, List<NodeId>> bySeenNodes = new LinkedHashMap<>();
        group.forEach(plan -> bySeenNodes
                .computeIfAbsent(plan.settings().sees(), _ -> new ArrayList<>())
                .add(plan.settings().id()));
        double tripNanos = bySeenNodes.entrySet().stream()
                .mapToLong(seen -> distances.farthestNanos(seen.getValue(), seen.getKey()))
                .reduce(0, Math::max);
        double steps = cluster.transactions() ? 8 : 4;
        double nanos = electionNanos + 2 * tripNanos + Math.max(tripNanos, steps * stepNanos);
        return atLeast(CLIENT_NANOS, inWholeMillis(nanos));
    }

    /** The longest step of a request in any version of the nodes. */
    private long stepNanos(List<Use> uses) {
        return Stream.concat(
                        Stream.of(cluster), cluster.versions().values().stream().map(cluster::as))
                .mapToLong(version -> awaited(version).requestNanos(uses))
                .reduce(0, Math::max);
    }

    private List<Use> uses(List<ClientPlan> clients) {
        Set<NodeId> ids =
                clients.stream().map(plan -> plan.settings().id()).collect(Collectors.toSet());
        Stream<Use> usual = clients.stream()
                .filter(setup::works)
                .map(plan -> plan.settings().levels())
                .flatMap(levels ->
                        Stream.of(new Use(levels.reads(), true), new Use(levels.writes(), false)));
        Stream<Use> scripted = setup.script().stream()
                .filter(step -> ids.contains(step.client()))
                .flatMap(step -> Stream.ofNullable(step.level())
                        .map(level -> new Use(level, step.command().readsOnly())));
        return Stream.concat(usual, scripted).distinct().toList();
    }

    private AwaitedNodes awaited(Cluster version) {
        return new AwaitedNodes(version, distances, commands, peers);
    }

    /**
     * The cluster with longer timeouts, except those that its section or its system's profile sets.
     */
    public Cluster fitted(Tree.Mapping written) {
        return withSettings(
                cluster, whole -> fitted(whole, key -> isSet(key, written)), (name, version) -> {
                    Tree.Mapping own = written.section("versions").section(name);
                    return fitted(version, key -> isSet(key, written) || isSet(key, own));
                });
    }

    /** Names the timeouts in which this cluster and these clients differ from the set-up. */
    public GrownTimeouts grown(Cluster fitted, List<ClientPlan> plans, Map<NodeId, String> groups) {
        SortedMap<String, List<String>> versions = new TreeMap<>();
        fitted.versions().forEach((name, version) -> {
            Version before = Objects.requireNonNull(cluster.versions().get(name));
            versions.put(name, names(fitted.as(version), before.settings()));
        });
        SortedMap<NodeId, String> clients = new TreeMap<>();
        for (int i = 0; i < plans.size(); i++) {
            ClientSettings after = plans.get(i).settings();
            if (after.timeoutNanos() != setup.clients().get(i).settings().timeoutNanos()) {
                clients.put(after.id(), groupOf(plans.get(i), groups));
            }
        }
        return new GrownTimeouts(names(fitted, cluster.settings()), versions, clients);
    }

    private static List<String> names(Cluster version, Settings before) {
        return differing(version, before).stream().map(Setting::name).toList();
    }

    private static List<Setting> differing(Cluster version, Settings before) {
        return version.protocol().settings().stream()
                .filter(DefaultTimeouts::isScalable)
                .filter(setting -> !before.agree(version.settings(), setting.name()))
                .toList();
    }

    /**
     * The set-up after it has lost a lasting delay, with the timeouts that a file without that
     * delay gets.
     */
    public static Setup refitted(Setup setup) {
        GrownTimeouts grown = setup.grown();
        Cluster usual = withSettings(
                setup.cluster(),
                whole -> reset(whole, grown.settings()),
                (name, version) -> reset(version, grown.inVersion(name)));
        DefaultTimeouts timeouts = new DefaultTimeouts(setup.with(usual, setup.clients(), grown));
        Cluster fitted = withSettings(
                usual,
                whole -> timeouts.fitted(whole, key -> !grown.settings().contains(key)),
                (name, version) ->
                        timeouts.fitted(version, key -> !grown.inVersion(name).contains(key)));
        Map<String, Long> longer = timeouts.ofClients(fitted, grown.clients());
        List<ClientPlan> plans = new ArrayList<>();
        for (ClientPlan plan : setup.clients()) {
            String group = grown.clients().get(plan.settings().id());
            ClientSettings settings = group == null
                    ? plan.settings()
                    : plan.settings().timingOutAfter(longer.getOrDefault(group, CLIENT_NANOS));
            plans.add(new ClientPlan(
                    settings, plan.workload(), plan.workloadSettings(), plan.region()));
        }
        return setup.with(fitted, plans, grown);
    }

    /**
     * The default timeouts that must be longer if any nodes may fail, so that the others need their
     * farthest peers. Each value is YAML, and its key is its path in the scenario.
     *
     * @param resolved the scenario of the set-up, with a system's profile in place of its name
     */
    public static Map<String, String> forAnyFailures(Setup setup, Tree.Mapping resolved) {
        DefaultTimeouts timeouts = new DefaultTimeouts(setup, Peers.ANY);
        Cluster fitted = timeouts.fitted(resolved.section("cluster"));
        Map<String, String> longer = new TreeMap<>();
        longer.putAll(texts("cluster", fitted, setup.cluster().settings()));
        fitted.versions().forEach((name, version) -> {
            Version before = Objects.requireNonNull(setup.cluster().versions().get(name));
            longer.putAll(texts("cluster.versions." + name, fitted.as(version), before.settings()));
        });
        Map<String, Long> ofClients = timeouts.ofClients(fitted, Map.of());
        for (Tree.Mapping client : resolved.maps("clients")) {
            ClientPlan plan = UnusedSettings.plan(client, setup);
            if (plan != null && !plan.hasSession() && client.value("timeout") == null) {
                long nanos = ofClients.getOrDefault(plan.settings().id().name(), CLIENT_NANOS);
                if (nanos > plan.settings().timeoutNanos()) {
                    longer.put(
                            "clients." + client.text("name") + ".timeout",
                            Quantities.durationText(nanos));
                }
            }
        }
        return longer;
    }

    private static Map<String, String> texts(String owner, Cluster version, Settings before) {
        Map<String, String> texts = new TreeMap<>();
        for (Setting setting : differing(version, before)) {
            texts.put(owner + ".settings." + setting.name(), text(setting, version.settings()));
        }
        return texts;
    }

    private static Settings reset(Cluster version, List<String> names) {
        Settings settings = version.settings();
        for (Setting setting : version.protocol().settings()) {
            if (names.contains(setting.name())) {
                settings = settings.with(setting.name(), lengthened(setting, usual(setting), 0));
            }
        }
        return settings;
    }

    private static Cluster withSettings(
            Cluster cluster,
            Function<Cluster, Settings> ofWhole,
            BiFunction<String, Cluster, Settings> ofVersion) {
        SortedMap<String, Version> versions = new TreeMap<>();
        cluster.versions().forEach((name, version) -> {
            Settings settings = ofVersion.apply(name, cluster.as(version));
            versions.put(name, new Version(version.protocol(), settings, version.nodes()));
        });
        return new Cluster(
                cluster.protocol(),
                cluster.nodes(),
                cluster.regions(),
                cluster.shards(),
                ofWhole.apply(cluster),
                cluster.clocks(),
                cluster.work(),
                versions);
    }

    private Settings fitted(Cluster version, Predicate<String> isSet) {
        Settings settings = version.settings();
        for (Setting setting : version.protocol().settings()) {
            if (isScalable(setting) && !isSet.test(setting.name())) {
                settings = fitted(setting, settings, version);
            }
        }
        return settings;
    }

    private Settings fitted(Setting setting, Settings settings, Cluster version) {
        double nanos = inWholeMillis(neededNanos(version, setting.name()));
        return settings.with(setting.name(), lengthened(setting, settings, nanos));
    }

    /** The legend shows these values, so they are rounded up. */
    private static double inWholeMillis(double nanos) {
        return Math.ceil(nanos / SimTime.MILLI) * SimTime.MILLI;
    }

    /**
     * The least length of a timeout. A commit and the three phases of PBFT take several round
     * trips; others cover one, with room for its spread.
     */
    private double neededNanos(Cluster version, String name) {
        AwaitedNodes awaited = awaited(version);
        return switch (name) {
            case "election-timeout", "failover-after", "sync-limit" ->
                1.5 * awaited.electionNanos();
            case "timeout" ->
                switch (version.protocol()) {
                    case PbftProtocol _ -> 2.5 * awaited.electionNanos();
                    case PaxosProtocol _ -> 1.5 * awaited.electionNanos();
                    default -> 1.5 * requestNanos(awaited);
                };
            case "back-off" ->
                version.protocol() instanceof PaxosProtocol ? backOffNanos(version) : 0;
            case "lock-timeout" -> 4.0 * requestNanos(awaited);
            case REPLICA_TIMEOUT ->
                2.0
                        * SimTime.plus(
                                requestNanos(awaited),
                                cluster.work().diskWrite().typicalNanos());
            default -> 1.5 * requestNanos(awaited);
        };
    }

    /**
     * Even if no request waits for it, a majority must be in time, or else a healthy cluster would
     * keep hints.
     */
    private long requestNanos(AwaitedNodes awaited) {
        return awaited.requestNanos(
                Stream.concat(uses(setup.clients()).stream(), Stream.of(Use.MAJORITY))
                        .toList());
    }

    /**
     * A back-off that is shorter than a round trip grows to two ballots, so that a rival can finish
     * one.
     */
    private double backOffNanos(Cluster paxos) {
        long nanos = awaited(paxos).electionNanos();
        boolean hasRivals = paxos.settings().choice("proposers").equals("all");
        return hasRivals && paxos.settings().duration("back-off") < nanos ? 4.0 * nanos : 0;
    }

    /**
     * Both ends of a range grow by the same factor, since its width ends split votes. A timeout of
     * 0 stays switched off.
     */
    private static Object lengthened(Setting setting, Settings settings, double neededNanos) {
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
