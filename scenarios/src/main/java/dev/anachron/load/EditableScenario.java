package dev.anachron.load;

import dev.anachron.base.SimTime;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.section.LimitsInMinutes;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Scalars;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Unicode;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A scenario as an immutable YAML tree, called a <i>draft</i>, that searches such as shrinking edit
 * by paths like {@code faults.2.for}. Each change returns another draft. Whether it is a valid
 * scenario is checked only when it is read.
 */
public final class EditableScenario {
    private static final int STORY_WIDTH = 96;
    private static final SourcePosition HERE = SourcePosition.option("a draft");
    /** The separators in the name of a link. */
    private static final Pattern LINK = Pattern.compile("->|→|-");

    private final Mapping tree;

    private final Catalogues catalogues;

    private EditableScenario(Mapping tree, Catalogues catalogues) {
        this.tree = tree;
        this.catalogues = catalogues;
    }

    /** A draft of a scenario that was loaded before. */
    public static EditableScenario of(String yaml) {
        return of(yaml, Catalogues.standard());
    }

    /** A draft of a scenario that may name the entries of these catalogues. */
    public static EditableScenario of(String yaml, Catalogues catalogues) {
        // Searches shorten the run, and a limit in minutes must not exceed it.
        Mapping tree = Scalars.withTexts(
                (Mapping) parsed("", yaml),
                (keys, value) -> LimitsInMinutes.inSeconds(keys, Tree.textOf(value)));
        return new EditableScenario(tree, catalogues);
    }

    /** A draft of another text, with the same catalogues. */
    public EditableScenario rewritten(String yaml) {
        return of(yaml, catalogues);
    }

    /**
     * Reads a draft without variants, much faster than the loader reads its YAML.
     *
     * @param seed for its nemesis
     * @throws InvalidScenarioException with all problems
     */
    public VariantContent content(long seed) throws InvalidScenarioException {
        Problems problems = new Problems();
        VariantContent content = VariantContent.withoutNotices(tree, seed, catalogues, problems);
        InvalidScenarioException.throwIfAny(problems);
        return content;
    }

    /** The set-up of a draft without variants and without a nemesis; empty if it is invalid. */
    public Optional<Setup> setup() {
        try {
            return Optional.ofNullable(content(ScenarioReader.SEED).setup());
        } catch (InvalidScenarioException e) {
            return Optional.empty();
        }
    }

    /**
     * The draft as the loader reads its YAML.
     *
     * @throws InvalidScenarioException with all problems
     */
    public Loaded load() throws InvalidScenarioException {
        return ScenarioLoader.load(
                new Source("what was found", yaml()), Overrides.NONE, catalogues);
    }

    private static Tree parsed(String path, String yaml) {
        Problems problems = new Problems();
        Tree tree = TreeParser.parseTyped(path, yaml, HERE, problems);
        if (tree == null) {
            throw new IllegalArgumentException(problems.all().toString());
        }
        return tree;
    }

    /** The seed of a draft that names one. */
    public long seed() {
        return Long.parseLong(text("seed"));
    }

    public String yaml() {
        return ResolvedYaml.write(tree);
    }

    /** The draft with this value, in YAML, at the path. */
    public EditableScenario with(String path, String value) {
        return with(path, parsed(path, value));
    }

    /** The draft with this text, which is not interpreted as YAML. */
    public EditableScenario withText(String path, String text) {
        return with(path, new Scalar(HERE, text));
    }

    /** The draft with this story. */
    public EditableScenario withStory(String story) {
        return withText("story", wrapped(Unicode.escaped(story)));
    }

    private static String wrapped(String text) {
        StringBuilder lines = new StringBuilder();
        int length = 0;
        for (String word : text.split(" ")) {
            boolean full = length + word.length() > STORY_WIDTH;
            lines.append(length == 0 ? "" : full ? "\n" : " ").append(word);
            length = (full ? 0 : length) + word.length() + 1;
        }
        return lines.append('\n').toString();
    }

    /** The draft with this value at the path. */
    public EditableScenario with(String path, Tree value) {
        return new EditableScenario(
                Changes.apply(tree, new Entry(HERE, path, value), new Problems()), catalogues);
    }

    /**
     * The draft without the value at the path. An item of a list is named by its number, from 1. If
     * there is no such value, the draft is unchanged.
     */
    public EditableScenario without(String path) {
        return new EditableScenario(
                (Mapping) without(tree, List.of(path.split("\\.")), 0), catalogues);
    }

    private static Tree without(Tree tree, List<String> path, int index) {
        String key = path.get(index);
        boolean last = index == path.size() - 1;
        if (tree instanceof Mapping mapping) {
            Entry entry = mapping.find(key);
            return last || entry == null
                    ? mapping.without(key)
                    : mapping.with(key, without(entry.value(), path, index + 1));
        }
        if (tree instanceof Items items) {
            int position = Integer.parseInt(key) - 1;
            if (!last) {
                return items.with(position, without(items.items().get(position), path, index + 1));
            }
            List<Tree> fewer = new ArrayList<>(items.items());
            fewer.remove(position);
            return new Items(items.place(), fewer);
        }
        return tree;
    }

    /** The keys of the map at the path; empty if there is no map. */
    public List<String> keys(String path) {
        return Tree.keysOf(at(path));
    }

    /** The number of items in the list at the path; 0 if there is no list. */
    public int size(String path) {
        return at(path) instanceof Items items ? items.items().size() : 0;
    }

    /** The value at the path on one line; empty if there is none. */
    public String text(String path) {
        Tree found = at(path);
        return found == null ? "" : TreeWriter.flow(found);
    }

    /** The value at the path; null if there is none. */
    public @Nullable Tree at(String path) {
        return Changes.valueAt(tree, List.of(path.split("\\.")));
    }

    /**
     * The draft without a node or client, its links, and the faults that concern only this party.
     */
    public EditableScenario withoutParty(String name) {
        Tree without = without(tree, name);
        return without instanceof Mapping mapping
                ? new EditableScenario(mapping, catalogues)
                : this;
    }

    /** The tree without a name; null if nothing remains. */
    private static @Nullable Tree without(Tree tree, String name) {
        return switch (tree) {
            case Scalar scalar -> name.equals(scalar.text()) ? null : tree;
            case Items list -> {
                List<Tree> remaining = Fields.readEach(list.items(), item -> without(item, name));
                yield remaining.isEmpty() && !list.items().isEmpty()
                        ? null
                        : new Items(list.place(), remaining);
            }
            case Mapping mapping -> without(mapping, name);
        };
    }

    private static @Nullable Tree without(Mapping mapping, String name) {
        if (mapping.text("name").equals(name)) {
            return null;
        }
        List<Entry> remaining = new ArrayList<>();
        for (Entry entry : mapping.entries()) {
            boolean link = Arrays.asList(LINK.split(entry.key())).contains(name);
            Tree rest = link ? null : without(entry.value(), name);
            if (rest != null) {
                remaining.add(entry.withValue(rest));
            }
        }
        boolean faultLostTarget = (mapping.find("at") != null || mapping.find("when") != null)
                && remaining.stream().allMatch(entry -> FaultsReader.TIMES.contains(entry.key()));
        return faultLostTarget ? null : new Mapping(mapping.place(), remaining);
    }

    /** The draft cut off just after this moment, without later faults and script steps. */
    public EditableScenario until(Setup setup, long endNanos) {
        EditableScenario draft = withText(
                "duration", Quantities.durationText(Math.max(SimTime.MICRO, endNanos + 1)));
        for (int i = setup.faults().size(); i >= 1; i--) {
            draft = setup.faults().get(i - 1).atNanos() > endNanos
                    ? draft.without("faults." + i)
                    : draft;
        }
        for (int i = setup.script().size(); i >= 1; i--) {
            draft = setup.script().get(i - 1).atNanos() > endNanos
                    ? draft.without("script." + i)
                    : draft;
        }
        return draft.size("script") == 0 ? draft.without("script") : draft;
    }
}
