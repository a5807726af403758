package dev.anachron.load;

import dev.anachron.load.document.ScenarioName;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.variant.AnotherSeed;
import dev.anachron.load.variant.OmittedFaults;
import dev.anachron.load.variant.Parameters;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.variant.VariantChanges;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the tree of a scenario: its parsed text with the changes of the command line. */
public final class ScenarioTree {
    /** The keys under which an author writes about what happens in a run. */
    private static final List<String> NARRATIVE_KEYS = List.of(
            ToldReader.ANSWER,
            ToldReader.QUESTIONS,
            ToldReader.SLIDES,
            "story",
            ScenarioReader.BASE_STORY,
            "note");

    private final Source source;
    private final Overrides overrides;

    ScenarioTree(Source source, Overrides overrides) {
        this.source = source;
        this.overrides = overrides;
    }

    /**
     * The selected variants by name, with the place in the file of each part.
     *
     * @throws InvalidScenarioException if the scenario cannot be read
     */
    public static Map<String, Mapping> ofVariants(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root =
                new ScenarioTree(source, overrides).changed(parsed(source, problems), problems);
        ScenarioReader head = new ScenarioReader(root, problems);
        Map<String, Mapping> trees = new LinkedHashMap<>();
        for (Plan plan : head.selected(head.plans(), overrides.variants())) {
            trees.put(plan.name(), ResolvedYaml.variant(root, plan, problems));
        }
        return trees;
    }

    static Mapping parsed(Source source, Problems problems) throws InvalidScenarioException {
        return source.keys("a scenario, with keys such as duration: and cluster:", problems);
    }

    /** The tree with the changes of the command line and the values of its CSV files. */
    Mapping whole(Problems problems) throws InvalidScenarioException {
        return whole(parsed(source, problems), problems);
    }

    /** Completes a tree that is already parsed, such as a scenario within a lesson's file. */
    Mapping whole(Mapping written, Problems problems) throws InvalidScenarioException {
        Mapping changed = changed(written, problems);
        Mapping root = new MeasuredFiles(source, problems).inline(changed);
        InvalidScenarioException.throwIfAny(problems);
        return root;
    }

    /** The tree with the choices and changes of the command line, and always with a seed. */
    Mapping changed(Mapping root, Problems problems) {
        Parameters parameters = Parameters.of(root, problems);
        List<Entry> choices = new ArrayList<>();
        List<Entry> changes = new ArrayList<>();
        for (String set : overrides.sets()) {
            Entry change = SetOption.parse(set, problems);
            if (change != null && parameters.names(change)) {
                choices.add(change);
            } else if (change != null
                    && !parameters.misspelt(change)
                    && ScenarioReader.settable(change, problems)) {
                changes.add(change);
            }
        }
        Changes.noticeLosses(choices, problems);
        Changes.noticeLosses(changes, problems);
        Mapping changed = parameters.chosen(root, choices);
        for (Entry change : AllClients.steps(changes)) {
            changed = VariantChanges.concerns(change)
                    ? VariantChanges.apply(changed, change, problems)
                    : Changes.apply(changed, change, problems);
        }
        changed = named(OmittedFaults.noted(root, changed), source);
        Long seed = overrides.seed();
        if (seed != null || changed.value("seed") == null) {
            long written = seed == null ? ScenarioReader.SEED : seed;
            changed =
                    changed.with(new Trees(SourcePosition.option("--seed")).entry("seed", written));
        }
        return AnotherSeed.marked(root, changed);
    }

    /** The tree with a safe name, so that all results and searches that copy it agree on one. */
    static Mapping named(Mapping root, Source source) {
        if (isNameless(root)) {
            return root.with(
                    new Trees(root.place()).entry("name", ScenarioName.ofFile(source.name())));
        }
        return root.value("name") instanceof Tree.Scalar name
                ? root.with(
                        new Trees(name.place()).entry("name", ScenarioName.safe(Tree.textOf(name))))
                : root;
    }

    static boolean isNameless(Mapping root) {
        Tree name = root.value("name");
        return name == null || (name instanceof Tree.Scalar && Tree.textOf(name).isBlank());
    }

    /** Whether an author has written anything about what happens. */
    static boolean hasText(Tree tree) {
        if (tree instanceof Tree.Items list) {
            return list.items().stream().anyMatch(ScenarioTree::hasText);
        }
        return Tree.entriesOf(tree).stream()
                .anyMatch(entry -> NARRATIVE_KEYS.contains(entry.key())
                        || entry.key().endsWith(".note")
                        || hasText(entry.value()));
    }
}
