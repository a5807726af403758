package dev.anachron.load.yaml;

import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** YAML as a value that has the place of each of its parts. */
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

        /**
         * A copy of the map with this entry, which replaces the entry of the same key or else comes last.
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

        public Mapping without(String key) {
            return new Mapping(
                    place,
                    entries.stream().filter(entry -> !entry.key().equals(key)).toList());
        }
    }

    /** A key with its place and value. */
    record Entry(SourcePosition place, String key, Tree value) {}

    /** Whether this is an empty value. */
    default boolean isNothing() {
        return this instanceof Scalar scalar && scalar.text() == null;
    }

    /** The text of a single value; empty for anything else. */
    static String textOf(@Nullable Tree tree) {
        return tree instanceof Scalar scalar && scalar.text() != null ? scalar.text() : "";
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
