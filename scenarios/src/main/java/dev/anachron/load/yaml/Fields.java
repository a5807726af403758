package dev.anachron.load.yaml;

import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads typed values from one YAML map, for the readers of a scenario's sections. It reports
 * mistakes to {@link Problems} and returns fallbacks.
 */
public final class Fields {
    private final Mapping mapping;
    private final Problems problems;

    /** Whether a key was reported as unknown. */
    private final boolean hasUnknownKey;

    private Fields(Mapping mapping, boolean hasUnknownKey, Problems problems) {
        this.hasUnknownKey = hasUnknownKey;
        this.mapping = mapping;
        this.problems = problems;
    }

    /** The fields of a map; null if the tree is not a map, which is reported. */
    public static @Nullable Fields of(
            Tree tree, String what, List<String> keys, Problems problems) {
        String keyHint = keys.isEmpty() ? "keys" : "keys such as " + keys.getFirst();
        return ofMap(tree, what, keys, "of " + keyHint, problems);
    }

    /** As {@link #of}. The example tells what the map should contain. */
    public static @Nullable Fields ofMap(
            Tree tree, String what, List<String> keys, String example, Problems problems) {
        if (!(tree instanceof Mapping mapping)) {
            boolean lacksSpace = Tree.textOf(tree).matches("[\\w.-]+:[^\\s:/].*");
            String text = what + " is " + tree.kind();
            if (lacksSpace) {
                problems.add(tree.place(), text + "; a space is missing after the colon");
            } else {
                problems.add(
                        tree.place(),
                        text + "; expected a map " + example,
                        new Mistake.WrongShape(tree, "a map"));
            }
            return null;
        }
        return checked(mapping, keys, problems);
    }

    /** The fields of a tree that is known to be a map. Keys other than these are reported. */
    public static Fields checked(Mapping mapping, List<String> keys, Problems problems) {
        boolean hasUnknownKey = false;
        for (Entry entry : mapping.entries()) {
            if (!keys.contains(entry.key())) {
                hasUnknownKey = true;
                problems.unknownKey(entry, keys);
            }
        }
        return new Fields(mapping, hasUnknownKey, problems);
    }

    /** As {@link #of}, for a section that may be missing, and then has no fields. */
    public static @Nullable Fields ofOptional(
            @Nullable Tree tree, String what, List<String> keys, Problems problems) {
        return tree == null ? none(problems) : of(tree, what, keys, problems);
    }

    /**
     * The fields of the map under a key; none if it is missing, or if it is no map, which is
     * reported.
     */
    public Fields section(String key, List<String> keys) {
        Fields section = ofOptional(find(key), "'" + key + "'", keys, problems);
        return section == null ? none(problems) : section;
    }

    /** As {@link #section}, for a map whose keys the author chooses. */
    public Fields openSection(String key) {
        return section(key, Tree.keysOf(find(key)));
    }

    /** Reads each map of the list under a key, and reports all other items. */
    public void eachMap(String key, String what, List<String> keys, Consumer<Fields> reader) {
        for (Tree item : itemsOnly(find(key), "'" + key + "'", problems)) {
            Fields fields = of(item, what, keys, problems);
            if (fields != null) {
                reader.accept(fields);
            }
        }
    }

    /** No fields, so that each has its default. */
    public static Fields none(Problems problems) {
        return new Fields(new Mapping(new SourcePosition("", 1, 1), List.of()), false, problems);
    }

    public Problems problems() {
        return problems;
    }

    public SourcePosition place() {
        return mapping.place();
    }

    /** Reports a problem at a key. */
    public void refuse(String key, String text) {
        problems.add(placeOf(key), text);
    }

    /**
     * Reports that something is missing, unless an unknown key was reported, which was probably
     * meant to be it.
     */
    public void missing(SourcePosition place, String text) {
        if (!hasUnknownKey) {
            problems.add(place, text);
        }
    }

    /** As {@link #missing}, for one key. */
    public void missingKey(String key, String example) {
        if (!hasUnknownKey) {
            problems.missingKey(placeOf(key), key, example);
        }
    }

    public Mapping mapping() {
        return mapping;
    }

    /** The value of a key; null if there is none. */
    public @Nullable Tree find(String key) {
        return mapping.value(key);
    }

    /** Whether a key has a value. */
    public boolean has(String key) {
        return find(key) != null;
    }

    /** The place of a key; that of the map if the key is missing. */
    public SourcePosition placeOf(String key) {
        Entry entry = mapping.find(key);
        return entry == null ? place() : entry.place();
    }

    /** The value of a key; null if there is none, which is reported. */
    public @Nullable Tree need(String key, String example) {
        Tree value = find(key);
        if (value == null && !isMisspelt(key)) {
            problems.missingKey(placeOf(key), key, example);
        }
        return value;
    }

    private boolean isMisspelt(String key) {
        return hasUnknownKey
                && Tree.keysOf(mapping).stream()
                        .anyMatch(other ->
                                other.startsWith(key) || Nearest.of(other, List.of(key)) != null);
    }

    /**
     * The entry with one of these keys; null for none or several, which is reported after the words
     * of the rule.
     */
    public @Nullable Entry exactlyOne(List<String> keys, String rule) {
        List<Entry> given = mapping.entries().stream()
                .filter(entry -> !entry.value().isNothing() && keys.contains(entry.key()))
                .toList();
        if (given.size() == 1) {
            return given.getFirst();
        }
        missing(place(), rule + ", not " + given.size() + "; expected " + Nearest.oneOf(keys));
        return null;
    }

    /** A single value; null if it is missing or wrong. */
    public <T> @Nullable T optional(String key, Format<T> format) {
        Tree value = find(key);
        return value == null ? null : scalar(value, format, problems);
    }

    /** A single value; the fallback if it is missing or wrong. */
    public <T> T read(String key, Format<T> format, T fallback) {
        T read = optional(key, format);
        return read == null ? fallback : read;
    }

    /** A text without the spaces at its ends; empty if it is missing or wrong. */
    public String text(String key) {
        return read(key, String::strip, "");
    }

    /** As {@link #text}, for a required key. */
    public String requireText(String key, String example) {
        return require(key, example, String::strip, "");
    }

    /** As {@link #read}, for true or false. */
    public boolean flag(String key, boolean fallback) {
        return read(key, Format::flag, fallback);
    }

    /** The values of the list under a key, without those that cannot be read. */
    public <T> List<T> list(String key, Format<T> format) {
        return scalars(find(key), format, problems);
    }

    /**
     * The entries of the map under a key, whose keys the author chooses; none if it is no map,
     * which is reported.
     */
    public List<Entry> entries(String key, String expected) {
        return entries(find(key), "'" + key + "'", expected, problems);
    }

    /** As {@link #read}, for a share. */
    public <T> T share(String key, Format<T> format, T fallback) {
        if (find(key) instanceof Scalar scalar && scalar.text() != null) {
            Quantities.noticeBareOne(scalar.place(), scalar.text(), problems);
        }
        return read(key, format, fallback);
    }

    /** A required single value; the stopgap if it is missing or wrong, which is reported. */
    public <T> T require(String key, String example, Format<T> format, T stopgap) {
        return need(key, example) == null ? stopgap : read(key, format, stopgap);
    }

    /** A single value; null if it cannot be read, which is reported. */
    public static <T> @Nullable T scalar(Tree tree, Format<T> format, Problems problems) {
        if (tree instanceof Scalar scalar && scalar.text() != null) {
            try {
                return format.read(scalar.text());
            } catch (Malformed e) {
                problems.add(
                        tree.place(),
                        e.text(),
                        new Mistake.WrongWord(tree.place(), scalar.text(), e.text()));
                return null;
            }
        }
        String text = "this is " + tree.kind() + "; expected a single value";
        String hint = rangeHint(tree) + quotesHint(tree);
        if (hint.isEmpty()) {
            problems.add(tree.place(), text, new Mistake.WrongShape(tree, "a single value"));
        } else {
            problems.add(tree.place(), text + hint);
        }
        return null;
    }

    /** As {@link #scalar}, for the key of an entry. */
    public static @Nullable String key(Entry entry, Format<String> format, Problems problems) {
        return scalar(new Scalar(entry.place(), entry.key()), format, problems);
    }

    /** One of these names; null for any other value, which is reported. */
    public static @Nullable String name(
            Tree tree, String what, List<String> possible, Problems problems) {
        String name = scalar(tree, text -> text, problems);
        return name != null && problems.checkName(tree.place(), what, name, possible) ? name : null;
    }

    /** The values of a list, or a single value, without those that cannot be read. */
    public static <T> List<T> scalars(@Nullable Tree tree, Format<T> format, Problems problems) {
        return readEach(Tree.itemsOf(tree), item -> scalar(item, format, problems));
    }

    /** What a reader makes of each item, without the items for which it returns null. */
    public static <T> List<T> readEach(List<Tree> items, Function<Tree, @Nullable T> reader) {
        List<T> values = new ArrayList<>();
        for (Tree item : items) {
            T value = reader.apply(item);
            if (value != null) {
                values.add(value);
            }
        }
        return values;
    }

    /**
     * The entries of a map whose keys the author chooses; none if it is no map, which is reported.
     */
    public static List<Entry> entries(
            @Nullable Tree tree, String what, String expected, Problems problems) {
        if (tree != null && !(tree instanceof Mapping)) {
            problems.wrongKind(tree, what, expected);
        }
        return Tree.entriesOf(tree);
    }

    /** A hint for a text that YAML has read as a map with one key. */
    private static String quotesHint(Tree tree) {
        if (!(tree instanceof Mapping map) || map.entries().size() != 1) {
            return "";
        }
        Entry entry = map.entries().getFirst();
        if (!(entry.value() instanceof Scalar value)) {
            return "";
        }
        if (value.text() == null) {
            return "; put quotes around a text that begins with { or ends with a colon";
        }
        String text = entry.key() + ": " + value.text();
        return text.matches("[a-z][\\w.-]*: \\S+")
                ? ""
                : "; " + UnquotedText.advice("with a colon", text);
    }

    /** A hint for a list of two numbers, which may be meant as a range. */
    private static String rangeHint(Tree tree) {
        List<String> ends = Tree.itemsOf(tree).stream().map(Tree::textOf).toList();
        boolean numbers = ends.size() == 2 && ends.stream().allMatch(end -> end.matches("\\d.*"));
        return numbers ? ", or " + String.join("..", ends) + " for a range" : "";
    }

    /** The items of a list; empty if the tree is not a list, which is reported. */
    public static List<Tree> itemsOnly(@Nullable Tree tree, String what, Problems problems) {
        if (tree == null || tree instanceof Items) {
            return Tree.itemsOf(tree);
        }
        problems.add(
                tree.place(),
                what + " is " + tree.kind() + "; expected a list",
                new Mistake.WrongShape(tree, "a list"));
        return List.of();
    }

    /** The words of a list, or a single word, in order. Words that cannot be read are missing. */
    public static List<Word> words(@Nullable Tree tree, Problems problems) {
        return readEach(
                Tree.itemsOf(tree),
                item -> scalar(item, text -> new Word(item.place(), text), problems));
    }

    /** A word with its place. */
    public record Word(SourcePosition place, String text) {}
}
