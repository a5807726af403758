package dev.anachron.load;

import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.variant.UndoneChanges;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Loads a scenario once for each combination of a sweep's values, and merges the notices of all. If
 * a variant replaces a whole section, such as {@code network}, it would lose a varied
 * {@code network.latency}; so that value is set again within the variant. A key is reported as
 * unused only if no combination uses it.
 */
public final class SweepLoader {
    private static final long FURTHER_NOTICES = 5;

    private final Source source;

    /** For each varied path, its place in the file or on the command line. */
    private final Map<String, SourcePosition> varied;

    /**
     * Maps the place of each generated {@code --set}, which the user never typed, to the place that
     * messages show.
     */
    private final Map<SourcePosition, SourcePosition> shownPlaces;

    private final List<Repeated> repeated = new ArrayList<>();
    private final Problems found = new Problems();
    private final Set<String> variantNotices = new LinkedHashSet<>();
    private int mostNotices;

    /**
     * A varied path that is set once more within a variant, for a single client if the variant
     * replaces only that.
     */
    private record Repeated(String variant, String path, String target) {
        String within() {
            return "variants." + variant + "." + target;
        }
    }

    public SweepLoader(
            Source source,
            Map<String, SourcePosition> varied,
            Map<SourcePosition, SourcePosition> shownPlaces) {
        this.source = source;
        this.varied = varied;
        this.shownPlaces = new HashMap<>(shownPlaces);
    }

    /**
     * Finds the variants that would drop a varied setting along with its section.
     *
     * @param combinations the changes of each
     * @param only the variants to run; empty for all
     */
    public void reachVariants(List<List<String>> combinations, List<String> only)
            throws InvalidScenarioException {
        if (varied.isEmpty()) {
            return;
        }
        for (Plan plan : read(combinations.getFirst(), only).selected()) {
            varied.forEach((path, place) -> {
                for (Tree.Entry section : plan.changes()) {
                    String target = AllClients.narrowed(path, section.key());
                    Repeated repetition = new Repeated(plan.name(), path, target);
                    boolean setByVariant =
                            plan.changes().stream().anyMatch(change -> isIn(change.key(), target))
                                    || combinations.getFirst().stream()
                                            .anyMatch(set ->
                                                    isIn(SetOption.path(set), repetition.within()));
                    if (!setByVariant
                            && isIn(target, section.key())
                            && !repeated.contains(repetition)) {
                        repeatIfValid(repetition, place, combinations);
                    }
                }
            });
        }
    }

    private static boolean isIn(String path, String section) {
        return (AllClients.narrowed(path, section) + ".")
                .startsWith(AllClients.narrowed(section, path) + ".");
    }

    private void repeatIfValid(
            Repeated repetition, SourcePosition place, List<List<String>> combinations) {
        repeated.add(repetition);
        try {
            for (List<String> sets : combinations) {
                read(sets, List.of(repetition.variant()));
            }
            variantNotices.add(place + ": notice: variant '" + repetition.variant()
                    + (repetition.target().startsWith("clients.+.")
                            ? "' adds a client; the sweep varies " + repetition.path()
                            : "' replaces the section of " + repetition.path()
                                    + "; the sweep varies it")
                    + " there, too");
        } catch (InvalidScenarioException e) {
            // Another protocol may lack the setting; loading gives a notice.
            repeated.remove(repetition);
        }
    }

    /**
     * All changes with which {@code run} repeats these variants of a combination; no variants for
     * all.
     */
    public List<String> sets(List<String> combination, List<String> only) {
        return Stream.concat(
                        combination.stream(),
                        combination.stream()
                                // A value for one client wins over that for all, so it comes later.
                                .sorted(Comparator.comparing(
                                        set -> !AllClients.in(Changes.split(SetOption.path(set)))))
                                .flatMap(set -> repetitions(set, only)))
                .toList();
    }

    private Stream<String> repetitions(String set, List<String> only) {
        return repeated.stream()
                .filter(repeated -> repeated.path().equals(SetOption.path(set))
                        && (only.isEmpty() || only.contains(repeated.variant())))
                .map(repeated ->
                        repeated.within() + set.substring(set.indexOf('=')).stripTrailing());
    }

    /** Reads only the section {@code sweep}, so it needs none of the user's protocols. */
    public static SweepSection section(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        SweepSection section = SweepSection.read(ScenarioTree.parsed(source, problems), problems);
        if (section.isPresent()) {
            InvalidScenarioException.throwIfAny(problems);
        }
        return section;
    }

    public Loaded load(List<String> combination, List<String> only)
            throws InvalidScenarioException {
        ScenarioLoader.Reading reading = read(combination, only);
        found.addNoticesOf(reading.problems());
        mostNotices = Math.max(mostNotices, reading.problems().notices().size());
        for (UndoneChanges.Undone undone : reading.undone()) {
            String path = undone.change().key();
            if (shownPlaces.containsKey(undone.change().place())) {
                for (String variant : undone.variants()) {
                    variantNotices.add(
                            varied.get(path) + ": notice: 'vary' does not change " + path
                                    + " in variant '" + variant
                                    + "', which replaces it; that variant's results do not show its effect");
                }
            } else {
                variantNotices.add(undone.notice());
            }
        }
        return reading.loaded();
    }

    private ScenarioLoader.Reading read(List<String> combination, List<String> only)
            throws InvalidScenarioException {
        for (String set : combination) {
            repetitions(set, only)
                    .forEach(again ->
                            shownPlaces.put(SetOption.place(again), shown(SetOption.place(set))));
        }
        try {
            return ScenarioLoader.read(source, new Overrides(sets(combination, only), null, only));
        } catch (InvalidScenarioException e) {
            List<String> values = combination.stream()
                    .filter(set -> varied.containsKey(SetOption.path(set)))
                    .toList();
            List<Problem> withoutSweep = problems(
                    combination.stream().filter(set -> !values.contains(set)).toList(), only);
            String suffix = " (when the sweep sets " + String.join(", ", values) + ")";
            List<Problem> reworded = new ArrayList<>();
            for (Problem problem : e.problems()) {
                SourcePosition place = shown(problem.place());
                boolean notDueToSweep = withoutSweep.contains(problem) || place.line() == 0;
                reworded.add(new Problem(place, problem.text() + (notDueToSweep ? "" : suffix)));
            }
            throw new InvalidScenarioException(reworded);
        }
    }

    private List<Problem> problems(List<String> sets, List<String> only) {
        try {
            ScenarioLoader.load(source, new Overrides(sets, null, only));
            return List.of();
        } catch (InvalidScenarioException e) {
            return e.problems();
        }
    }

    private SourcePosition shown(SourcePosition place) {
        return shownPlaces.getOrDefault(place, place);
    }

    /** The notices of all loaded combinations; a few, if they are many. */
    public List<String> notices() {
        return Stream.of(
                        source.notices().stream(),
                        found.notices(shownPlaces).stream()
                                .distinct()
                                .limit(mostNotices + FURTHER_NOTICES),
                        variantNotices.stream())
                .flatMap(notices -> notices)
                .toList();
    }
}
