package dev.anachron.teach.takeover;

import dev.anachron.engine.Run;
import dev.anachron.engine.RunSoFar;
import dev.anachron.fault.Filter;
import dev.anachron.fault.link.Intercept;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A scenario with a reader's settings and actions in it.
 *
 * @param yaml the scenario's text, from which the variant was read, so that a saved file gives the
 *     same run
 */
public record TakenOver(String yaml, Tree.Mapping tree, Variant variant, long seed) {
    /**
     * Applies changes.
     *
     * @param start as {@link dev.anachron.load.course.StartingPoint#forActions} writes it
     * @param changes each as {@code path=value}, in order
     */
    public static TakenOver of(String start, List<String> changes) throws InvalidScenarioException {
        Problems problems = new Problems();
        Tree.Mapping tree = source(start).keys("a scenario", problems);
        List<Tree.Entry> entries = changes.stream()
                .map(change -> SetOption.parse(change, problems))
                .filter(Objects::nonNull)
                .toList();
        for (Tree.Entry entry : AllClients.steps(entries)) {
            tree = Changes.apply(tree, entry, problems);
        }
        ScenarioReader.top(tree, problems);
        InvalidScenarioException.throwIfAny(problems);
        String yaml = ResolvedYaml.write(tree);
        Scenario scenario = ScenarioLoader.load(source(yaml), Overrides.NONE).scenario();
        return new TakenOver(yaml, tree, scenario.variants().getFirst(), scenario.seed());
    }

    private static Source source(String yaml) {
        return new Source("scenario.yaml", yaml);
    }

    public Setup setup() {
        return variant.setup();
    }

    /**
     * A copy of this run in which the interceptions among these faults take a message of any type
     * on their link. Its YAML text stays as it is.
     */
    TakenOver interceptingAnyType(List<Integer> planned) {
        List<PlannedFault> faults = new ArrayList<>(setup().faults());
        for (int i = 0; i < faults.size(); i++) {
            PlannedFault fault = faults.get(i);
            if (planned.contains(i) && fault.fault() instanceof Intercept intercept) {
                Filter old = intercept.filter();
                Filter any = new Filter(
                        old.from(),
                        old.to(),
                        List.of(),
                        old.term(),
                        old.key(),
                        old.number(),
                        old.except());
                Intercept wider = new Intercept(any, intercept.nth(), intercept.then());
                faults.set(
                        i,
                        new PlannedFault(
                                fault.atNanos(),
                                fault.forNanos(),
                                fault.everyNanos(),
                                wider,
                                fault.when(),
                                fault.until(),
                                fault.omitted()));
            }
        }
        return new TakenOver(yaml, tree, variantWith(setup().with(faults)), seed);
    }

    private Variant variantWith(Setup other) {
        return new Variant(variant.name(), "", List.of(), other, variant.expectations());
    }

    /** The run up to and including this instant. */
    public RunSoFar until(long atNanos, LongConsumer overseer) {
        return RunSoFar.of(setup(), seed, Math.min(atNanos, setup().durationNanos()), overseer);
    }

    /** Judges a run as if the scenario ended with that run. */
    public Judged judge(Run run) {
        Variant shorter = variantWith(setup().lasting(run.simulatedNanos()));
        return Judgement.inShort(new Simulated(shorter, run));
    }

    /** The value at a path such as {@code clients.c1.rate}; null if the scenario has none. */
    public @Nullable Tree at(String path) {
        Tree part = tree;
        for (String key : Changes.split(AllClients.expanded(tree, path).getFirst())) {
            if (part instanceof Tree.Items list) {
                int number = Changes.numberOf(list, key);
                part = number == 0 ? null : list.items().get(number - 1);
            } else {
                part = part instanceof Tree.Mapping map ? map.value(key) : null;
            }
        }
        return part;
    }
}
