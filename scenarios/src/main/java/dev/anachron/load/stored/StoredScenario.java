package dev.anachron.load.stored;

import dev.anachron.load.Source;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.result.ScenarioHeader;
import dev.anachron.result.StoredPercentiles;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Migrates the scenario stored in a result, sweep, kept test or link from an older format to
 * today's. Its text may change; its runs stay the same.
 */
public final class StoredScenario {
    private static final String LENIENT = "lenient";
    private static final String VARIANTS = "variants";

    /** The sections of a variant that a migration can change. */
    static final List<String> SECTIONS =
            List.of("cluster", "clients", "script", "faults", "expect");

    private StoredScenario() {}

    /** Migrates a text only if its header says that Anachron stored it. */
    public static Source ifHeaded(Source source) {
        return ScenarioHeader.isIn(source.text()) ? of(source) : source;
    }

    /** Today's text of a stored scenario, whose header names its format. */
    public static Source of(Source source) {
        return of(source, ScenarioHeader.format(source.text()));
    }

    /**
     * Today's text of a scenario that was stored in this format. A source that is already migrated
     * stays as it is.
     */
    public static Source of(Source source, int format) {
        if (format >= ScenarioHeader.FORMAT || source.rewritten() != null) {
            return source;
        }
        String text = format < 4 ? StoredPercentiles.inText(source.text()) : source.text();
        return migrated(new Source(source.name(), text, source.file()), format);
    }

    private static Source migrated(Source source, int format) {
        if (!(TreeParser.parse(source, new Problems()) instanceof Mapping stored)) {
            return source;
        }
        Problems notices = new Problems();
        // The units come first, since the other steps load the scenario.
        StoredUnits units = new StoredUnits(stored);
        StoredArrivals arrivals =
                format < 3 ? new StoredArrivals(corrected(units.tree, notices)) : null;
        Mapping closed = arrivals == null ? units.tree : arrivals.closed;
        Mapping migrated = StoredLinks.written(format < 4 ? fromFormat3(closed) : closed);
        if (migrated.equals(stored)) {
            return source;
        }
        Mapping today = withAuthorsText(stored, migrated);
        String withUnits = units.edited(source.text());
        String edited = arrivals == null ? withUnits : arrivals.added(withUnits);
        return new Source(
                source.name(),
                text(source, edited, stored, today),
                source.file(),
                new Source.Rewritten(today, notices.notices()));
    }

    /** The steps from format 3 to format 4. */
    private static Mapping fromFormat3(Mapping stored) {
        return new StoredDefaults(stored).written();
    }

    /**
     * The edited text, which keeps the author's comments, if it parses to today's tree; otherwise
     * that tree written as new YAML.
     */
    private static String text(Source source, String edited, Mapping stored, Mapping today) {
        String text = ScenarioHeader.removed(edited)
                .replace(
                        stored.text(ScenarioReader.WRITTEN_FOR),
                        today.text(ScenarioReader.WRITTEN_FOR));
        return TreeParser.parse(new Source(source.name(), text), new Problems())
                                instanceof Mapping tree
                        && TreeWriter.flow(tree).equals(TreeWriter.flow(today))
                ? text
                : TreeWriter.write(today);
    }

    /** The scenario without the mistakes that formats 1 and 2 accepted. */
    private static Mapping corrected(Mapping stored, Problems notices) {
        Mapping today = withVariants(stored.without(LENIENT), notices);
        today = StoredQuestions.withoutLate(today, notices);
        return new StoredVariation(stored, today).migrated(notices);
    }

    /**
     * Migrates each variant alone. Where its changes no longer lead to the result, it replaces the
     * whole section.
     */
    private static Mapping withVariants(Mapping stored, Problems notices) {
        ScenarioReader head = new ScenarioReader(stored, new Problems());
        Mapping root = stored;
        for (Plan plan : head.plans()) {
            Mapping wanted = StoredVariant.migrated(variant(stored, plan), head.seed(), notices);
            Entry changes = plan.tree();
            for (String key : SECTIONS) {
                Tree section = wanted.value(key);
                if (changes == null) {
                    root = section == null ? root : root.with(key, section);
                } else if (!text(section).equals(text(section(root, plan, changes, key)))) {
                    changes = replacing(changes, key, section);
                }
            }
            if (changes != null) {
                root = root.with(VARIANTS, root.section(VARIANTS).with(changes));
            }
        }
        return root;
    }

    /** The scenario with a change in one of its variants. */
    static Mapping changed(Mapping root, Plan plan, Entry change) {
        if (plan.isBase()) {
            return Changes.apply(root, change, new Problems());
        }
        Mapping variants = root.section(VARIANTS);
        return root.with(
                VARIANTS,
                variants.with(plan.name(), variants.section(plan.name()).with(change)));
    }

    static Mapping variant(Mapping root, Plan plan) {
        return ResolvedYaml.variant(root, plan, new Problems());
    }

    /**
     * What a variant's changes make of a section; the whole tree, which equals no section, if one
     * of their paths is gone.
     */
    private static @Nullable Tree section(Mapping root, Plan plan, Entry changes, String key) {
        Problems problems = new Problems();
        Mapping tree = ResolvedYaml.variant(
                root, new Plan(plan.name(), filterChanges(changes, key, true)), problems);
        return problems.isEmpty() ? tree.value(key) : tree;
    }

    private static Entry replacing(Entry changes, String key, @Nullable Tree section) {
        Entry others = filterChanges(changes, key, false);
        Tree value = Objects.requireNonNullElse(section, new Tree.Scalar(changes.place(), null));
        return changes.withValue(((Mapping) others.value()).with(key, value));
    }

    /** A variant with only the changes inside a section, or only those outside it. */
    private static Entry filterChanges(Entry changes, String section, boolean inside) {
        List<Entry> kept = Tree.entriesOf(changes.value()).stream()
                .filter(entry -> Changes.split(entry.key()).getFirst().equals(section) == inside)
                .toList();
        return changes.withValue(new Mapping(changes.place(), kept));
    }

    static String text(@Nullable Tree tree) {
        return tree == null ? "" : TreeWriter.flow(tree);
    }

    /**
     * Renews the fingerprints under {@code written-for} if they matched before, since the author's
     * text still fits the unchanged runs.
     */
    private static Mapping withAuthorsText(Mapping stored, Mapping today) {
        List<String> known = List.of(stored.text(ScenarioReader.WRITTEN_FOR).split(" "));
        return known.containsAll(WrittenFor.of(stored).fingerprints())
                ? WrittenFor.of(today).in(today)
                : today;
    }
}
