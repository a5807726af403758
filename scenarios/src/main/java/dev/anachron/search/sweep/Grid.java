package dev.anachron.search.sweep;

import java.util.ArrayList;
import java.util.List;

/**
 * The combinations of the values of some settings. Settings with one value apply to all of them.
 * The first setting varies slowest.
 *
 * @param fixed the options with one value, each as {@code path=value}
 * @param choices the combinations; a single empty one if nothing varies
 */
public record Grid(List<String> fixed, List<List<String>> choices) {
    /** The most combinations. */
    public static final int MOST = 10_000;

    public Grid {
        fixed = List.copyOf(fixed);
        choices = List.copyOf(choices);
    }

    /** @param settings for each, its values as {@code path=value} */
    public static Grid of(List<List<String>> settings) {
        List<String> fixed = new ArrayList<>();
        List<List<String>> choices = List.of(List.of());
        for (List<String> values : settings) {
            if (values.size() == 1) {
                fixed.add(values.getFirst());
            } else {
                choices = product(choices, values);
            }
        }
        return new Grid(fixed, choices);
    }

    /** All {@code path=value} options of a combination: the fixed ones, then its own. */
    public List<String> sets(List<String> choice) {
        List<String> sets = new ArrayList<>(fixed);
        sets.addAll(choice);
        return sets;
    }

    private static List<List<String>> product(List<List<String>> choices, List<String> values) {
        List<List<String>> product = new ArrayList<>();
        for (List<String> choice : choices) {
            for (String value : values) {
                List<String> longer = new ArrayList<>(choice);
                longer.add(value);
                product.add(List.copyOf(longer));
            }
        }
        return product;
    }

    /**
     * One {@code path=value} for each value. Commas in brackets, braces and quotes do not separate
     * values.
     */
    static List<String> values(String set) {
        int equalsAt = set.indexOf('=');
        String prefix = set.substring(0, equalsAt + 1);
        List<String> values = new ArrayList<>();
        int depth = 0;
        char quote = 0;
        int from = equalsAt + 1;
        for (int i = from; equalsAt > 0 && i < set.length(); i++) {
            char letter = set.charAt(i);
            if (quote != 0) {
                quote = letter == quote ? 0 : quote;
            } else if (letter == '"' || letter == '\'') {
                quote = letter;
            } else if (letter == '[' || letter == '{' || letter == '(') {
                depth++;
            } else if (letter == ']' || letter == '}' || letter == ')') {
                depth--;
            } else if (letter == ',' && depth == 0) {
                values.add(prefix + set.substring(from, i).strip());
                from = i + 1;
            }
        }
        values.add(values.isEmpty() ? set : prefix + set.substring(from).strip());
        // A value that is given twice counts once, so that no two runs of a sweep are equal.
        return values.stream().distinct().toList();
    }

    static String path(String set) {
        return set.substring(0, Math.max(0, set.indexOf('=')));
    }
}
