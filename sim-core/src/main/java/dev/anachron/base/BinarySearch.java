package dev.anachron.base;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Searches lists and ranges in which a condition holds from some index on. */
public final class BinarySearch {
    private BinarySearch() {}

    /** The first index from which the condition holds; the size if it never does. */
    public static <T> int firstIndex(List<T> items, Predicate<T> holds) {
        return first(0, items.size(), index -> holds.test(items.get(index)));
    }

    /**
     * The first number in {@code [from, to)} from which the condition holds; {@code to} if it never
     * does.
     */
    public static int first(int from, int to, IntPredicate holds) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (holds.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
