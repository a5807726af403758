package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Version;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Protocol.Objection;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code cluster.versions}: other versions of the nodes' software. What a version leaves out
 * is as in the cluster.
 */
public final class VersionsReader {
    static final List<Key> DECLARED = List.of(
            new Key(
                    "protocol",
                    Defined.PROTOCOL,
                    "The protocol of this version. Default: the cluster's."),
            new Key("settings", Defined.SETTINGS, "The settings that differ from the cluster's."),
            new Key("nodes", Syntax.words(), "The nodes that start with this version."));

    private static final List<String> KEYS = Key.names(DECLARED);

    private final @Nullable Tree clusterSettings;
    private final Parties parties;
    private final Function<Tree, @Nullable Protocol> protocols;
    private final Problems problems;
    /** The nodes that have a version already. */
    private final List<String> assignedNodes = new ArrayList<>();

    /**
     * Prepares to read the versions of a cluster.
     *
     * @param clusterSettings the settings of the cluster
     * @param protocols finds a protocol by its name, and reports an unknown one
     */
    VersionsReader(
            @Nullable Tree clusterSettings,
            Parties parties,
            Function<Tree, @Nullable Protocol> protocols,
            Problems problems) {
        this.clusterSettings = clusterSettings;
        this.parties = parties;
        this.protocols = protocols;
        this.problems = problems;
    }

    /** The versions by name; those with problems are left out. */
    SortedMap<String, Version> read(Fields byName, Protocol usual) {
        SortedMap<String, Version> versions = new TreeMap<>();

        for (Tree.Entry entry : byName.mapping().entries()) {
            Version version = version(entry.value(), usual);
            if (version != null) {
                versions.put(entry.key(), version);
            }
        }
        return versions;
    }

    /** Reports versions that cannot run in this cluster, unless its own settings cannot either. */
    static void objections(Cluster cluster, @Nullable Tree tree, Problems problems) {
        for (Tree.Entry entry : Tree.entriesOf(tree)) {
            Version version = cluster.versions().get(entry.key());
            if (version == null) {
                continue;
            }
            List<Objection> found = new ArrayList<>(ClusterReader.objections(cluster.as(version)));
            found.removeAll(ClusterReader.objections(cluster));
            if (version.protocol().name().equals(cluster.protocol().name())) {
                found.addAll(cluster.protocol()
                        .incompatibilities(cluster.settings(), version.settings()));
            }
            for (Objection objection : found) {
                SourcePosition place =
                        ClusterReader.placeOfSetting(entry.value(), objection, entry.place());
                report(entry.key(), place, objection.expected(), problems);
            }
        }
    }

    /** Reports a problem that only a version has. */
    public static void report(
            String version, SourcePosition place, String text, Problems problems) {
        problems.add(place, "in the version '" + version + "', " + text);
    }

    private @Nullable Version version(Tree tree, Protocol usual) {
        Fields version = Fields.of(tree, "a version", KEYS, problems);
        Tree name = version == null ? null : version.find("protocol");
        Protocol protocol = name == null ? usual : protocols.apply(name);
        if (version == null || protocol == null) {
            return null;
        }
        SettingsReader reader = SettingsReader.ofShards(protocol.settings(), parties);
        Fields given =
                Fields.ofOptional(version.find("settings"), "'settings'", reader.names(), problems);
        if (given == null) {
            return null;
        }
        Fields whole = Fields.checked(completed(given.mapping(), reader), reader.names(), problems);
        return new Version(protocol, reader.read(whole), nodes(version.find("nodes")));
    }

    /** A version's settings with those of the cluster that it leaves out and its protocol has. */
    private Tree.Mapping completed(Tree.Mapping given, SettingsReader reader) {
        List<Tree.Entry> inherited = Tree.entriesOf(clusterSettings).stream()
                .filter(setting -> reader.names().contains(setting.key()))
                .toList();
        return given.withDefaults(new Tree.Mapping(given.place(), inherited));
    }

    /** The nodes that have this version from the start. */
    private List<NodeId> nodes(@Nullable Tree tree) {
        List<NodeId> nodes = new ArrayList<>();
        for (Fields.Word node : Fields.words(tree, problems)) {
            if (parties.certain() && !parties.nodes().contains(node.text())) {
                problems.unknown(node.place(), "node", node.text(), parties.nodes());
            } else if (assignedNodes.contains(node.text())) {
                problems.add(node.place(), "the node " + node.text() + " has two versions");
            } else {
                assignedNodes.add(node.text());
                nodes.add(new NodeId(node.text()));
            }
        }
        return nodes;
    }
}
