package dev.anachron.load.yaml;

import dev.anachron.base.Counts;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds and sets the value at a path: {@code cluster.settings.reads}, {@code clients.c1.rate} (a
 * list's item by its name), {@code faults.2.for} (or by its number, from 1), {@code faults.+} (a
 * new item), {@code clients.*.rate} (of {@link AllClients}).
 *
 * <p>A change does not know which keys exist. A misspelt key gets into the tree with the place of
 * the change, and the reader of that section reports it there.
 */
public final class Changes {
    /** Sections whose keys may contain dots. */
    private static final List<String> FLAT = List.of("expect", "published");

    private static final List<String> LISTS = List.of("faults", "script", "clients");

    private final SourcePosition place;
    private final Problems problems;
    private final List<String> path;
    private final Tree value;

    /** The variant that makes the change; empty for other changes. */
    private final String variant;

    private Changes(
            SourcePosition place,
            Problems problems,
            List<String> path,
            Tree value,
            String variant) {
        this.variant = variant;
        this.place = place;
        this.problems = problems;
        this.path = path;
        this.value = value;
    }

    /** The tree with a change; the same tree if the path does not exist. */
    public static Mapping apply(Mapping root, Entry change, Problems problems) {
        return apply(root, change, "", problems);
    }

    /** The tree with a change of this variant. */
    public static Mapping apply(Mapping root, Entry change, String variant, Problems problems) {
        List<String> path = split(change.key());
        if (path.contains("")) {
            problems.add(
                    change.place(),
                    "the path " + Text.quoted(change.key())
                            + " cannot be read; expected keys with dots between them, for example"
                            + " cluster.settings");
            return root;
        }
        int star = path.lastIndexOf(AllClients.STAR);
        if (star >= 0 && !(star == 1 && AllClients.in(path) && path.size() > 2)) {
            problems.add(
                    change.place(),
                    "the path " + Text.quoted(change.key())
                            + " cannot have a * there; expected it only between 'clients' and a key"
                            + " of theirs, for example clients.*.rate");
            return root;
        }
        Changes changes = new Changes(change.place(), problems, path, change.value(), variant);
        return (Mapping) changes.changeAt(root, 0);
    }

    /** The keys of a path. If the path is malformed, one of them is empty. */
    public static List<String> split(String path) {
        List<String> keys = List.of(path.split("\\.", -1));
        if (keys.size() > 2 && FLAT.contains(keys.getFirst())) {
            return List.of(keys.getFirst(), path.substring(keys.getFirst().length() + 1));
        }
        return keys;
    }

    /** Gives a notice for a change that overwrites an earlier one, or a part of it. */
    public static void noticeLosses(List<Entry> written, Problems problems) {
        List<Entry> changes = AllClients.ordered(written);
        for (int later = 1; later < changes.size(); later++) {
            Entry change = changes.get(later);
            List<String> path = split(change.key());
            for (Entry earlier : changes.subList(0, later)) {
                List<String> before = split(earlier.key());
                boolean whole = before.size() > path.size()
                        && before.subList(0, path.size()).equals(path);
                boolean part = path.size() > before.size()
                        && path.subList(0, before.size()).equals(before)
                        && has(earlier.value(), path.subList(before.size(), path.size()));
                if (whole || part) {
                    problems.notice(
                            change.place(),
                            change.key() + " replaces " + (whole ? "" : "a part of ")
                                    + "the earlier change of " + earlier.key());
                }
            }
        }
    }

    private static boolean has(Tree tree, List<String> path) {
        return (tree instanceof Items list && path.getFirst().equals(AllClients.STAR))
                ? list.items().stream()
                        .anyMatch(item -> find(item, path.subList(1, path.size())) != null)
                : find(tree, path) != null;
    }

    /** The entry at a path through maps; null if there is none. */
    static @Nullable Entry find(Tree tree, List<String> path) {
        Entry entry =
                !path.isEmpty() && tree instanceof Mapping map ? map.find(path.getFirst()) : null;
        return entry == null || path.size() == 1
                ? entry
                : find(entry.value(), path.subList(1, path.size()));
    }

    /**
     * The value at a path; null if there is none. A star stands for the first item that has the
     * value.
     */
    public static @Nullable Tree valueAt(@Nullable Tree tree, List<String> path) {
        if (tree == null || path.isEmpty()) {
            return tree;
        }
        List<String> rest = path.subList(1, path.size());
        if (tree instanceof Items list && path.getFirst().equals(AllClients.STAR)) {
            return list.items().stream()
                    .map(item -> valueAt(item, rest))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }
        return valueAt(child(tree, path.getFirst()), rest);
    }

    /**
     * The value of a map's key, or the item of a list with this number or name; null if there is
     * none.
     */
    public static @Nullable Tree child(Tree tree, String key) {
        if (tree instanceof Items list) {
            int number = numberOf(list, key);
            return number == 0 ? null : list.items().get(number - 1);
        }
        return tree instanceof Mapping map ? map.value(key) : null;
    }

    /** This part of the tree with the change at the rest of the path, from the index on. */
    private Tree changeAt(Tree tree, int index) {
        if (index == path.size()) {
            return value;
        }
        String key = path.get(index);
        if (key.equals(AllClients.STAR)) {
            return changeEachClient(tree, index);
        }
        boolean none = tree.isNothing() || Tree.textOf(tree).equals("none");
        if (none && index == 1 && LISTS.contains(path.getFirst()) && key.matches("\\d+")) {
            reportMissing("the scenario has no " + Text.quoted(path.getFirst()));
            return tree;
        }
        if (tree.isNothing() || (key.equals("+") && Tree.textOf(tree).equals("none"))) {
            return changeAt(
                    key.equals("+") ? new Items(place, List.of()) : new Mapping(place, List.of()),
                    index);
        }
        if (tree instanceof Mapping mapping) {
            Entry old = mapping.find(key);
            boolean last = index == path.size() - 1;
            SourcePosition keyPlace = old == null || last ? place : old.place();
            Tree below = old == null ? new Tree.Scalar(place, null) : old.value();
            return mapping.with(new Entry(keyPlace, key, changeAt(below, index + 1)));
        }
        if (tree instanceof Items items) {
            return changeInList(items, index);
        }
        problems.add(
                place,
                "the path goes on with " + Text.quoted(key) + " where " + pathUntil(index) + " is "
                        + tree.kind());
        return tree;
    }

    private Tree changeEachClient(Tree clients, int index) {
        if (!(clients instanceof Items list) || list.items().isEmpty()) {
            problems.add(
                    place,
                    String.join(".", path) + " changes all clients, but there is no list of"
                            + " clients; add one, or delete this change");
            return clients;
        }
        return list.withEach(item -> item instanceof Mapping ? changeAt(item, index + 1) : item);
    }

    private Tree changeInList(Items items, int index) {
        String key = path.get(index);
        if (key.equals("+")) {
            return append(items, index);
        }
        int number = numberOf(items, key);
        if (number > 0) {
            Tree old = items.items().get(number - 1);
            return items.with(number - 1, changeAt(old, index + 1));
        }
        if (!variant.isEmpty() && key.matches("[1-9]\\d*")) {
            reportMissing(pathUntil(index) + " has " + Counts.of(items.items().size(), "item"));
            return items;
        }
        List<String> names = names(items);
        String count = items.items().isEmpty()
                ? "it is empty"
                : "1 to " + items.items().size();
        problems.add(
                place,
                pathUntil(index) + " has no item " + Text.quoted(key) + "; expected a number ("
                        + count + "), + for one more"
                        + (names.isEmpty() ? "" : " or a name (" + String.join(", ", names) + ")")
                        + Nearest.hint(key, names));
        return items;
    }

    private void reportMissing(String reason) {
        problems.add(
                place,
                (variant.isEmpty() ? "this" : "the variant " + Text.quoted(variant)) + " changes "
                        + String.join(".", path) + ", but " + reason
                        + "; delete this change, or put the item back");
    }

    private Tree append(Items items, int index) {
        if (index < path.size() - 1) {
            problems.add(place, "+ stands for a new item; expected it at the end of the path");
            return items;
        }
        List<Tree> longer = new ArrayList<>(items.items());
        longer.addAll(value instanceof Items several ? several.items() : List.of(value));
        return new Items(items.place(), longer);
    }

    /** The number of an item, from 1; 0 if there is none. */
    public static int numberOf(Items items, String key) {
        List<Tree> all = items.items();
        for (int i = 0; i < all.size(); i++) {
            if (key.equals(String.valueOf(i + 1)) || key.equals(nameOf(all.get(i)))) {
                return i + 1;
            }
        }
        return 0;
    }

    public static List<String> names(Items items) {
        return Fields.readEach(items.items(), Changes::nameOf);
    }

    static @Nullable String nameOf(Tree item) {
        return item instanceof Mapping mapping
                        && mapping.value("name") instanceof Tree.Scalar scalar
                ? scalar.text()
                : null;
    }

    /** The path up to an index. */
    private String pathUntil(int index) {
        return String.join(".", path.subList(0, index));
    }
}
