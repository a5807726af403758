package dev.anachron.load.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;

import java.util.List;

/**
 * Makes the YAML with which an exercise begins: one variant of a scenario, without the author's
 * expectations and explanations.
 */
public final class StartingPoint {
    private static final List<String> AUTHOR_KEYS = List.of("base", "expect", "published", "tags");

    private StartingPoint() {}

    /**
     * The text of that scenario.
     *
     * @param variant the variant's name; empty for the scenario as written
     * @throws InvalidScenarioException when the scenario cannot be loaded, or has no such variant
     */
    public static String of(Source source, String variant) throws InvalidScenarioException {
        List<String> chosen = variant.isEmpty() ? List.of() : List.of(variant);
        Loaded loaded = ScenarioLoader.load(source, new Overrides(List.of(), null, chosen));
        String name = loaded.scenario().variants().getFirst().name();
        Tree.Mapping plain = new Source(source.name(), loaded.variantYaml(name))
                .keys("a scenario", new Problems());
        return TreeWriter.write(plain.without(AUTHOR_KEYS));
    }

    /**
     * The first selected variant for a reader who takes it over. The scenario gives the same run,
     * but every fault is a line of its own, and no text remains that an action could make false.
     *
     * @throws InvalidScenarioException when the scenario cannot be loaded
     */
    public static String forActions(Source source, Overrides overrides)
            throws InvalidScenarioException {
        String drawn = ScenarioLoader.load(source, overrides).drawnYaml();
        Tree.Mapping plain = new Source(source.name(), drawn).keys("a scenario", new Problems());
        plain = plain.without(AUTHOR_KEYS)
                .without(List.of("question", "story", "about", "written-for"));
        for (String key : List.of("script", "faults")) {
            List<Tree.Mapping> lines =
                    Fields.itemsOnly(plain.value(key), key, new Problems()).stream()
                            .map(line -> Tree.mappingOf(line, line.place()).without("note"))
                            .filter(line -> line.entries().size() > 1)
                            .toList();
            plain = lines.isEmpty()
                    ? plain.without(key)
                    : plain.with(new Trees(plain.place()).entry(key, lines));
        }
        return TreeWriter.write(plain);
    }
}
