package dev.anachron.load.stored;

import static dev.anachron.load.stored.StoredScenario.changed;
import static dev.anachron.load.stored.StoredScenario.text;
import static dev.anachron.load.stored.StoredScenario.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Setup;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Migrates a stored scenario to format 4 by writing out the defaults that have changed, so that its
 * runs stay the same. Before, a single consistency level applied only to reads, and a Redis of four
 * nodes had no replica. Timeouts are not written out, since the old ones were wrong for distant
 * nodes.
 */
final class StoredDefaults {
    private static final String SETTINGS = "cluster.settings.";
    private static final String LEVEL = ".consistency";

    private final Problems ignored = new Problems();
    private final Mapping stored;
    private final ScenarioReader head;
    private final Trees trees;

    StoredDefaults(Mapping stored) {
        this.stored = stored;
        this.head = new ScenarioReader(stored, ignored);
        this.trees = new Trees(stored.place());
    }

    /**
     * The scenario with the old defaults written out. A variant names only those in which it
     * differs from the scenario.
     */
    Mapping written() {
        // Variants and sweeps share their clients, so one quorum store decides for all.
        boolean hasQuorums = head.plans().stream()
                .flatMap(plan -> swept(variant(stored, plan)))
                .anyMatch(tree -> Tree.textOf(valueAt(tree, "cluster.protocol")).equals("quorum"));
        Mapping root = hasQuorums && !hasSystem(stored) ? withVariedLevels() : stored;
        Set<String> paths = new LinkedHashSet<>();
        for (Plan plan : head.plans()) {
            Mapping old = variant(stored, plan);
            Map<String, Tree> values =
                    hasQuorums && !hasSystem(old) ? readLevels(old) : new LinkedHashMap<>();
            // A sweep over protocols cannot name a setting that only some of them have.
            boolean oneProtocol = swept(old).allMatch(tree -> storeOf(tree).equals(storeOf(old)));
            swept(old).forEach(tree -> addDefaults(tree, oneProtocol, values));
            paths.addAll(values.keySet());
            if (!storeOf(old).equals(storeOf(stored))
                    && !text(valueAt(old, "cluster.settings"))
                            .equals(text(valueAt(variant(root, plan), "cluster.settings")))) {
                // Another protocol may not know the settings that the scenario has just got.
                Mapping settings = old.section("cluster").section("settings");
                root = changed(root, plan, trees.entry("cluster.settings", settings));
            }
            Entry changes = plan.isBase() ? null : root.section("variants").find(plan.name());
            Mapping inherited = variant(root, new Plan(plan.name(), changes));
            for (String path : paths) {
                Tree value = values.getOrDefault(path, valueAt(old, path));
                if (!text(value).equals(text(valueAt(inherited, path)))) {
                    Tree written = value == null ? new Scalar(stored.place(), null) : value;
                    root = changed(root, plan, trees.entry(path, written));
                }
            }
        }
        return root;
    }

    /** A variant as it is written, and with each value of its sweep. */
    private Stream<Mapping> swept(Mapping variant) {
        return Stream.concat(
                Stream.of(variant),
                SweepSection.read(stored, ignored).vary().stream()
                        .flatMap(varied -> varied.values().stream()
                                .map(value -> SetOption.parse(
                                        varied.path() + "=" + value.text(), ignored)))
                        .filter(Objects::nonNull)
                        .map(change -> Changes.apply(variant, change, ignored)));
    }

    private Map<String, Tree> readLevels(Mapping variant) {
        Map<String, Tree> levels = new LinkedHashMap<>();
        for (Tree client : Tree.itemsOf(variant.value("clients"))) {
            if (valueAt(client, "consistency") instanceof Scalar level) {
                levels.put(clientPath(client) + LEVEL, asReadLevel(level));
            }
        }
        return levels;
    }

    private Mapping withVariedLevels() {
        Mapping sweep = stored.section("sweep");
        Mapping vary = sweep.section("vary");
        for (Entry varied : vary.entries()) {
            if (varied.key().startsWith("clients.") && varied.key().endsWith(LEVEL)) {
                List<Tree> levels = Tree.itemsOf(varied.value()).stream()
                        .map(StoredDefaults::asReadLevel)
                        .toList();
                vary = vary.with(varied.key(), trees.of(levels));
            }
        }
        return vary.equals(sweep.section("vary"))
                ? stored
                : stored.with("sweep", sweep.with("vary", vary));
    }

    private static Tree asReadLevel(Tree level) {
        return level instanceof Scalar && !level.isNothing()
                ? new Trees(level.place()).map("reads", level)
                : level;
    }

    /** Adds the old value of each default that would grow or be refused. */
    private void addDefaults(Mapping variant, boolean withSettings, Map<String, Tree> values) {
        Setup setup = StoredVariant.setup(variant, head.seed());
        if (setup == null) {
            return;
        }
        if (withSettings
                && Tree.textOf(valueAt(variant, "cluster.system")).equals("redis")
                && valueAt(variant, SETTINGS + "watchers") == null
                && setup.cluster().shards().all().stream()
                        .anyMatch(shard -> shard.nodes().size() == 4)) {
            values.put(SETTINGS + "watchers", trees.of(3));
        }
    }

    private static String storeOf(Mapping variant) {
        return text(valueAt(variant, "cluster.protocol"))
                + text(valueAt(variant, "cluster.system"));
    }

    private static boolean hasSystem(Mapping variant) {
        return valueAt(variant, "cluster.system") != null;
    }

    private static String clientPath(Tree client) {
        return "clients." + Tree.textOf(valueAt(client, "name"));
    }

    private static @Nullable Tree valueAt(Tree tree, String path) {
        return Changes.valueAt(tree, Changes.split(path));
    }
}
