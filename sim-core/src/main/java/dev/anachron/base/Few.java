package dev.anachron.base;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Immutable lists that seldom change and are usually empty, such as the faults that slow a process. All processes then
 * share one empty list, and asking whether there is a fault reads no memory of their own.
 */
public final class Few {
    private Few() {}

    /** The list with one more item at its end. */
    public static <T> List<T> with(List<T> few, T more) {
        return Stream.concat(few.stream(), Stream.of(more)).toList();
    }

    /** The list without some of its items. */
    public static <T> List<T> without(List<T> few, Predicate<T> goes) {
        return few.stream().filter(goes.negate()).toList();
    }
}
