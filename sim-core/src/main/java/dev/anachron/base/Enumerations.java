package dev.anachron.base;

import java.util.List;

/** Lists in sentences. */
public final class Enumerations {
    private Enumerations() {}

    /** {@code a, b and c}. */
    public static String all(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** {@code a, b and 5 more}; only commas if there are no more. */
    public static String first(int count, List<String> names) {
        int more = names.size() - count;
        return more > 0
                ? String.join(", ", names.subList(0, count)) + " and " + more + " more"
                : String.join(", ", names);
    }
}
