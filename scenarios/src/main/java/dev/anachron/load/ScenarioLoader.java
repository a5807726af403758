package dev.anachron.load;

import dev.anachron.load.document.KeyAdvice;
import dev.anachron.load.document.ScenarioName;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.knob.DerivedKnobs;
import dev.anachron.load.knob.Knob;
import dev.anachron.load.knob.KnobsReader;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.LessonValues;
import dev.anachron.load.section.SetupValues;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.variant.AnotherSeed;
import dev.anachron.load.variant.DroppedSettings;
import dev.anachron.load.variant.InVariant;
import dev.anachron.load.variant.Ineffective;
import dev.anachron.load.variant.OmittedFaults;
import dev.anachron.load.variant.Parameters;
import dev.anachron.load.variant.ResolvedNemesis;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.variant.VariantProblems;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Told;
import dev.anachron.spi.Protocol;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link Scenario} from YAML. The text becomes a tree, to which the changes of the
 * command line are applied. Then each variant's changes are applied, and its records are created.
 */
public final class ScenarioLoader {
    /** Keys of a variant that do not change the set-up. */
    private static final List<String> EXPLAINED_ELSEWHERE = List.of("expect", "published", "story");

    private static final List<String> TEXTS = List.of(
            ToldReader.ANSWER,
            ToldReader.QUESTIONS,
            ToldReader.SLIDES,
            "story",
            ScenarioReader.BASE_STORY,
            "note");

    private static final int LONGEST_CHANGE = 500;

    private final Source source;
    /** The scenario, if it is only a part of the source. */
    private @Nullable Mapping part;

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
     * Loads a scenario with a protocol of the user, which replaces others of
     * its name.
     *
     * @throws InvalidScenarioException with all problems
     */
    public static Loaded load(Source source, Overrides overrides, Protocol own)
            throws InvalidScenarioException {
        return load(source, overrides, Catalogues.with(own));
    }

    /** Loads a scenario that is a part of another file, whose lines its problems name. */
    public static Loaded loadPart(Source source, Mapping part) throws InvalidScenarioException {
        ScenarioLoader loader = new ScenarioLoader(source, Overrides.NONE, Catalogues.standard());
        loader.part = part;
        return loader.read().loaded();
    }

    static Loaded load(Source source, Overrides overrides, Catalogues catalogues)
            throws InvalidScenarioException {
        return new ScenarioLoader(source, overrides, catalogues).read().loaded();
    }

    /** A scenario with its notices as values, which a sweep combines. */
    record Reading(
            Loaded loaded,
            List<Plan> selected,
            Problems problems,
            List<Ineffective.Undone> undone) {}

    static Reading read(Source source, Overrides overrides) throws InvalidScenarioException {
        return new ScenarioLoader(source, overrides, Catalogues.standard()).read();
    }

    /**
     * Reads only the description of a scenario, which is fast enough for long lists.
     *
     * @throws InvalidScenarioException if it is wrong, or if the file is not a scenario
     */
    public static Heading heading(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = named(parsed(source, problems), source);
        ScenarioReader head = new ScenarioReader(ScenarioReader.top(root, problems));
        Heading heading =
                new Heading(head.name(), head.questionInOneLine(), head.text("story"), head.tags());
        InvalidScenarioException.throwIfAny(problems);
        return heading;
    }

    /** Reads only the section {@code sweep}, so it needs none of the user's protocols. */
    public static SweepSection sweep(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        SweepSection section = SweepSection.read(parsed(source, problems), problems);
        if (section.isPresent()) {
            InvalidScenarioException.throwIfAny(problems);
        }
        return section;
    }

    /**
     * The knobs for a page: those of the scenario, or else derived ones. Knobs that do not fit
     * after the changes of the command line are omitted.
     *
     * @throws InvalidScenarioException if the scenario cannot be loaded
     */
    public static List<Knob> knobs(Source source, Overrides overrides)
            throws InvalidScenarioException {
        return new ScenarioLoader(source, overrides, Catalogues.standard()).knobs();
    }

    /**
     * The text of a scenario without references to CSV files, whose values it includes instead. It has
     * a name, since a copy cannot take one from the file.
     *
     * @throws InvalidScenarioException if the text or such a file cannot be read
     */
    public static String alone(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = parsed(source, problems);
        Mapping whole = new MeasuredFiles(source, problems).inline(root);
        InvalidScenarioException.throwIfAny(problems);
        if (!whole.equals(root)) {
            return TreeWriter.write(named(whole, source));
        }
        return isNameless(root)
                ? withLine(
                        source,
                        "name: \"" + ScenarioName.ofFile(source.name()) + '"',
                        named(root, source))
                : source.text();
    }

    /**
     * The line with {@code written-for} that ties a scenario's text to its present set-ups.
     *
     * @throws InvalidScenarioException if the scenario cannot be read
     */
    public static String writtenFor(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = parsed(source, problems);
        return WrittenFor.of(new MeasuredFiles(source, problems).inline(root)).line();
    }

    /**
     * Gives the scenario {@link #alone}, with the text tied to the present set-ups, for readers who will edit them.
     *
     * @throws InvalidScenarioException if the text or a CSV file cannot be read
     */
    public static String forReaders(Source source) throws InvalidScenarioException {
        String text = alone(source);
        Source alone = new Source(source.name(), text);
        Mapping root = parsed(alone, new Problems());
        // The choices of parameters would count as changes.
        if (root.find(ScenarioReader.WRITTEN_FOR) != null
                || root.find(ScenarioReader.PARAMETERS) != null
                || !hasText(root)) {
            return text;
        }
        WrittenFor known = WrittenFor.of(root);
        return withLine(alone, known.line(), known.in(root));
    }

    /**
     * The text with the seed and the changes written into it. Sections that stay the same keep their comments.
     *
     * @throws InvalidScenarioException if the text cannot be read
     */
    public static String withChanges(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Mapping before = changed(source, Overrides.NONE);
        Mapping after = changed(source, overrides);
        String text = source.text();
        for (Entry section : after.entries()) {
            Entry old = before.find(section.key());
            if (old == null
                    || !TreeWriter.flow(old.value()).equals(TreeWriter.flow(section.value()))) {
                text = TreeWriter.withSection(text, section);
            }
        }
        Source updated = new Source(source.name(), text);
        Problems problems = new Problems();
        TreeParser.parse(updated, problems);
        String whole = ResolvedYaml.write(after);
        // Sections may share a line, or have been removed.
        return problems.isEmpty()
                        && ResolvedYaml.write(changed(updated, Overrides.NONE)).equals(whole)
                ? text
                : whole;
    }

    private static Mapping changed(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Problems ignored = new Problems();
        return new ScenarioLoader(source, overrides, Catalogues.standard())
                .changed(parsed(source, ignored), ignored);
    }

    /** The text with one more line, which keeps its comments; that of the tree if no line can follow. */
    private static String withLine(Source source, String line, Mapping tree) {
        String longer = source.text() + (source.text().endsWith("\n") ? "" : "\n") + line + "\n";
        Problems problems = new Problems();
        TreeParser.parse(new Source(source.name(), longer), problems);
        return problems.isEmpty() ? longer : TreeWriter.write(tree);
    }

    /**
     * The selected variants by name, with the place in the file of each part.
     *
     * @throws InvalidScenarioException if the scenario cannot be read
     */
    public static Map<String, Mapping> trees(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Problems problems = new Problems();
        ScenarioLoader loader = new ScenarioLoader(source, overrides, Catalogues.standard());
        Mapping root = loader.changed(parsed(source, problems), problems);
        ScenarioReader head = new ScenarioReader(ScenarioReader.top(root, problems));
        Map<String, Mapping> trees = new LinkedHashMap<>();
        for (Plan plan : head.selected(head.plans(), overrides.variants())) {
            trees.put(plan.name(), ResolvedYaml.variant(root, plan, problems));
        }
        return trees;
    }

    private List<Knob> knobs() throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = whole(problems);
        List<Knob> written = knobs(root, new Problems());
        return written.isEmpty()
                ? knobs(DerivedKnobs.in(root, catalogues.protocols(), setups(root)), new Problems())
                : written;
    }

    /** Reads the set-ups of all variants, so that the knobs do not depend on which of them run. */
    private List<Setup> setups(Mapping root) {
        ScenarioReader head = new ScenarioReader(ScenarioReader.top(root, new Problems()));
        List<Setup> setups = new ArrayList<>();
        for (Plan plan : head.plans()) {
            Problems ignored = new Problems();
            Setup setup = VariantContent.withoutNotices(
                            ResolvedYaml.variant(root, plan, ignored),
                            head.seed(),
                            catalogues,
                            ignored)
                    .setup();
            if (setup != null) {
                setups.add(setup);
            }
        }
        return setups;
    }

    private List<Knob> knobs(Mapping root, Problems problems) {
        return new KnobsReader(root, this::problemsOf, problems).read();
    }

    /** The problems of the first variant that runs. */
    private Problems problemsOf(Mapping root) {
        Problems problems = new Problems();
        ScenarioReader head = new ScenarioReader(ScenarioReader.top(root, problems));
        Plan plan = head.selected(head.plans(), overrides.variants()).getFirst();
        Mapping tree = ResolvedYaml.variant(root, plan, problems);
        VariantContent.of(
                tree.without("expect").without("published"), head.seed(), catalogues, problems);
        return problems;
    }

    private Reading read() throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = whole(problems);

        Fields top = ScenarioReader.top(root, problems);
        ScenarioReader head = new ScenarioReader(top);
        List<Plan> plans = head.plans();
        List<Plan> selected = head.selected(plans, overrides.variants());
        String name = head.name();
        List<String> tags = head.tags();
        long seed = head.seed();
        String question = head.question();
        String story = head.text("story");
        ToldReader told = new ToldReader(
                top,
                plans.stream().map(Plan::name).toList(),
                selected.stream().map(Plan::name).toList(),
                catalogues);
        Told toReaders = told.read();
        WrittenFor.check(top);
        SweepSection.read(root, problems);
        WrittenFor known = writtenFor(top);

        Variants variants = variants(root, selected, head, told, known, problems);
        told.checkSlides(variants.all, variants.changed, source.file());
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
            knobs(root, problems);
            InvalidScenarioException.throwIfAny(problems);
        }
        Scenario scenario = new Scenario(
                name,
                question,
                story,
                tags,
                seed,
                variants.all,
                toReaders
                        .after(variants.changed, variants.unanswered)
                        .withOutdated(variants.outdatedStories));
        Mapping kept = told.within(root);
        // A result must not pass a changed set-up off as the author's.

        String resolved = ResolvedYaml.write(ResolvedYaml.scenario(
                known == null || variants.changed.isEmpty() ? kept : known.in(kept),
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
        List<Ineffective.Undone> undone =
                new Ineffective(overrides.sets(), this::withOnly).find(root, selected);
        undone.forEach(one -> notices.add(one.notice()));
        return new Reading(
                new Loaded(scenario, resolved, variants.yamls, variants.drawnYamls, notices),
                selected,
                problems,
                undone);
    }

    /** The set-ups that the text is about; null if these are the ones that run. */
    private @Nullable WrittenFor writtenFor(Fields top) throws InvalidScenarioException {
        if (top.find(ScenarioReader.WRITTEN_FOR) != null) {
            return WrittenFor.read(top);
        }
        if ((overrides.sets().isEmpty() && overrides.seed() == null) || !hasText(top.mapping())) {
            return null;
        }
        // The choices of parameters are the author's own.
        Problems ignored = new Problems();
        Mapping file = parsed(source, ignored);
        Parameters parameters = Parameters.of(file, ignored);
        List<Entry> choices = new ArrayList<>();
        for (String set : overrides.sets()) {
            Entry change = SetOption.parse(set, ignored);
            if (change != null && parameters.names(change)) {
                choices.add(change);
            }
        }
        return WrittenFor.of(
                new MeasuredFiles(source, ignored).inline(parameters.chosen(file, choices)));
    }

    /** Whether an author has written anything about what happens. */
    private static boolean hasText(Tree tree) {
        if (tree instanceof Tree.Items list) {
            return list.items().stream().anyMatch(ScenarioLoader::hasText);
        }
        return tree instanceof Mapping map
                && map.entries().stream()
                        .anyMatch(entry -> TEXTS.contains(entry.key())
                                || entry.key().endsWith(".note")
                                || hasText(entry.value()));
    }

    /** The variants that were read, and the YAML of each. */
    private static final class Variants {
        final List<Variant> all = new ArrayList<>();
        final SortedMap<String, String> yamls = new TreeMap<>();
        final SortedMap<String, String> drawnYamls = new TreeMap<>();
        final List<String> changed = new ArrayList<>();
        final List<String> unanswered = new ArrayList<>();
        final SortedMap<String, String> outdatedStories = new TreeMap<>();
    }

    private Variants variants(
            Mapping root,
            List<Plan> selected,
            ScenarioReader head,
            ToldReader told,
            @Nullable WrittenFor known,
            Problems problems)
            throws InvalidScenarioException {
        boolean anotherSeed = head.sometimesSeed() != head.seed();
        VariantProblems found = new VariantProblems(problems, selected.size());
        Variants variants = new Variants();
        long seed = head.seed();
        String baseStory = head.text(ScenarioReader.BASE_STORY);
        for (Plan plan : selected) {
            Problems own = new Problems();
            Mapping tree = ResolvedYaml.variant(root, plan, own);
            VariantContent content = VariantContent.of(tree, seed, catalogues, own);
            Setup setup = content.setup();
            boolean changed = setup != null && known != null && !known.fits(tree);
            if (setup != null && !changed) {
                told.checkMoments(plan.name(), setup.durationNanos(), own);
            }
            DroppedSettings.notice(root, plan, own);
            KeyAdvice.give(tree, plan.changes(), catalogues, own);
            found.add(plan, own);
            problems.addNoticesOf(own);
            ResolvedNemesis resolved = content.resolved();
            if (setup != null) {
                if (known != null && changed) {
                    String name = plan.isBase() ? "" : plan.name();
                    variants.changed.add(name);
                    if (!known.fitsAnswer(root, tree)) {
                        variants.unanswered.add(name);
                    }
                }
                String story = plan.isBase() ? baseStory : story(plan);
                if (changed && !story.isEmpty()) {
                    variants.outdatedStories.put(plan.name(), story);
                }
                variants.all.add(new Variant(
                        plan.name(),
                        changed ? "" : story,
                        changes(root, plan),
                        setup,
                        anotherSeed
                                ? AnotherSeed.expectations(content.expectations())
                                : content.expectations(),
                        content.published(),
                        resolved.drawn(),
                        changed ? List.of() : content.captions(),
                        own.isEmpty()
                                ? SetupValues.of(
                                        SystemInPlace.withoutIgnored(tree), resolved.tree(), setup)
                                : List.of()));
                UnaryOperator<Mapping> marked = changed && !content.captions().isEmpty()
                        ? WrittenFor.NONE::in
                        : UnaryOperator.identity();
                String yaml = ResolvedYaml.write(marked.apply(tree));
                variants.yamls.put(plan.name(), yaml);
                variants.drawnYamls.put(
                        plan.name(),
                        resolved.tree().equals(tree)
                                ? yaml
                                : ResolvedYaml.write(marked.apply(resolved.tree())));
            }
        }
        KeyAdvice.give(root, List.of(), catalogues, problems);
        List<Problem> all = found.all();
        if (!all.isEmpty()) {
            throw new InvalidScenarioException(all, ProblemTopics.of(root, catalogues, all));
        }
        return variants;
    }

    private static Mapping parsed(Source source, Problems problems)
            throws InvalidScenarioException {
        return source.keys("a scenario, with keys such as duration: and cluster:", problems);
    }

    /** The tree with the changes of the command line and the values of its CSV files. */
    private Mapping whole(Problems problems) throws InvalidScenarioException {
        Mapping changed = changed(part == null ? parsed(source, problems) : part, problems);
        Mapping root = new MeasuredFiles(source, problems).inline(changed);
        InvalidScenarioException.throwIfAny(problems);
        return root;
    }

    /** The tree with only these changes; null if they need others. */
    private @Nullable Mapping withOnly(List<String> sets) {
        Overrides some = new Overrides(sets, overrides.seed(), overrides.variants());
        try {
            return new ScenarioLoader(source, some, catalogues).whole(new Problems());
        } catch (InvalidScenarioException e) {
            return null;
        }
    }

    /** The tree with the choices and changes of the command line. It always includes the seed. */
    private Mapping changed(Mapping root, Problems problems) {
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
            changed = InVariant.concerns(change)
                    ? InVariant.apply(changed, change, problems)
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
    private static Mapping named(Mapping root, Source source) {
        if (isNameless(root)) {
            return root.with(
                    new Trees(root.place()).entry("name", ScenarioName.ofFile(source.name())));
        }
        return root.value("name") instanceof Tree.Scalar name
                ? root.with(
                        new Trees(name.place()).entry("name", ScenarioName.safe(Tree.textOf(name))))
                : root;
    }

    private static boolean isNameless(Mapping root) {
        Tree name = root.value("name");
        return name == null || (name instanceof Tree.Scalar && Tree.textOf(name).isBlank());
    }

    /** The story of a variant. */
    private static String story(Plan plan) {
        Tree story = plan.tree() != null && plan.tree().value() instanceof Mapping mapping
                ? mapping.value("story")
                : null;
        return Tree.textOf(story).strip();
    }

    /** The value as written; shortened if it is a column of measured values. */
    private static String shown(Tree value) {
        String written = TreeWriter.flow(value);
        return written.length() <= LONGEST_CHANGE
                ? written
                : written.substring(0, LONGEST_CHANGE) + "…";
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

    /** A note says what happens, which may be false after a change of the set-up. */
    private static Tree withoutNotes(Tree tree) {
        if (tree instanceof Tree.Items list) {
            return new Tree.Items(
                    list.place(),
                    list.items().stream().map(ScenarioLoader::withoutNotes).toList());
        }
        return tree instanceof Mapping step && step.find("at") != null
                ? step.without("note")
                : tree;
    }
}
