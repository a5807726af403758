package dev.anachron.load.stored;

import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Adds {@code arrivals: closed} to the clients with a rate in a scenario stored before format 3,
 * when that was their default. Edits tree and text.
 */
final class StoredArrivals {
    private static final String KEY = "arrivals";
    private static final String CLOSED = "closed";
    private static final String RATE = "rate";

    /** The scenario, in which each of these clients says {@code arrivals: closed}. */
    final Mapping closed;

    /** Whether a variant or a sweep sets a rate, which the client itself may lack. */
    private final boolean changesRate;

    /**
     * Where the text needs the new key: the place of the key that follows it, and the place of its
     * map. Sorted from the end of the text.
     */
    private final SortedMap<SourcePosition, SourcePosition> additions =
            new TreeMap<>(Comparator.comparingInt(SourcePosition::line)
                    .thenComparingInt(SourcePosition::column)
                    .reversed());

    StoredArrivals(Mapping root) {
        changesRate = Stream.concat(
                        Tree.entriesOf(root.value("variants")).stream().map(Entry::value),
                        Stream.of(root.section("sweep").section("vary")))
                .flatMap(changes -> Tree.keysOf(changes).stream())
                .anyMatch(path -> path.startsWith("clients.") && path.endsWith("." + RATE));
        closed = root.withEach(entry -> switch (entry.key()) {
            case "variants" -> inside(entry, variant -> inside(variant, this::migrate));
            case "sweep" ->
                inside(
                        entry,
                        part -> part.key().equals("vary") ? inside(part, this::migrate) : part);
            default -> migrate(entry);
        });
    }

    private Entry migrate(Entry entry) {
        List<String> path = Changes.split(entry.key());
        if (!path.getFirst().equals("clients")) {
            return entry;
        }
        return entry.withValue(changeEach(entry.value(), value -> {
            if (path.size() <= 2) {
                return value instanceof Mapping client ? withClosedArrivals(client) : value;
            }
            return path.get(2).equals(KEY) && value.isNothing()
                    ? new Scalar(value.place(), CLOSED)
                    : value;
        }));
    }

    private Mapping withClosedArrivals(Mapping client) {
        Entry rate = client.find(RATE);
        if (client.value(KEY) != null || (rate == null && !changesRate)) {
            return client;
        }
        List<Entry> entries = new ArrayList<>(client.without(KEY).entries());
        int index = rate == null ? 0 : entries.indexOf(rate);
        SourcePosition place =
                entries.isEmpty() ? client.place() : entries.get(index).place();
        entries.add(index, new Entry(place, KEY, new Scalar(place, CLOSED)));
        additions.put(place, client.place());
        return new Mapping(client.place(), entries);
    }

    /** The stored text with the added keys. */
    String added(String text) {
        StringBuilder edit = new StringBuilder(text);
        additions.forEach((key, map) -> edit.insert(
                offset(text, key),
                KEY + ": " + CLOSED
                        + (text.startsWith("{", offset(text, map))
                                ? ", "
                                : "\n" + " ".repeat(Math.max(0, key.column() - 1)))));
        return edit.toString();
    }

    static int offset(String text, SourcePosition place) {
        int start = 0;
        for (int line = 1; line < place.line(); line++) {
            start = text.indexOf('\n', start) + 1;
        }
        return Math.min(text.length(), start + Math.max(0, place.column() - 1));
    }

    /** Changes a value, or each one in lists of values. */
    private static Tree changeEach(Tree tree, UnaryOperator<Tree> change) {
        return tree instanceof Items list
                ? list.withEach(item -> changeEach(item, change))
                : change.apply(tree);
    }

    private static Entry inside(Entry entry, UnaryOperator<Entry> change) {
        return entry.value() instanceof Mapping map ? entry.withValue(map.withEach(change)) : entry;
    }
}
