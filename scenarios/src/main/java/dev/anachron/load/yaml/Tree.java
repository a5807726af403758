package dev.anachron.load.yaml;

import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An immutable YAML value: a scalar, a list or a map. Each part has its place in the file, for
 * error messages.
 */
public sealed interface Tree {
    SourcePosition place();

    /** The kind of the value, for messages. */
    String kind();

    /**
     * A single value as written.
     *
     * @param text null for an empty value
     * @param quotedNumber whether it looks like a number, and is a text only because of its quotes
     */
    record Scalar(SourcePosition place, @Nullable String text, boolean quotedNumber)
            implements Tree {
        public Scalar(SourcePosition place, @Nullable String text) {
            this(place, text, false);
        }

        @Override
        public String kind() {
            return text == null ? "empty" : "the single value " + Text.quoted(text);
        }
    }

    /** A list. */
    record Items(SourcePosition place, List<Tree> items) implements Tree {
        public Items {
            items = List.copyOf(items);
        }

        @Override
        public String kind() {
            return "a list";
        }

        /** A copy of the list with another item at this index, from 0. */
        public Items with(int index, Tree item) {
            List<Tree> changed = new ArrayList<>(items);
            changed.set(index, item);
            return new Items(place, changed);
        }

        /** A copy of the list in which every item is changed. */
        public Items withEach(UnaryOperator<Tree> change) {
            return new Items(place, items.stream().map(change).toList());
        }

        /** A copy of the list in which every item that is a map is changed. */
        public Items withEachMap(UnaryOperator<Mapping> change) {
            return withEach(item -> item instanceof Mapping map ? change.apply(map) : item);
        }
    }

    /** Keys with their values, in the order of the file. Keys are unique. */
    record Mapping(SourcePosition place, List<Entry> entries) implements Tree {
        public Mapping {
            entries = List.copyOf(entries);
        }

        @Override
        public String kind() {
            return "a map";
        }

        public @Nullable Entry find(String key) {
            for (Entry entry : entries) {
                if (entry.key().equals(key)) {
                    return entry;
                }
            }
            return null;
        }

        /** The value of a key; null if the key is missing or empty. */
        public @Nullable Tree value(String key) {
            Entry entry = find(key);
            return entry == null || entry.value().isNothing() ? null : entry.value();
        }

        /** The single value under a key; empty for anything else. */
        public String text(String key) {
            return textOf(value(key));
        }

        /** The map under a key; an empty map for anything else. */
        public Mapping section(String key) {
            return mappingOf(value(key), place);
        }

        /** The maps in the list under a key. */
        public List<Mapping> maps(String key) {
            return itemsOf(value(key)).stream()
                    .filter(Mapping.class::isInstance)
                    .map(Mapping.class::cast)
                    .toList();
        }

        /**
         * A copy of the map with this entry, which replaces the entry of the same key or else comes
         * last.
         */
        public Mapping with(Entry entry) {
            List<Entry> changed = new ArrayList<>(entries);
            Entry old = find(entry.key());
            if (old == null) {
                changed.add(entry);
            } else {
                changed.set(entries.indexOf(old), entry);
            }
            return new Mapping(place, changed);
        }

        /** A copy of the map with this value for a key. An existing key keeps its place. */
        public Mapping with(String key, Tree value) {
            Entry old = find(key);
            return with(new Entry(old == null ? value.place() : old.place(), key, value));
        }

        /** A copy of the map, completed by those entries of another whose keys it lacks. */
        public Mapping withDefaults(@Nullable Tree defaults) {
            Mapping merged = this;
            for (Entry entry : entriesOf(defaults)) {
                merged = merged.find(entry.key()) == null ? merged.with(entry) : merged;
            }
            return merged;
        }

        /** A copy of the map in which every entry is changed. */
        public Mapping withEach(UnaryOperator<Entry> change) {
            return new Mapping(place, entries.stream().map(change).toList());
        }

        /**
         * A copy of the map with a change to every map in the list under a key, if there is such a
         * list.
         */
        public Mapping withEachMap(String key, UnaryOperator<Mapping> change) {
            return value(key) instanceof Items list ? with(key, list.withEachMap(change)) : this;
        }

        public Mapping without(String key) {
            return without(List.of(key));
        }

        public Mapping without(List<String> keys) {
            return new Mapping(
                    place,
                    entries.stream()
                            .filter(entry -> !keys.contains(entry.key()))
                            .toList());
        }
    }

    /** A key with its place and value. */
    record Entry(SourcePosition place, String key, Tree value) {
        /** The text of the value if it is a single one; otherwise empty. */
        public String text() {
            return textOf(value);
        }

        /** The value if it is a map; otherwise an empty map. */
        public Mapping mapping() {
            return mappingOf(value, place);
        }

        public Entry withValue(Tree other) {
            return new Entry(place, key, other);
        }
    }

    /** Whether this is an empty value. */
    default boolean isNothing() {
        return this instanceof Scalar scalar && scalar.text() == null;
    }

    /** The text of a single value; empty for anything else. */
    static String textOf(@Nullable Tree tree) {
        return tree instanceof Scalar scalar && scalar.text() != null ? scalar.text() : "";
    }

    /** The items of a list. Any other value counts as a list of one. */
    static List<Tree> itemsOf(@Nullable Tree tree) {
        return tree instanceof Items list ? list.items() : tree == null ? List.of() : List.of(tree);
    }

    /**
     * A word, or a map with one key, as an entry: {@code register} or
     * {@code { register: { keys: 1 } }}; otherwise null.
     */
    static @Nullable Entry choiceOf(@Nullable Tree tree) {
        if (tree instanceof Scalar word) {
            return new Entry(word.place(), textOf(word), new Scalar(word.place(), null));
        }
        return entriesOf(tree).size() == 1 ? entriesOf(tree).getFirst() : null;
    }

    /** The entries of a map; none for anything else. */
    static List<Entry> entriesOf(@Nullable Tree tree) {
        return tree instanceof Mapping mapping ? mapping.entries() : List.of();
    }

    static List<String> keysOf(@Nullable Tree tree) {
        return entriesOf(tree).stream().map(Entry::key).toList();
    }

    /** The tree if it is a map; otherwise an empty map at this place. */
    static Mapping mappingOf(@Nullable Tree tree, SourcePosition otherwise) {
        return tree instanceof Mapping mapping ? mapping : new Mapping(otherwise, List.of());
    }
}
