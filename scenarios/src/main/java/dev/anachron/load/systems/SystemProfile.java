package dev.anachron.load.systems;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.text.Resources;
import dev.anachron.text.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The profile of a real system in terms of the protocols here:
 * {@code cluster: { system: cassandra }}. Each profile is a file in which every line names its
 * source.
 *
 * @param name the name for scenarios
 * @param tree the file
 */
public record SystemProfile(String name, Mapping tree) {
    /** The names for scenarios. */
    public static final List<String> NAMES = List.of(
            "cassandra",
            "cockroachdb",
            "consul",
            "cosmos-db",
            "couchdb",
            "dynamodb",
            "etcd",
            "hbase",
            "lab-store",
            "mongodb",
            "mysql",
            "postgresql",
            "redis",
            "riak",
            "spanner",
            "zookeeper");

    /**
     * The keys of a line in a profile: {@code is} holds its value, and {@code source} the document
     * that supports it.
     */
    static final String IS = "is";

    public static final String SOURCE = "source";

    /**
     * The profile with this name, which must exist.
     *
     * @param place the place of the name, which messages about the profile use
     */
    public static SystemProfile named(String name, SourcePosition place) {
        Problems problems = new Problems();
        Tree tree = TreeParser.parseOption(
                Resources.text(SystemProfile.class, name + ".yaml"), place, problems);
        if (tree instanceof Mapping mapping && problems.isEmpty()) {
            return new SystemProfile(name, mapping);
        }
        throw new IllegalStateException("the profile of " + name + ": " + problems.all());
    }

    /** The section with this name; an empty map if there is none. */
    public Mapping part(String key) {
        return tree.section(key);
    }

    /** The value of a line in a section; null if there is none. */
    public static @Nullable Tree is(Mapping part, String key) {
        return part.value(key) instanceof Mapping line ? line.value(IS) : null;
    }

    /**
     * The rules for refusing scenarios that the model would answer wrongly; {@link Refusals}
     * applies them.
     */
    public List<Mapping> refused() {
        return tree.maps("refused");
    }

    /** The features that the model leaves out, in sentences. */
    public List<String> leftOut() {
        return Tree.itemsOf(tree.value("left-out")).stream()
                .map(line -> Tree.textOf(line instanceof Mapping more ? more.value(IS) : line))
                .toList();
    }

    /** Whether the system has a level that the model leaves out. */
    boolean leavesOut(String level) {
        return tree.maps("left-out").stream()
                .flatMap(line -> Tree.itemsOf(line.value("levels")).stream())
                .anyMatch(name -> Tree.textOf(name).equalsIgnoreCase(level));
    }

    /** The name of the protocol. */
    public String protocol() {
        return Tree.textOf(is(tree, "protocol"));
    }

    /** The default level for reads or for writes. */
    @Nullable
    String usual(String kind) {
        return is(tree, "default") instanceof Mapping both && both.value(kind) != null
                ? both.text(kind)
                : null;
    }

    /** The names of all levels for reads or for writes. */
    public List<String> levels(String kind) {
        return part("levels").entries().stream()
                .map(Entry::key)
                .filter(level -> level(level, kind) != null)
                .toList();
    }

    /** The meaning of a level for reads or writes; null if the system does not have it. */
    public @Nullable Tree level(String level, String kind) {
        return part("levels").value(level) instanceof Mapping line ? line.value(kind) : null;
    }
}
