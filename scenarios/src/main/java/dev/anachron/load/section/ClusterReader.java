package dev.anachron.load.section;

import dev.anachron.base.Counts;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.check.Checkers;
import dev.anachron.check.SubjectNames;
import dev.anachron.fault.Targets;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Tree;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Work;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Protocol.Objection;
import dev.anachron.spi.Settings;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads a scenario's {@code cluster:}: first the names of nodes and the shards, which
 * other sections need, then the protocol with its settings, clocks, disks and versions. It also
 * reports the protocol's objections to that cluster.
 */
public final class ClusterReader {
    public static final String ON_EXCEPTION = "on-exception";
    private static final List<String> AFTER_EXCEPTION = List.of("stop", "crash");
    private static final String VERSIONS = "versions";

    private static final List<Key> CLOCK = List.of(
            new Key("drift", "How much too fast the clocks run, for example 200ppm or -10%."),
            new Key("offset", "How far ahead the clocks are at the start, for example 50ms."),
            new Key(
                    "uncertainty",
                    "The greatest error that the wall clock claims to have, as in TrueTime. The"
                            + " actual error may be greater."));

    public static final List<Key> DECLARED = List.of(
            new Key(
                    "protocol",
                    Defined.PROTOCOL,
                    "The protocol of the nodes. Required, unless there is a system."),
            new Key(
                    SystemInPlace.KEY,
                    Syntax.oneOf(SystemProfile.NAMES),
                    "The profile of a real system, instead of a protocol."),
            new Key(
                    "nodes",
                    Syntax.words(),
                    "The number of nodes (3 means n1 to n3), or a list of their names. Required."),
            new Key(
                    "shards",
                    Syntax.any(),
                    "The number of groups of nodes (2 means s1 and s2), or the nodes of each"
                            + " group by its name. Default: one group."),
            new Key(
                    "routers",
                    Syntax.listOf(Syntax.single()),
                    "The names of nodes that find the shards for clients."),
            new Key("settings", Defined.SETTINGS, "The settings of the protocol or system."),
            new Key(
                    LogsReader.KEY,
                    Syntax.mapOf(Syntax.listOf(Syntax.single())),
                    "For Raft, the terms of the entries that each node has at the start, for example { n1: [5, 6], n2: [5] }. Default: empty logs."),
            new Key(
                    "clocks",
                    Syntax.mapOf(Syntax.keys(CLOCK)),
                    "Errors of clocks, by node, or of a client's wall clock; 'all' fills in what a node's entry leaves out."
                            + " Default: true clocks."),
            new Key(
                    "handler-time",
                    Defined.LATENCY,
                    "How long a node works on a message or a timer; may be 0ms. Default: 20us."),
            new Key(
                    "handler-times",
                    Syntax.mapOf(Defined.LATENCY),
                    "The same for single types of messages."),
            new Key(
                    "queue",
                    "How many requests of clients may wait for a node, which drops further ones."
                            + " Default: any number."),
            new Key(
                    ON_EXCEPTION,
                    Syntax.oneOf(AFTER_EXCEPTION),
                    "Whether an exception in a node stops the simulation, or crashes that node"
                            + " and breaks no-exceptions. With crash, assert statements of --with are"
                            + " checked, too. Default: stop."),
            new Key("disk", Syntax.keys(DiskReader.DECLARED), "The disks of the nodes."),
            new Key(
                    VERSIONS,
                    Syntax.mapOf(Syntax.keys(VersionsReader.DECLARED)),
                    "Other versions of the nodes' software, by name."));

    public static final List<String> KEYS = Key.names(DECLARED);

    private static final String OWN_PROTOCOL_HINT =
            "; a protocol of your own needs --with and its jar";

    /** The key of a clock that every node has. */
    private static final String EVERY_NODE = "all";

    public static final int NODES_AT_MOST = Limit.NODES.most();

    private static final long HANDLER_NANOS = 20_000;
    private static final Latency DISK_WRITE = Latency.constant(300_000);

    private final Fields fields;
    private final boolean checksSteps;
    private final Problems problems;
    private final List<String> routers;

    private ClusterReader(Fields fields, boolean checksSteps) {
        this.checksSteps = checksSteps;
        this.fields = fields;
        this.problems = fields.problems();
        this.routers = names(fields.find("routers"), "'routers'");
    }

    /** A reader for this section; null if there is none, which is reported. */
    public static @Nullable ClusterReader of(Fields top) {
        Tree tree = top.need("cluster", "{ protocol: raft, nodes: 3 }");
        Fields fields = tree == null ? null : Fields.of(tree, "'cluster'", KEYS, top.problems());
        boolean checksSteps = Tree.keysOf(top.find("expect")).stream()
                .map(SubjectNames::parse)
                .anyMatch(Checkers::isStepRule);
        return fields == null ? null : new ClusterReader(fields, checksSteps);
    }

    /** The names of the nodes, with routers last. Names that cannot be read are missing. */
    public List<String> nodes() {
        List<String> dataNodes = dataNodes();
        routers.stream()
                .filter(dataNodes::contains)
                .forEach(router -> fields.refuse(
                        "routers",
                        "the name " + router + " is taken by another node; expected routers beside"
                                + " those of 'nodes'"));
        routers.removeAll(dataNodes);
        return Stream.concat(dataNodes.stream(), routers.stream()).toList();
    }

    /** The nodes that keep objects, so all except routers. */
    private List<String> dataNodes() {
        Tree tree = fields.need("nodes", "[n1, n2, n3]");
        if (tree == null) {
            return List.of();
        }
        if (tree instanceof Tree.Scalar) {
            Integer count = Fields.scalar(tree, ClusterReader::count, problems);
            return IntStream.rangeClosed(1, count == null ? 0 : count)
                    .mapToObj(i -> "n" + i)
                    .toList();
        }
        List<String> names = names(tree, "'nodes'");
        if (tree instanceof Tree.Items items
                && (items.items().isEmpty() || items.items().size() > NODES_AT_MOST)) {
            problems.add(tree.place(), wrongSize(items.items().size()));
        }
        return names;
    }

    private List<String> names(@Nullable Tree tree, String what) {
        List<String> names = new ArrayList<>();
        for (Tree item : Fields.itemsOnly(tree, what, problems)) {
            String name = Fields.scalar(item, ClusterReader::partyName, problems);
            if (name != null && names.contains(name)) {
                problems.add(item.place(), "the node " + name + " is named twice");
            } else if (name != null) {
                names.add(name);
            }
        }
        return names;
    }

    /** The shards; a single one if the section has none or cannot be read. */
    public Shards shards(List<String> nodes) {
        Tree tree = fields.find("shards");
        List<String> dataNodes =
                nodes.stream().filter(node -> !routers.contains(node)).toList();
        int before = problems.count();
        Shards shards = tree == null || dataNodes.isEmpty()
                ? Shards.undivided(Parties.ids(dataNodes))
                : new ShardsReader(problems, dataNodes).read(tree);
        if (!routers.isEmpty() && !shards.divided() && problems.count() == before) {
            fields.refuse(
                    "routers",
                    "a router has nothing to find where there is one group of nodes; expected"
                            + " 'shards' beside it, for example shards: 2");
        }
        // Only the protocol 'transactions' chooses an object's shard by the prefix of its name.
        boolean placesByName = Tree.textOf(fields.find("protocol")).equals("transactions");
        return (placesByName ? shards.prefixed() : shards).behind(Parties.ids(routers));
    }

    /** Reads the name of a party, which must not be a word for targets. */
    static String partyName(String text) throws Malformed {
        if (Targets.ROLES.contains(text) && !text.equals(Targets.FOLLOWER)) {
            throw new Malformed("'" + text + "' is a word for targets of faults; expected a name"
                    + " of its own, for example n1");
        }
        return NameFormats.party(text);
    }

    private static int count(String text) throws Malformed {
        if (!text.matches("-?[\\d.,_ ]+")) {
            String list = NameFormats.asList(text);
            String example = list.isEmpty() ? "[n1, n2, n3]" : list;
            throw new Malformed(
                    text, "is not a number of nodes; expected for example 3 or " + example);
        }
        return (int) Quantities.whole(text, 1, NODES_AT_MOST, () -> wrongSize(text));
    }

    private static long queue(String text) throws Malformed {
        return Quantities.whole(
                text,
                1,
                Long.MAX_VALUE,
                () -> "a queue for " + text
                        + " requests; expected 1 or more, or no 'queue' for any number");
    }

    private static String wrongSize(Object size) {
        return "a cluster of " + size + " nodes; expected 1 to " + NODES_AT_MOST;
    }

    /** The cluster; null if its protocol cannot be read. */
    public @Nullable Cluster read(Parties parties, Moments moments, List<Protocol> protocols) {
        Map<NodeId, ClockError> clocks = clocks(parties, moments);
        Protocol protocol = protocol(protocols, parties.shards());
        MessageTypes types = protocol == null
                ? MessageTypes.unknown(problems)
                : MessageTypes.of(protocol, problems);
        Fields disk = fields.section("disk", Key.names(DiskReader.DECLARED));
        Work work = new Work(
                handlerTime(),
                handlerTimes(types),
                LatencyReader.read(disk.find("write"), DISK_WRITE, problems),
                disk.read("sync", DiskReader::sync, 0L),
                DiskReader.buffer(disk),
                fields.read("queue", ClusterReader::queue, 0L),
                fields.read(ON_EXCEPTION, Format.oneOf(AFTER_EXCEPTION), "stop").equals("crash"),
                checksSteps);
        Settings settings = protocol == null ? null : settings(protocol, parties);
        if (protocol == null || settings == null) {
            return null;
        }
        VersionsReader versions = new VersionsReader(
                fields.find("settings"),
                parties,
                tree -> protocol(tree, protocols, parties.shards()),
                problems);
        Cluster cluster = new Cluster(
                protocol,
                Parties.ids(parties.nodes()),
                parties.nodesByRegion(),
                parties.shards(),
                LogsReader.read(fields, protocol, parties).addedTo(settings),
                clocks,
                work,
                versions.read(fields.openSection(VERSIONS), protocol));
        if (parties.certain()) {
            for (Objection objection : objections(cluster)) {
                problems.add(
                        objection.setting().equals(Objection.NODES)
                                ? fields.placeOf(cluster.shards().divided() ? "shards" : "nodes")
                                : placeOfSetting(
                                        fields.mapping(), objection, fields.placeOf("settings")),
                        objection.expected());
            }
            VersionsReader.objections(cluster, fields.find(VERSIONS), problems);
        }
        return cluster;
    }

    private @Nullable Protocol protocol(List<Protocol> protocols, Shards shards) {
        if (fields.has(SystemInPlace.KEY)) {
            return null; // the system is unknown, which was reported
        }
        Tree tree = fields.need("protocol", "raft");
        return tree == null ? null : protocol(tree, protocols, shards);
    }

    private @Nullable Protocol protocol(Tree tree, List<Protocol> protocols, Shards shards) {
        List<String> names = protocols.stream().map(Protocol::name).toList();
        String name = Fields.scalar(tree, text -> text, problems);
        if (name == null) {
            return null;
        }
        if (names.contains(name)) {
            Protocol found = protocols.get(names.indexOf(name));
            return fields.has("shards") ? found.sharded(shards) : found;
        }
        if (name.equals(ProgramProtocol.NAME)) {
            problems.add(
                    tree.place(),
                    "this scenario needs your program; expected --with and its"
                            + " file, for example --with ./node.py");
        } else if (SystemProfile.NAMES.contains(name)) {
            problems.add(
                    tree.place(),
                    "'" + name + "' is a system, not a protocol; expected system: " + name);
        } else {
            problems.unknown(tree.place(), "protocol", name, names, OWN_PROTOCOL_HINT);
        }
        return null;
    }

    /**
     * The objections to the settings, the shards and the number of nodes, of a cluster or of one of
     * its versions.
     */
    static List<Objection> objections(Cluster cluster) {
        Protocol protocol = cluster.protocol();
        Shards shards = cluster.shards();
        if (shards.divided() && Consistency.service(cluster).keepsLocks()) {
            return List.of(new Objection(
                    Objection.NODES,
                    "the protocol '" + protocol.name()
                            + "' has one lock service and one storage; expected no shards"));
        }
        List<Objection> all = new ArrayList<>();
        for (Shard shard : shards.all()) {
            int nodes = shard.nodes().size();
            String size = (shards.divided() ? "a shard of " : "a cluster of ")
                    + Counts.of(nodes, "node") + " for protocol '" + protocol.name() + "'; ";
            for (Objection objection :
                    protocol.objections(cluster.deployment(shard), new Demand.Run())) {
                all.add(
                        objection.setting().equals(Objection.NODES)
                                ? new Objection(Objection.NODES, size + objection.expected())
                                : objection);
            }
        }
        return Collections.unmodifiableList(all);
    }

    /** The place of the setting that an objection is about, if a cluster or a version has it. */
    static SourcePosition placeOfSetting(
            Tree owner, Objection objection, SourcePosition otherwise) {
        Tree.Entry given =
                Tree.mappingOf(owner, otherwise).section("settings").find(objection.setting());
        return given == null ? otherwise : given.place();
    }

    private @Nullable Settings settings(Protocol protocol, Parties parties) {
        SettingsReader reader = SettingsReader.ofShards(protocol.settings(), parties);
        Fields given =
                Fields.ofOptional(fields.find("settings"), "'settings'", reader.names(), problems);
        return given == null ? null : reader.read(given);
    }

    private Map<NodeId, ClockError> clocks(Parties parties, Moments moments) {
        Map<NodeId, ClockError> clocks = new LinkedHashMap<>();
        Tree tree = fields.find("clocks");
        List<String> known = new ArrayList<>(List.of(EVERY_NODE));
        known.addAll(parties.certain() ? parties.all() : Tree.keysOf(tree));
        known.addAll(parties.groups().keySet());
        Fields byNode = fields.section("clocks", known);
        Tree.Entry every = byNode.mapping().find(EVERY_NODE);
        ClockError common =
                every == null ? ClockError.NONE : clock(every, ClockError.NONE, moments);
        if (!common.equals(ClockError.NONE)) {
            Parties.ids(parties.nodes()).forEach(node -> clocks.put(node, common));
        }
        for (Tree.Entry entry : byNode.mapping().entries()) {
            if (!entry.key().equals(EVERY_NODE)) {
                boolean isNode = parties.nodes().contains(entry.key());
                ClockError partyClock = clock(entry, isNode ? common : ClockError.NONE, moments);
                Parties.ids(parties.members(entry.key()))
                        .forEach(party -> clocks.put(party, partyClock));
            }
        }
        return Collections.unmodifiableMap(clocks);
    }

    private ClockError clock(Tree.Entry entry, ClockError common, Moments moments) {
        Fields clock = Fields.of(entry.value(), "a clock", Key.names(CLOCK), problems);
        if (clock == null) {
            return common;
        }
        long drift = clock.share("drift", Quantities::driftPpb, common.driftPpb());
        long offset = clock.read("offset", Quantities::signedDuration, common.offsetNanos());
        if (!moments.canBeShown(offset, drift)) {
            problems.add(
                    entry.place(),
                    "this clock shows more than " + Quantities.BEYOND + " before the run ends");
        }
        return new ClockError(
                offset,
                drift,
                clock.read("uncertainty", Quantities::duration, common.uncertaintyNanos()));
    }

    /** The time for handling a message, the only latency that may be 0. */
    private Latency handlerTime() {
        Tree tree = fields.find("handler-time");
        if (tree instanceof Tree.Scalar) {
            return Latency.constant(
                    fields.read("handler-time", Quantities::duration, HANDLER_NANOS));
        }
        return LatencyReader.read(tree, Latency.constant(HANDLER_NANOS), problems);
    }

    private SortedMap<String, Latency> handlerTimes(MessageTypes types) {
        List<Tree.Entry> byType = fields.openSection("handler-times").mapping().entries();
        return types.latencies(byType, Latency.constant(HANDLER_NANOS));
    }
}
