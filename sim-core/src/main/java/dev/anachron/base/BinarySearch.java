package dev.anachron.base;

import java.util.List;
import java.util.function.Predicate;

/** Searches lists in which a condition holds from some index on. */
public final class BinarySearch {
    private BinarySearch() {}

    /** The first index from which the condition holds; the size if it never does. */
    public static <T> int firstIndex(List<T> items, Predicate<T> holds) {
        int low = 0;
        int high = items.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (holds.test(items.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
