package dev.anachron.load;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.LessonValues;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.variant.Parameters;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.variant.UndoneChanges;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Told;
import dev.anachron.spi.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link Scenario} from YAML. {@link ScenarioTree} parses the text and applies the
 * changes of the command line, and {@link VariantsReader} reads each variant from that tree.
 */
public final class ScenarioLoader {

    private final Source source;
    private final Overrides overrides;
    private final Catalogues catalogues;

    private ScenarioLoader(Source source, Overrides overrides, Catalogues catalogues) {
        this.source = source;
        this.overrides = overrides;
        this.catalogues = catalogues;
    }

    /**
     * Loads a scenario with changes.
     *
     * @throws InvalidScenarioException with all problems
     */
    public static Loaded load(Source source, Overrides overrides) throws InvalidScenarioException {
        return load(source, overrides, Catalogues.standard());
    }

    /**
     * Loads a scenario with a protocol of the user, which replaces any built-in protocol of that
     * name.
     *
     * @throws InvalidScenarioException with all problems
     */
    public static Loaded load(Source source, Overrides overrides, Protocol userProtocol)
            throws InvalidScenarioException {
        return load(source, overrides, Catalogues.with(userProtocol));
    }

    /** Loads a scenario that is a part of another file, whose lines its problems name. */
    public static Loaded loadPart(Source source, Mapping part) throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = new ScenarioTree(source, Overrides.NONE).whole(part, problems);
        return new ScenarioLoader(source, Overrides.NONE, Catalogues.standard())
                .read(root, problems)
                .loaded();
    }

    static Loaded load(Source source, Overrides overrides, Catalogues catalogues)
            throws InvalidScenarioException {
        return new ScenarioLoader(source, overrides, catalogues).read().loaded();
    }

    /**
     * A loaded scenario with its notices as objects, so that a sweep can merge those of its
     * combinations.
     */
    record Reading(
            Loaded loaded,
            List<Plan> selected,
            Problems problems,
            List<UndoneChanges.Undone> undone) {}

    static Reading read(Source source, Overrides overrides) throws InvalidScenarioException {
        return new ScenarioLoader(source, overrides, Catalogues.standard()).read();
    }

    private Reading read() throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = new ScenarioTree(source, overrides).whole(problems);
        return read(root, problems);
    }

    private Reading read(Mapping root, Problems problems) throws InvalidScenarioException {
        ScenarioReader head = new ScenarioReader(root, problems);
        Fields top = head.fields();
        List<Plan> plans = head.plans();
        List<Plan> selected = head.selected(plans, overrides.variants());
        String name = head.name();
        List<String> tags = head.tags();
        long seed = head.seed();
        String question = head.question();
        String story = head.text("story");
        ToldReader textReader = new ToldReader(
                top,
                plans.stream().map(Plan::name).toList(),
                selected.stream().map(Plan::name).toList(),
                catalogues);
        Told authorsText = textReader.read();
        WrittenFor.check(top);
        SweepSection.read(root, problems);
        WrittenFor writtenFor = writtenFor(top);

        VariantsReader.Variants variants = new VariantsReader(
                        root, head, textReader, writtenFor, catalogues)
                .read(selected, problems);
        textReader.checkSlides(variants.all(), variants.changed(), source.file());
        InvalidScenarioException.throwIfAny(problems);
        // A key may be meant for a variant that does not run this time.
        for (Plan plan : plans) {
            if (problems.hasUnusedKeys() && !selected.contains(plan)) {
                Problems other = new Problems();
                VariantContent.of(ResolvedYaml.variant(root, plan, other), seed, catalogues, other);
                problems.addUsedKeysOf(other);
            }
        }
        if (overrides.sets().isEmpty()) {
            new ScenarioKnobs(overrides, catalogues).read(root, problems);
            InvalidScenarioException.throwIfAny(problems);
        }
        Scenario scenario = new Scenario(
                name,
                question,
                story,
                tags,
                seed,
                variants.all(),
                authorsText
                        .after(variants.changed(), variants.unanswered())
                        .withOutdated(variants.outdatedStories()));
        Mapping kept = textReader.within(root);
        // With a changed set-up, the stored YAML keeps these fingerprints, so that the author's
        // text is not taken to describe it.
        String resolved = ResolvedYaml.write(ResolvedYaml.scenario(
                writtenFor == null || variants.changed().isEmpty() ? kept : writtenFor.in(kept),
                plans,
                selected));
        if (resolved.length() > TreeParser.LARGEST) {
            problems.add(
                    root.place(),
                    "written out in full, with the content of its files, the scenario has "
                            + resolved.length() + " characters; expected at most "
                            + TreeParser.LARGEST);
            InvalidScenarioException.throwIfAny(problems);
        }
        if (source.file() && root.find("written-for") == null) {
            LessonValues.notice(root, problems);
        }
        List<String> notices = new ArrayList<>(source.notices());
        notices.addAll(problems.notices());
        List<UndoneChanges.Undone> undone =
                new UndoneChanges(overrides.sets(), this::withOnly).find(root, selected);
        undone.forEach(change -> notices.add(change.notice()));
        return new Reading(
                new Loaded(scenario, resolved, variants.yamls(), variants.drawnYamls(), notices),
                selected,
                problems,
                undone);
    }

    /**
     * The fingerprints of the set-ups that the author's story and answer describe; null if these
     * are the ones that run.
     */
    private @Nullable WrittenFor writtenFor(Fields top) throws InvalidScenarioException {
        if (top.has(ScenarioReader.WRITTEN_FOR)) {
            return WrittenFor.read(top);
        }
        if ((overrides.sets().isEmpty() && overrides.seed() == null)
                || !ScenarioTree.hasText(top.mapping())) {
            return null;
        }
        // Choosing a value of 'parameters' is no change, since the author offers it.
        Problems ignored = new Problems();
        Mapping file = ScenarioTree.parsed(source, ignored);
        Parameters parameters = Parameters.of(file, ignored);
        List<Entry> choices = overrides.sets().stream()
                .map(set -> SetOption.parse(set, ignored))
                .filter(Objects::nonNull)
                .filter(parameters::names)
                .toList();
        return WrittenFor.of(
                new MeasuredFiles(source, ignored).inline(parameters.chosen(file, choices)));
    }

    /** The tree with only these changes; null if it is invalid without the others. */
    private @Nullable Mapping withOnly(List<String> sets) {
        Overrides some = new Overrides(sets, overrides.seed(), overrides.variants());
        try {
            return new ScenarioTree(source, some).whole(new Problems());
        } catch (InvalidScenarioException e) {
            return null;
        }
    }
}
