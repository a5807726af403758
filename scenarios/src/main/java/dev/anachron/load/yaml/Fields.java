package dev.anachron.load.yaml;

import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.text.Place;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a map, for the reader of a section. It reports unknown keys, and replaces values
 * that cannot be read by harmless ones.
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
        String such = keys.isEmpty() ? "keys" : "keys such as " + keys.get(0);
        return ofMap(tree, what, keys, "of " + such, problems);
    }

    /** As {@link #of}. The example tells what the map should contain. */
    public static @Nullable Fields ofMap(
            Tree tree, String what, List<String> keys, String example, Problems problems) {
        if (!(tree instanceof Mapping mapping)) {
            String text = tree instanceof Scalar scalar ? String.valueOf(scalar.text()) : "";
            boolean tight = text.matches("[\\w.-]+:[^\\s:/].*");
            problems.add(
                    tree.place(),
                    what + " is " + tree.kind()
                            + (tight
                                    ? "; a space is missing after the colon"
                                    : "; expected a map " + example));
            return null;
        }
        boolean hasUnknownKey = false;
        for (Entry entry : mapping.entries()) {
            if (!keys.contains(entry.key())) {
                problems.unknown(entry.place(), "key", entry.key(), keys);
                hasUnknownKey = true;
            }
        }
        return new Fields(mapping, hasUnknownKey, problems);
    }

    /** As {@link #of}, for a section that may be missing. It has no fields then. */
    public static @Nullable Fields ofOptional(
            @Nullable Tree tree, String what, List<String> keys, Problems problems) {
        return tree == null ? none(problems) : of(tree, what, keys, problems);
    }

    /** No fields, so that each has its default. */
    public static Fields none(Problems problems) {
        return new Fields(new Mapping(new Place("", 1, 1), List.of()), false, problems);
    }

    public Problems problems() {
        return problems;
    }

    public Place place() {
        return mapping.place();
    }

    /**
     * Reports that something is missing, unless an unknown key was reported, which was probably
     * meant to be it.
     */
    public void missing(Place place, String text) {
        if (!hasUnknownKey) {
            problems.add(place, text);
        }
    }

    public Mapping mapping() {
        return mapping;
    }

    /** The value of a key; null if there is none. */
    public @Nullable Tree find(String key) {
        return mapping.value(key);
    }

    /** The place of a key; that of the map if the key is missing. */
    public Place placeOf(String key) {
        Entry entry = mapping.find(key);
        return entry == null ? place() : entry.place();
    }

    /** The value of a key; null if there is none, which is reported. */
    public @Nullable Tree need(String key, String example) {
        Tree value = find(key);
        if (value == null) {
            missing(
                    placeOf(key),
                    "'" + key + "' is missing; expected for example " + key + ": " + example);
        }
        return value;
    }

    /** A single value; the fallback if it is missing or wrong. */
    public <T> T read(String key, Format<T> format, T fallback) {
        Tree value = find(key);
        T read = value == null ? null : scalar(value, format, problems);
        return read == null ? fallback : read;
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
                problems.add(tree.place(), e.text());
                return null;
            }
        }
        problems.add(
                tree.place(),
                "this is " + tree.kind() + "; expected a single value" + range(tree)
                        + quotes(tree));
        return null;
    }

    /** A hint for a text that YAML has read as a map with one key. */
    private static String quotes(Tree tree) {
        if (!(tree instanceof Mapping map) || map.entries().size() != 1) {
            return "";
        }
        Entry entry = map.entries().get(0);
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
    private static String range(Tree tree) {
        List<Tree> items = tree instanceof Items list ? list.items() : List.of();
        boolean numbers = items.size() == 2
                && items.stream()
                        .allMatch(item -> item instanceof Scalar scalar
                                && scalar.text() != null
                                && scalar.text().matches("\\d.*"));
        return numbers
                ? ", or " + ((Scalar) items.get(0)).text() + ".." + ((Scalar) items.get(1)).text()
                        + " for a range"
                : "";
    }

    /** The items of a list. A single value counts as a list of one. */
    public static List<Tree> items(Tree tree) {
        return tree instanceof Items items ? items.items() : List.of(tree);
    }

    /** The items of a list; empty if the tree is not a list, which is reported. */
    public static List<Tree> itemsOnly(@Nullable Tree tree, String what, Problems problems) {
        if (tree == null || tree instanceof Items) {
            return tree == null ? List.of() : ((Items) tree).items();
        }
        problems.add(tree.place(), what + " is " + tree.kind() + "; expected a list");
        return List.of();
    }

    /** The words of a list, or a single word, in order. Words that cannot be read are missing. */
    public static List<Word> words(Tree tree, Problems problems) {
        List<Word> words = new ArrayList<>();
        for (Tree item : items(tree)) {
            String word = scalar(item, text -> text, problems);
            if (word != null) {
                words.add(new Word(item.place(), word));
            }
        }
        return words;
    }

    /** A word with its place. */
    public record Word(Place place, String text) {}
}
