package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.knob.KnobsReader;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.SourcePosition;

import java.util.List;
import java.util.Objects;

/**
 * Turns a loaded scenario, or one of its variants, into a YAML tree that has all changes applied,
 * and writes such trees as text.
 */
public final class ResolvedYaml {
    private static final SourcePosition NOWHERE = SourcePosition.option("");

    /**
     * The keys that concern several variants, such as the answer that compares them. A single
     * variant leaves them out.
     */
    private static final List<String> ACROSS_VARIANTS = List.of(
            "variants",
            "run",
            SweepSection.KEY,
            KnobsReader.KEY,
            ToldReader.ANSWER,
            ToldReader.QUESTIONS,
            ToldReader.SLIDES,
            ScenarioReader.BASE_STORY,
            ScenarioReader.ANSWER_SURVIVES,
            ScenarioReader.WRITTEN_FOR);

    private ResolvedYaml() {}

    /** A variant as a scenario of its own. Its name is kept under {@code base}. */
    public static Mapping variant(Mapping root, Plan plan, Problems problems) {
        Mapping tree = root.without(ACROSS_VARIANTS);
        if (plan.tree() != null) {
            tree = tree.with(
                    new Entry(NOWHERE, "base", new Scalar(plan.tree().place(), plan.name())));
            for (Entry change : AllClients.steps(plan.changes())) {
                tree = Changes.apply(
                        tree, DroppedSettings.withoutNulls(root, change), plan.name(), problems);
            }
        }
        for (String list : List.of("script", "faults", "nemesis")) {
            if (tree.text(list).equals("none")) {
                tree = tree.without(list);
            }
        }
        return OmittedFaults.noted(root, tree);
    }

    /**
     * The scenario with the selected variants only. If the scenario as written is not selected,
     * {@code run:} names the variants. Knobs are omitted, since their settings may have changed.
     */
    public static Mapping scenario(Mapping root, List<Plan> plans, List<Plan> selected) {
        Mapping tree = WrittenFor.withinKnobs(root).without("run").without(KnobsReader.KEY);
        if (plans.size() > 1) {
            List<Entry> variants =
                    selected.stream().map(Plan::tree).filter(Objects::nonNull).toList();
            tree = variants.isEmpty()
                    ? tree.without("variants")
                    : tree.with(new Entry(NOWHERE, "variants", new Mapping(NOWHERE, variants)));
        }
        if (selected.stream().noneMatch(Plan::isBase)) {
            tree = tree.with(new Trees(NOWHERE)
                    .entry("run", selected.stream().map(Plan::name).toList()));
        }
        return tree;
    }

    /** The text, with the top-level keys in their usual order. */
    public static String write(Mapping tree) {
        List<Entry> ordered = ScenarioReader.KEYS.stream()
                .map(tree::find)
                .filter(Objects::nonNull)
                .toList();
        return TreeWriter.write(new Mapping(tree.place(), ordered));
    }
}
