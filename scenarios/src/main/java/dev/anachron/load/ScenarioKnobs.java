package dev.anachron.load;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.knob.DerivedKnobs;
import dev.anachron.load.knob.Knob;
import dev.anachron.load.knob.KnobsReader;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the knobs of a scenario: the settings that a reader of its page can change with a slider or
 * a menu.
 */
public final class ScenarioKnobs {
    private final Overrides overrides;
    private final Catalogues catalogues;

    ScenarioKnobs(Overrides overrides, Catalogues catalogues) {
        this.overrides = overrides;
        this.catalogues = catalogues;
    }

    /**
     * The knobs that the scenario declares, or else knobs derived from its set-ups. Knobs that do
     * not fit after the changes of the command line are omitted.
     *
     * @throws InvalidScenarioException if the scenario cannot be loaded
     */
    public static List<Knob> of(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Mapping root = new ScenarioTree(source, overrides).whole(new Problems());
        return new ScenarioKnobs(overrides, Catalogues.standard()).declaredOrDerived(root);
    }

    private List<Knob> declaredOrDerived(Mapping root) {
        List<Knob> declared = read(root, new Problems());
        return declared.isEmpty()
                ? read(DerivedKnobs.in(root, catalogues.protocols(), setups(root)), new Problems())
                : declared;
    }

    /** Reads the set-ups of all variants, so that the knobs do not depend on which of them run. */
    private List<Setup> setups(Mapping root) {
        ScenarioReader head = new ScenarioReader(root, new Problems());
        List<Setup> setups = new ArrayList<>();
        for (Plan plan : head.plans()) {
            Problems ignored = new Problems();
            Mapping variant = ResolvedYaml.variant(root, plan, ignored);
            Setup setup = VariantContent.withoutNotices(variant, head.seed(), catalogues, ignored)
                    .setup();
            if (setup != null) {
                setups.add(setup);
            }
        }
        return setups;
    }

    /** Reads the declared knobs, and reports any knob whose values the scenario would refuse. */
    List<Knob> read(Mapping root, Problems problems) {
        return new KnobsReader(root, this::problemsOf, problems).read();
    }

    /** The problems of the first variant that runs. */
    private Problems problemsOf(Mapping root) {
        Problems problems = new Problems();
        ScenarioReader head = new ScenarioReader(root, problems);
        Plan plan = head.selected(head.plans(), overrides.variants()).getFirst();
        Mapping tree = ResolvedYaml.variant(root, plan, problems);
        VariantContent.of(
                tree.without("expect").without("published"), head.seed(), catalogues, problems);
        return problems;
    }
}
