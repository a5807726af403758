package dev.anachron.histories.event;

import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.EdnReader;
import dev.anachron.text.MalformedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@code :value} of an event of {@code jepsen.nemesis}: a list of target nodes, a result
 * per node, or a <i>grudge</i>, which maps each node to the nodes whose messages it drops in a
 * partition.
 */
final class NemesisValue {
    private static final String OLD_GRUDGE_PREFIX = "Cut off ";
    private static final int MAX_TEXT_LENGTH = 80;

    private final @Nullable Edn value;

    NemesisValue(@Nullable Edn value) {
        this.value = value instanceof Edn.Nil ? null : value;
    }

    /** The value as text, without quotation marks; empty for none. */
    String name() {
        return value == null ? "" : value.name();
    }

    /** Whether the nemesis answered that it did nothing. */
    boolean isRefusal() {
        return name().equals("no-target") || name().startsWith("nemesis already disrupting");
    }

    /** The nodes that the value lists without results. */
    List<String> targets() {
        List<Edn> items = value instanceof Edn.Str ? List.of(value) : items(value);
        boolean names = items.stream()
                .noneMatch(item -> item instanceof Edn.Fields
                        || isCollection(item)
                        || item.name().contains(" "));
        return names ? items.stream().map(Edn::name).toList() : List.of();
    }

    SortedSet<String> nodes() {
        return new TreeSet<>(value instanceof Edn.Fields map ? byNode(map).keySet() : targets());
    }

    /** The first word of each node's result, as in {@code {"n1" [:killed "java"]}}. */
    List<String> results() {
        return value instanceof Edn.Fields map
                ? byNode(map).values().stream()
                        .map(edn -> items(edn).stream().findFirst().orElse(edn).name())
                        .toList()
                : List.of();
    }

    /** By node, the nodes whose messages it drops; empty if the value is no grudge. */
    SortedMap<String, SortedSet<String>> grudge() {
        List<Edn> items = items(value);
        Edn marked = items.size() == 2 && items.get(0).name().equals("isolated")
                ? items.get(1)
                : oldGrudge();
        SortedMap<String, SortedSet<String>> grudge = new TreeMap<>();
        if ((marked == null ? value : marked) instanceof Edn.Fields map
                && byNode(map).values().stream().allMatch(NemesisValue::isCollection)) {
            byNode(map).forEach((node, others) -> grudge.put(node, names(others)));
        }
        return marked != null || grudge.values().stream().allMatch(grudge.keySet()::containsAll)
                ? grudge
                : new TreeMap<>();
    }

    private @Nullable Edn oldGrudge() {
        if (!name().startsWith(OLD_GRUDGE_PREFIX)) {
            return null;
        }
        try {
            List<Edn> values =
                    EdnReader.first(1, name().substring(OLD_GRUDGE_PREFIX.length()), 1, 1);
            return values.isEmpty() ? null : values.getFirst();
        } catch (MalformedException e) {
            return null; // shown as it is
        }
    }

    /** {@code n1 n2 | n3}, {@code n1 n2}, or the value as it is. */
    String text() {
        SortedMap<String, SortedSet<String>> grudge = grudge();
        if (!grudge.isEmpty()) {
            return sides(grudge);
        }
        String text = nodes().isEmpty() ? name() : String.join(" ", nodes());
        return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "…";
    }

    private static String sides(SortedMap<String, SortedSet<String>> grudge) {
        Map<Set<String>, List<String>> sides = new LinkedHashMap<>();
        grudge.forEach((node, dropped) ->
                sides.computeIfAbsent(dropped, _ -> new ArrayList<>()).add(node));
        boolean complete = sides.entrySet().stream()
                .allMatch(side -> grudge.keySet().containsAll(side.getKey())
                        && side.getKey().size() + side.getValue().size() == grudge.size());
        return sides.entrySet().stream()
                .filter(side -> !side.getKey().isEmpty())
                .map(side -> String.join(" ", side.getValue())
                        + (complete ? "" : " cut from " + String.join(" ", side.getKey())))
                .collect(Collectors.joining(complete ? " | " : ", "));
    }

    private static SortedMap<String, Edn> byNode(Edn.Fields map) {
        SortedMap<String, Edn> byNode = new TreeMap<>();
        for (int i = 0; i < map.size(); i++) {
            byNode.put(map.key(i).name(), map.value(i));
        }
        return byNode;
    }

    private static SortedSet<String> names(Edn nodes) {
        return new TreeSet<>(items(nodes).stream().map(Edn::name).toList());
    }

    private static boolean isCollection(Edn value) {
        return value instanceof Edn.Vec || value instanceof Edn.Members;
    }

    private static List<Edn> items(@Nullable Edn value) {
        return switch (value) {
            case Edn.Vec list -> list.items();
            case Edn.Members set -> set.items();
            case null, default -> List.of();
        };
    }
}
