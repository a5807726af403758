package dev.anachron.load;

import dev.anachron.load.document.KeyAdvice;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.SetupValues;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.variant.AnotherSeed;
import dev.anachron.load.variant.DroppedSettings;
import dev.anachron.load.variant.ResolvedNemesis;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.variant.VariantProblems;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.SetupValue;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the selected variants of a scenario into set-ups, expectations and YAML. It also notes
 * which of them were changed, for example by {@code --set}, so that the author's story and answer
 * no longer fit.
 */
final class VariantsReader {
    /** Keys of a variant that do not change the set-up. */
    private static final List<String> EXPLAINED_ELSEWHERE = List.of("expect", "published", "story");

    private static final int LONGEST_CHANGE = 500;

    /**
     * The variants that were read.
     *
     * @param yamls by name, each variant as a scenario of its own
     * @param drawnYamls by name, each variant with the drawn faults in place of the nemesis
     * @param changed the variants whose set-up differs from the one that the text was written for
     * @param unanswered the changed variants for which the author's answer no longer holds
     * @param outdatedStories by name, the stories that were taken from changed variants
     */
    record Variants(
            List<Variant> all,
            SortedMap<String, String> yamls,
            SortedMap<String, String> drawnYamls,
            List<String> changed,
            List<String> unanswered,
            SortedMap<String, String> outdatedStories) {}

    private final Mapping root;
    private final ScenarioReader head;
    private final ToldReader textReader;
    private final @Nullable WrittenFor writtenFor;
    private final Catalogues catalogues;
    private final Variants variants = new Variants(
            new ArrayList<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new TreeMap<>());

    /**
     * @param writtenFor the set-ups that the text was written for; null if they are the ones that
     *     run
     */
    VariantsReader(
            Mapping root,
            ScenarioReader head,
            ToldReader textReader,
            @Nullable WrittenFor writtenFor,
            Catalogues catalogues) {
        this.root = root;
        this.head = head;
        this.textReader = textReader;
        this.writtenFor = writtenFor;
        this.catalogues = catalogues;
    }

    /**
     * Reads the variants. A reader does this only once.
     *
     * @throws InvalidScenarioException with the problems of the variants and all earlier problems
     */
    Variants read(List<Plan> selected, Problems problems) throws InvalidScenarioException {
        boolean anotherSeed = head.sometimesSeed() != head.seed();
        VariantProblems found = new VariantProblems(problems, selected.size());
        long seed = head.seed();
        String baseStory = head.text(ScenarioReader.BASE_STORY);
        for (Plan plan : selected) {
            Problems variantProblems = new Problems();
            Mapping tree = ResolvedYaml.variant(root, plan, variantProblems);
            VariantContent content = VariantContent.of(tree, seed, catalogues, variantProblems);
            Setup setup = content.setup();
            boolean changed = setup != null && writtenFor != null && !writtenFor.fits(tree);
            if (setup != null && !changed) {
                textReader.checkMoments(plan.name(), setup.durationNanos(), variantProblems);
            }
            DroppedSettings.notice(root, plan, variantProblems);
            KeyAdvice.give(tree, plan.changes(), catalogues, variantProblems);
            found.add(plan, variantProblems);
            problems.addNoticesOf(variantProblems);
            if (setup == null) {
                continue;
            }
            String story = plan.isBase() ? baseStory : story(plan);
            if (changed) {
                noteChanged(plan, tree, story);
            }
            ResolvedNemesis resolved = content.resolved();
            List<SetupValue> values = variantProblems.isEmpty()
                    ? SetupValues.of(SystemInPlace.withoutIgnored(tree), resolved.tree(), setup)
                    : List.of();
            List<Expectation> expected = content.expectations();
            variants.all.add(new Variant(
                    plan.name(),
                    changed ? "" : story,
                    changes(root, plan),
                    setup,
                    anotherSeed ? AnotherSeed.expectations(expected) : expected,
                    content.published(),
                    resolved.drawn(),
                    changed ? List.of() : content.captions(),
                    values));
            addYamls(
                    plan.name(),
                    tree,
                    resolved.tree(),
                    changed && !content.captions().isEmpty());
        }
        KeyAdvice.give(root, List.of(), catalogues, problems);
        List<Problem> all = found.all();
        if (!all.isEmpty()) {
            throw new InvalidScenarioException(all, ProblemTopics.of(root, catalogues, all));
        }
        return variants;
    }

    private void noteChanged(Plan plan, Mapping tree, String story) {
        String name = plan.isBase() ? "" : plan.name();
        variants.changed().add(name);
        if (writtenFor != null && !writtenFor.fitsAnswer(root, tree)) {
            variants.unanswered().add(name);
        }
        if (!story.isEmpty()) {
            variants.outdatedStories().put(plan.name(), story);
        }
    }

    private void addYamls(String name, Mapping tree, Mapping drawn, boolean outdatedCaptions) {
        UnaryOperator<Mapping> marked =
                outdatedCaptions ? WrittenFor.NONE::in : UnaryOperator.identity();
        String yaml = ResolvedYaml.write(marked.apply(tree));
        variants.yamls().put(name, yaml);
        variants.drawnYamls()
                .put(name, drawn.equals(tree) ? yaml : ResolvedYaml.write(marked.apply(drawn)));
    }

    private static String story(Plan plan) {
        return plan.tree() != null && plan.tree().value() instanceof Mapping changes
                ? changes.text("story").strip()
                : "";
    }

    private static List<String> changes(Mapping root, Plan plan) {
        return plan.changes().stream()
                .map(entry -> DroppedSettings.withoutNulls(root, entry))
                .filter(entry ->
                        !EXPLAINED_ELSEWHERE.contains(Changes.split(entry.key()).getFirst()))
                .filter(entry -> !entry.key().endsWith(".note"))
                .map(entry -> entry.key() + ": " + shown(withoutNotes(entry.value())))
                .toList();
    }

    /** The value as written; shortened if it is a column of measured values. */
    private static String shown(Tree value) {
        String written = TreeWriter.flow(value);
        return written.length() <= LONGEST_CHANGE
                ? written
                : written.substring(0, LONGEST_CHANGE) + "…";
    }

    /** The value without the author's notes, which may be false after a change of the set-up. */
    private static Tree withoutNotes(Tree tree) {
        if (tree instanceof Tree.Items list) {
            return list.withEach(VariantsReader::withoutNotes);
        }
        return tree instanceof Mapping step && step.find("at") != null
                ? step.without("note")
                : tree;
    }
}
