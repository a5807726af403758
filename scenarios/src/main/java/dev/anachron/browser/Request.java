package dev.anachron.browser;

import dev.anachron.load.Overrides;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request of a page to run a scenario.
 *
 * @param yaml the scenario's text
 * @param name the scenario's name in commands; empty for the name in its text
 * @param version the version that created the page
 * @param sets the changes, each as {@code path=value} like {@code --set}
 * @param seed the seed; null for the scenario's own
 * @param variants the variants to run; empty for all
 */
public record Request(
        String yaml,
        String name,
        String version,
        List<String> sets,
        @Nullable Long seed,
        List<String> variants) {
    public Request {
        sets = List.copyOf(sets);
        variants = List.copyOf(variants);
    }

    Source source() {
        return StoredScenario.ifHeaded(new Source("scenario.yaml", yaml));
    }

    Overrides overrides() {
        return new Overrides(sets, seed, variants);
    }
}
