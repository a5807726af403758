package dev.anachron.generated;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.yaml.Problem;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A scenario as a tree of maps, lists and scalars, from which single entries can be removed. */
public final class Document {
    private static final Pattern PLAIN = Pattern.compile("[\\w-][\\w .%/*=+<>-]*");

    private final Map<String, Object> root;
    private final StringBuilder yaml = new StringBuilder();
    private final List<Entry> entries = new ArrayList<>();
    private int line = 1;
    private int lineStart;
    private @Nullable Loaded loaded;

    /**
     * An entry of a map or an item of a list.
     *
     * @param path the keys and indexes that lead to it
     */
    record Entry(List<Object> path, int line, int firstColumn, int lastColumn) {}

    Document(Map<String, Object> root) {
        this.root = new LinkedHashMap<>(root);
        root.forEach(this::section);
    }

    public String yaml() {
        return yaml.toString();
    }

    public Loaded load() throws InvalidScenarioException {
        if (loaded == null) {
            loaded = ScenarioLoader.load(new Source("generated.yaml", yaml()), Overrides.NONE);
        }
        return loaded;
    }

    /** Null if the loader does not accept it. */
    @Nullable
    Setup setup() {
        try {
            return load().scenario().variants().get(0).setup();
        } catch (InvalidScenarioException | RuntimeException refused) {
            return null;
        }
    }

    /** All entries, the outer ones first. */
    List<Entry> entries() {
        return entries.stream()
                .sorted(Comparator.comparingInt(one -> one.path.size()))
                .toList();
    }

    /** The innermost entry at the place of a problem. */
    Optional<Entry> at(Problem problem) {
        return entries.stream()
                .filter(one -> one.line == problem.line()
                        && one.firstColumn <= problem.column()
                        && problem.column() <= one.lastColumn)
                .findFirst();
    }

    public Document with(String key, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(root);
        more.put(key, value);
        return new Document(more);
    }

    /** With more items in a list at the top. */
    Document adding(String key, List<?> items) {
        List<Object> all = new ArrayList<>((List<?>) root.getOrDefault(key, List.of()));
        all.addAll(items);
        return with(key, all);
    }

    Document without(List<Entry> gone) {
        List<List<Object>> paths = gone.stream().map(Entry::path).toList();
        return new Document(prunedMap(root, List.of(), paths::contains));
    }

    /** The value of an entry. */
    Object value(List<Object> path) {
        Object tree = root;
        for (Object step : path) {
            tree = Objects.requireNonNull(
                    tree instanceof List<?> list
                            ? list.get((Integer) step)
                            : ((Map<?, ?>) tree).get(step));
        }
        return tree;
    }

    private static Map<String, Object> prunedMap(
            Map<?, ?> map, List<Object> path, Predicate<List<Object>> gone) {
        Map<String, Object> kept = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            if (!gone.test(below(path, key))) {
                kept.put(key.toString(), pruned(value, below(path, key), gone));
            }
        });
        return kept;
    }

    private static Object pruned(Object tree, List<Object> path, Predicate<List<Object>> gone) {
        if (tree instanceof List<?> list) {
            List<Object> kept = new ArrayList<>();
            for (int i = 0; i < list.size(); i++) {
                if (!gone.test(below(path, i))) {
                    kept.add(pruned(list.get(i), below(path, i), gone));
                }
            }
            return kept;
        }
        return tree instanceof Map<?, ?> map ? prunedMap(map, path, gone) : tree;
    }

    private static List<Object> below(List<Object> path, Object step) {
        List<Object> longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }

    // Writing: one line for each key at the top, and for each item of a list there

    private void section(String key, Object value) {
        if (value instanceof List<?> items && !items.isEmpty()) {
            yaml.append(key).append(':');
            entries.add(new Entry(List.of(key), line, 1, column()));
            endLine();
            for (int i = 0; i < items.size(); i++) {
                entry("  - ", items.get(i), List.of(key, i));
                endLine();
            }
        } else {
            entry(key + ": ", value, List.of(key));
            endLine();
        }
    }

    private void entry(String prefix, Object value, List<Object> path) {
        int first = column();
        yaml.append(prefix);
        String separator = "";
        if (value instanceof Map<?, ?> map) {
            yaml.append("{ ");
            for (Map.Entry<?, ?> one : map.entrySet()) {
                yaml.append(separator);
                entry(one.getKey() + ": ", one.getValue(), below(path, one.getKey()));
                separator = ", ";
            }
            yaml.append(" }");
        } else if (value instanceof List<?> list) {
            yaml.append('[');
            for (int i = 0; i < list.size(); i++) {
                yaml.append(separator);
                entry("", list.get(i), below(path, i));
                separator = ", ";
            }
            yaml.append(']');
        } else {
            String text = value.toString();
            yaml.append(PLAIN.matcher(text).matches() ? text : '"' + text + '"');
        }
        entries.add(new Entry(path, line, first, column() - 1));
    }

    private int column() {
        return yaml.length() - lineStart + 1;
    }

    private void endLine() {
        yaml.append('\n');
        line++;
        lineStart = yaml.length();
    }

    @Override
    public String toString() {
        return yaml();
    }
}
