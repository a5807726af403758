package dev.anachron.load;

import dev.anachron.scenario.Scenario;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A scenario with the YAML that repeats it.
 *
 * @param scenario the scenario
 * @param resolvedYaml the scenario with the seed, the changes and the selected variants; loading it
 *     gives an equal scenario
 * @param variantYamls each variant as a scenario of its own, by name
 * @param drawnYamls the YAML of each variant, with the drawn faults in place of the nemesis
 * @param notices a line for each part of the scenario or the command line that runs, but may not
 *     do what its author meant
 */
public record Loaded(
        Scenario scenario,
        String resolvedYaml,
        SortedMap<String, String> variantYamls,
        SortedMap<String, String> drawnYamls,
        List<String> notices) {
    public Loaded {
        notices = List.copyOf(notices);
        variantYamls = Collections.unmodifiableSortedMap(new TreeMap<>(variantYamls));
        drawnYamls = Collections.unmodifiableSortedMap(new TreeMap<>(drawnYamls));
    }

    /** @throws IllegalArgumentException when the scenario has no such variant */
    public String variantYaml(String variant) {
        String yaml = variantYamls.get(variant);
        if (yaml == null) {
            throw new IllegalArgumentException("no variant '" + variant + "'");
        }
        return yaml;
    }

    /** The drawn YAML of the scenario as written, or of the first variant. */
    public String drawnYaml() {
        String first = scenario.variants().getFirst().name();
        return Objects.requireNonNull(drawnYamls.get(first));
    }
}
