package dev.anachron.load.yaml;

import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Expands paths with a star, such as {@code clients.*.rate}, and orders changes so that one for a
 * single client wins over one for all.
 */
public final class AllClients {
    static final String SECTION = "clients";
    public static final String STAR = "*";

    private AllClients() {}

    /** Whether the path is about every client. */
    public static boolean in(List<String> path) {
        return isOfClient(path) && path.get(1).equals(STAR);
    }

    private static boolean isOfClient(List<String> path) {
        return path.size() >= 2 && path.getFirst().equals(SECTION);
    }

    /**
     * Replaces the star in {@code path} by the client that {@code other} names. Without a star or
     * such a client, the path stays as it is.
     */
    public static String narrowed(String path, String other) {
        List<String> keys = Changes.split(path);
        List<String> others = Changes.split(other);
        return in(keys) && isOfClient(others) ? forClient(keys, others.get(1)) : path;
    }

    /** The path of each client that a path is about; the path itself if it has no star. */
    public static List<String> expanded(Mapping root, String path) {
        List<String> keys = Changes.split(path);
        return in(keys)
                        && root.value(SECTION) instanceof Items list
                        && !list.items().isEmpty()
                ? IntStream.rangeClosed(1, list.items().size())
                        .mapToObj(number -> forClient(keys, String.valueOf(number)))
                        .toList()
                : List.of(path);
    }

    private static String forClient(List<String> path, String client) {
        List<String> keys = new ArrayList<>(path);
        keys.set(1, client);
        return String.join(".", keys);
    }

    /**
     * These changes in the order in which to apply them. A star also reaches clients that the
     * changes add, and a value for one client always wins over it.
     */
    public static List<Entry> steps(List<Entry> changes) {
        List<Entry> all = new ArrayList<>(changes);
        for (Entry star : changes) {
            List<String> path = Changes.split(star.key());
            if (in(path)) {
                all.addAll(0, ownValues(path, changes));
            }
        }
        return ordered(all);
    }

    /** First the changes that decide which clients exist, then those of all, then those of one. */
    static List<Entry> ordered(List<Entry> changes) {
        return changes.stream().anyMatch(change -> in(Changes.split(change.key())))
                ? changes.stream()
                        .sorted(Comparator.comparingInt(AllClients::rank))
                        .toList()
                : changes;
    }

    private static int rank(Entry change) {
        List<String> path = Changes.split(change.key());
        return in(path) ? 1 : isOfClient(path) && path.size() > 2 ? 2 : 0;
    }

    /**
     * The values at this path of the clients that are added or replaced, as changes of their own.
     */
    private static List<Entry> ownValues(List<String> path, List<Entry> changes) {
        List<Entry> own = new ArrayList<>();
        for (Entry change : changes) {
            if (rank(change) > 0 || !isOfClient(Changes.split(change.key()))) {
                continue;
            }
            Tree written = change.value();
            for (Tree client : written instanceof Items list ? list.items() : List.of(written)) {
                String name = Changes.nameOf(client);
                Entry value = Changes.find(client, path.subList(2, path.size()));
                if (name != null && value != null) {
                    own.add(new Entry(value.place(), forClient(path, name), value.value()));
                }
            }
        }
        return own;
    }
}
