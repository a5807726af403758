package dev.anachron.page;

import dev.anachron.report.Judged;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The subject of a scenario's question. Every variant has a mark for it.
 *
 * @param name the name of a measure or a promise; {@link #PROMISES} if variants break different
 *     ones
 * @param words the subject in plain words
 */
public record Subject(String name, String words) {
    /** For a page of an earlier version. */
    public static final Subject NONE = new Subject("", "");

    /** The subject if each variant is meant to break a promise of its own. */
    static final String PROMISES = "promises";

    /** The subject if nothing is expected: the gravest thing that happened in each run. */
    static final String OUTCOME = "outcome";

    /** The measure of the longest outage. */
    static final String OUTAGE = "unavailable-for";

    /** For some promises, the measure that counts their violations. */
    private static final Map<String, String> COUNTED = Map.of(
            "linearizable", "stale-reads",
            "durability", "lost-writes",
            "mutual-exclusion", "lost-updates");

    /**
     * The subject that the author names; otherwise the first number in the scenario's expectations;
     * otherwise the promise that should break; otherwise {@link #OUTCOME}. It does not depend on a run, so it stays the same
     * when a reader changes a setting.
     */
    public static Subject of(Scenario scenario) {
        String told = scenario.told().about();
        List<List<Expectation>> expected =
                scenario.variants().stream().map(Variant::expectations).toList();
        return named(told.isEmpty() ? derived(expected) : told);
    }

    /** The measure or promise that this subject means in a run. */
    Subject in(Judged judged) {
        return name.equals(OUTCOME)
                ? Harm.of(judged).stream()
                        .findFirst()
                        .map(harm -> named(harm.subject()))
                        .orElse(this)
                : this;
    }

    static Subject named(String name) {
        return new Subject(name, Phrases.words(name));
    }

    private static String derived(List<List<Expectation>> variants) {
        Optional<String> first = variants.stream()
                .limit(1)
                .flatMap(List::stream)
                .limit(1)
                .filter(one -> one.demand().aboutNumber())
                .map(Expectation::subject)
                .findFirst();
        if (first.isPresent()) {
            return first.get();
        }
        // The promise that the scenario as written should break, or else one that all others should
        // break.
        List<List<String>> broken = variants.stream()
                .map(Subject::broken)
                .filter(names -> !names.isEmpty())
                .toList();
        if (broken.isEmpty()) {
            return held(variants);
        }
        return broken.get(0).stream()
                .filter(name -> !broken(variants.get(0)).isEmpty()
                        || broken.stream().allMatch(names -> names.contains(name)))
                .findFirst()
                .map(name -> COUNTED.getOrDefault(name, name))
                .orElse(PROMISES);
    }

    private static List<String> broken(List<Expectation> expected) {
        return expected.stream()
                .filter(one -> one.demand() instanceof Expectation.Violated)
                .map(Expectation::subject)
                .toList();
    }

    /** If no promise should break, numbers distinguish the variants. */
    private static String held(List<List<Expectation>> variants) {
        return expectations(variants)
                .filter(one -> one.demand().aboutNumber())
                .findFirst()
                .or(() -> expectations(variants).findFirst())
                .map(Expectation::subject)
                .orElse(OUTCOME);
    }

    private static Stream<Expectation> expectations(List<List<Expectation>> variants) {
        return variants.stream().flatMap(List::stream);
    }
}
