package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.section.LatencyReader;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a notice for a variant that replaces a map, and so loses settings that the scenario has.
 */
public final class DroppedSettings {
    /**
     * The sections that describe the set-up; another fault, step or expectation is meant as a
     * whole.
     */
    private static final List<String> SECTIONS =
            List.of("cluster", "network", "clients", "measure", "final-reads");

    /**
     * Keys whose map selects a kind, such as {@code workload: { register: … }}. Selecting another
     * kind drops no setting.
     */
    private static final List<String> CHOICES = List.of("workload", "routing");

    private DroppedSettings() {}

    /**
     * The change without the nulls by which an author confirms that a setting is dropped, so that
     * they do not alter the set-up's fingerprint.
     */
    public static Entry withoutNulls(Mapping root, Entry change) {
        List<String> path = Changes.split(change.key());
        return SECTIONS.contains(path.getFirst())
                ? change.withValue(withoutNulls(root, path, change.value()))
                : change;
    }

    private static Tree withoutNulls(Mapping root, List<String> path, Tree value) {
        if (!(value instanceof Mapping map)) {
            return value;
        }
        List<Entry> kept = new ArrayList<>();
        for (Entry entry : map.entries()) {
            List<String> below =
                    Stream.concat(path.stream(), Stream.of(entry.key())).toList();
            if (!entry.value().isNothing()
                    || isChoice(path, Changes.valueAt(root, path))
                    || Changes.valueAt(root, below) == null) {
                kept.add(entry.withValue(withoutNulls(root, below, entry.value())));
            }
        }
        return new Mapping(map.place(), kept);
    }

    /** Compares a variant with the scenario as written. */
    public static void notice(Mapping root, Plan plan, Problems problems) {
        // All changes count, since a later one may restore a setting.
        Mapping variant = root;
        for (Entry change : AllClients.steps(plan.changes())) {
            variant = Changes.apply(variant, change, new Problems());
        }
        for (Entry change : plan.changes()) {
            List<String> path = Changes.split(change.key());
            // An empty map can only be meant to drop everything.
            if (Tree.entriesOf(change.value()).isEmpty() || !SECTIONS.contains(path.getFirst())) {
                continue;
            }
            Set<String> lost = new LinkedHashSet<>();
            for (String expanded : AllClients.expanded(root, change.key())) {
                collectLost(root, variant, Changes.split(expanded), "", lost);
            }
            if (!lost.isEmpty()) {
                problems.notice(
                        change.place(),
                        "the variant " + Text.quoted(plan.name()) + " replaces all of "
                                + change.key() + ", and so drops " + String.join(", ", lost)
                                + "; to change one value, write its whole path"
                                + example(root, change.key(), change.value())
                                + "; to drop one, give it the value null");
            }
        }
    }

    /** Names the first value in a map that differs from the scenario. */
    private static String example(Mapping root, String path, Tree value) {
        List<String> keys = Changes.split(path);
        Tree old = Changes.valueAt(root, keys);
        if (!(value instanceof Mapping map)
                || (isChoice(keys, map) && !Tree.keysOf(map).equals(Tree.keysOf(old)))) {
            return old != null && TreeWriter.flow(old).equals(TreeWriter.flow(value))
                    ? ""
                    : ", such as " + path;
        }
        return map.entries().stream()
                .map(entry -> example(root, path + "." + entry.key(), entry.value()))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static void collectLost(
            Mapping root, Mapping variant, List<String> path, String prefix, Set<String> lost) {
        if (!(Changes.valueAt(variant, path) instanceof Mapping current)) {
            return;
        }
        for (Entry old : Tree.entriesOf(Changes.valueAt(root, path))) {
            List<String> below =
                    Stream.concat(path.stream(), Stream.of(old.key())).toList();
            if (current.find(old.key()) != null) {
                collectLost(root, variant, below, prefix + old.key() + ".", lost);
            } else if (!old.value().isNothing()
                    && !isChoice(path, Changes.valueAt(root, path))
                    && !isForOldProtocol(root, variant, below)) {
                lost.add(Text.quoted(prefix + old.key() + ": " + TreeWriter.flow(old.value())));
            }
        }
    }

    /**
     * Whether the map at this path selects a kind. A latency may be under any key, so it is
     * recognized by its form.
     */
    private static boolean isChoice(List<String> path, @Nullable Tree value) {
        List<String> keys = Tree.keysOf(value);
        return CHOICES.contains(path.getLast())
                || (keys.size() == 1 && LatencyReader.FORMS.contains(keys.getFirst()));
    }

    /** The settings of one protocol mean nothing to another. */
    private static boolean isForOldProtocol(Mapping root, Mapping variant, List<String> path) {
        return String.join(".", path).matches("cluster[.](protocol|system|settings([.].*)?)")
                && !protocol(root).equals(protocol(variant));
    }

    private static List<String> protocol(Mapping scenario) {
        return Stream.of("protocol", "system")
                .map(key -> Tree.textOf(Changes.valueAt(scenario, List.of("cluster", key))))
                .toList();
    }
}
