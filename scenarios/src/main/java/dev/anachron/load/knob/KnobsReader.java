package dev.anachron.load.knob;

import dev.anachron.load.section.Limit;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code knobs:}, the settings that readers can change on a page, and checks that the
 * scenario can be loaded with their values.
 *
 * @param root the whole scenario
 * @param trial returns the problems of a scenario
 */
public record KnobsReader(Mapping root, Function<Mapping, Problems> trial, Problems problems) {
    public static final String KEY = "knobs";

    public static final List<Key> DECLARED = List.of(
            new Key("path", "The path of a value that the scenario has, for example faults.1.for."),
            new Key("label", "The words beside the knob."),
            new Key(
                    "range",
                    "Both ends with their units, for example 250ms..8s. The scenario's own value"
                            + " must lie between them."),
            new Key(
                    "choices",
                    Syntax.listOf(Syntax.any()),
                    "Two or more values to choose from, instead of a range."),
            new Key("unit", "A word for what plain numbers count."));

    private static final List<String> KEYS = Key.names(DECLARED);
    private static final int AT_MOST = Limit.KNOBS.most();
    private static final int CHOICES_AT_MOST = Limit.CHOICES.most();

    /** The knobs without problems. */
    public List<Knob> read() {
        List<Tree> items = Fields.itemsOnly(root.value(KEY), "'" + KEY + "'", problems);
        if (items.size() > AT_MOST) {
            Limit.KNOBS.check(items.size(), items.get(AT_MOST).place(), problems);
        }
        List<Knob> knobs = new ArrayList<>();
        for (Tree item : items) {
            int before = problems.count();
            String example =
                    "such as { path: faults.1.for, label: Length of the cut, range: 500ms..8s }";
            Fields fields = Fields.ofMap(item, "a knob", KEYS, example, problems);
            Knob knob = fields == null ? null : knob(fields);
            if (knob != null && problems.count() == before) {
                knobs.add(knob);
            }
        }
        return knobs;
    }

    /** The paths of the knobs that do not offer the scenario's present value. */
    public static List<String> exceeded(Mapping root) {
        KnobsReader reader = new KnobsReader(root, _ -> new Problems(), new Problems());
        List<String> paths = new ArrayList<>();
        for (Tree item : Tree.itemsOf(root.value(KEY))) {
            Mapping knob = Tree.mappingOf(item, item.place());
            String path = knob.text("path").strip();
            Tree value = reader.valueAt(null, path);
            if (value == null || !offers(knob, TreeWriter.flow(value))) {
                paths.add(path);
            }
        }
        return paths;
    }

    private static boolean offers(Mapping knob, String value) {
        try {
            return Tree.itemsOf(knob.value("choices")).stream()
                            .map(TreeWriter::flow)
                            .anyMatch(value::equals)
                    || KnobScale.of(knob.text("range")).contains(value);
        } catch (Malformed notInARange) {
            return false;
        }
    }

    private @Nullable Knob knob(Fields fields) {
        String path = fields.requireText("path", "faults.1.for");
        String label = fields.requireText("label", "Length of the cut");
        String unit = fields.text("unit");
        Tree range = fields.find("range");
        Tree choices = fields.find("choices");
        if ((range == null) == (choices == null)) {
            problems.add(
                    fields.place(),
                    "a knob has " + (range == null ? "neither 'range' nor" : "both 'range' and")
                            + " 'choices'; expected one of them, for example range: 500ms..8s");
            return null;
        }
        Tree written = path.isEmpty() ? null : valueAt(fields.need("path", ""), path);
        if (written == null) {
            return null;
        }
        String current = TreeWriter.flow(written);
        Knob knob = range != null
                ? scale(new Knob(path, label, unit, current, List.of(), true), range, fields)
                : alternatives(new Knob(path, label, unit, current, List.of(), false), choices);
        return knob != null && loadsWithValues(knob, range != null ? range : choices) ? knob : null;
    }

    private @Nullable Knob scale(Knob knob, Tree range, Fields fields) {
        KnobScale scale = Fields.scalar(range, KnobScale::of, problems);
        if (scale == null) {
            return null;
        }
        if (!scale.isPlain() && !knob.unit().isEmpty()) {
            fields.refuse(
                    "unit",
                    "the range has its unit already; expected 'unit' for plain numbers only");
        }
        try {
            List<String> values = scale.values(knob.value());
            String current = KnobScale.same(knob.value(), values);
            return new Knob(knob.path(), knob.label(), knob.unit(), current, values, true);
        } catch (Malformed e) {
            leaveOut(range.place(), e.text());
            return null;
        }
    }

    private @Nullable Knob alternatives(Knob knob, @Nullable Tree choices) {
        List<String> values = new ArrayList<>();
        for (Tree item : Fields.itemsOnly(choices, "'choices'", problems)) {
            // Each choice is parsed again, since only the path tells whether it is a text.
            String written = TreeWriter.flow(item);
            Tree value = TreeParser.parseTyped(knob.path(), written, item.place(), new Problems());
            values.add(value == null ? written : TreeWriter.flow(value));
        }
        if (choices != null && (values.size() < 2 || values.size() > CHOICES_AT_MOST)) {
            problems.add(
                    choices.place(),
                    "a knob has 2 to " + CHOICES_AT_MOST + " choices; this list has "
                            + values.size());
            return null;
        }
        if (!values.contains(knob.value())) {
            values.add(0, knob.value());
        }
        return new Knob(knob.path(), knob.label(), knob.unit(), knob.value(), values, false);
    }

    /** Whether the scenario can be loaded with both ends of a scale, or with every alternative. */
    private boolean loadsWithValues(Knob knob, @Nullable Tree offer) {
        SourcePosition place = offer == null ? root.place() : offer.place();
        List<String> tried = knob.scale()
                ? List.of(knob.values().getFirst(), knob.values().getLast())
                : knob.values();
        for (String value : tried) {
            Problems wrong = new Problems();
            Tree tree = TreeParser.parseTyped(knob.path(), value, place, wrong);
            if (tree != null) {
                Mapping changed = Changes.apply(root, new Entry(place, knob.path(), tree), wrong);
                wrong.addAll(trial.apply(changed));
            }
            for (Problem problem : wrong.all()) {
                leaveOut(
                        place,
                        "the scenario does not take " + knob.path() + " = " + value + ": "
                                + problem.text());
                return false;
            }
        }
        return true;
    }

    /** The scenario's value at the path; null if there is none, which is reported. */
    private @Nullable Tree valueAt(@Nullable Tree written, String path) {
        SourcePosition place = written == null ? root.place() : written.place();
        Tree common = null;
        for (String expanded : AllClients.expanded(root, path)) {
            Tree value = singleValueAt(place, expanded);
            if (value == null) {
                return null;
            }
            if (common != null && !TreeWriter.flow(common).equals(TreeWriter.flow(value))) {
                leaveOut(place, "the clients have different values for " + path);
                return null;
            }
            common = value;
        }
        return common;
    }

    private @Nullable Tree singleValueAt(SourcePosition place, String path) {
        Tree found = root;
        StringBuilder walked = new StringBuilder();
        for (String key : Changes.split(path)) {
            List<String> available = keys(found);
            Tree next = Changes.child(found, key);
            if (next == null || next.isNothing()) {
                leaveOut(
                        place,
                        (walked.isEmpty() ? "the scenario" : "'" + walked + "'") + " has no "
                                + Text.quoted(key)
                                + (available.contains(key) ? "" : Nearest.hint(key, available)));
                return null;
            }
            walked.append(walked.isEmpty() ? "" : ".").append(key);
            found = next;
        }
        return found;
    }

    /**
     * Drops a knob with a notice and no error, so that a user who edits the set-up need not mend
     * the knobs, too.
     */
    private void leaveOut(SourcePosition place, String reason) {
        problems.notice(place, "this knob is left out: " + reason);
    }

    private static List<String> keys(Tree tree) {
        List<String> keys = new ArrayList<>(Tree.keysOf(tree));
        if (tree instanceof Items items) {
            for (int i = 1; i <= items.items().size(); i++) {
                keys.add(String.valueOf(i));
            }
            keys.addAll(Changes.names(items));
        }
        return keys;
    }
}
