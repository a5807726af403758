package dev.anachron.base;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Single steps over a collection, without the opening and closing of a stream around them.
 *
 * <p>Every method follows the order of the collection, and every list that is returned is
 * unmodifiable. Work of several steps reads better as a stream.
 */
public final class Lists {
    private Lists() {}

    /** The items that pass the test. */
    public static <T> List<T> filter(Collection<T> items, Predicate<? super T> test) {
        return items.stream().filter(test).toList();
    }

    /** The first item that passes the test. */
    public static <T> Optional<T> first(Collection<T> items, Predicate<? super T> test) {
        return items.stream().filter(test).findFirst();
    }

    /** The last item that passes the test. */
    public static <T> Optional<T> last(Collection<T> items, Predicate<? super T> test) {
        return items.stream().filter(test).reduce((_, later) -> later);
    }

    /** The number of items that pass the test. */
    public static <T> long count(Collection<T> items, Predicate<? super T> test) {
        return items.stream().filter(test).count();
    }

    /** The smallest of the items' numbers, or nothing if there is no item. */
    public static <T> OptionalLong min(Collection<T> items, ToLongFunction<? super T> number) {
        return items.stream().mapToLong(number).min();
    }

    /** The largest of the items' numbers, or nothing if there is no item. */
    public static <T> OptionalLong max(Collection<T> items, ToLongFunction<? super T> number) {
        return items.stream().mapToLong(number).max();
    }

    /** The function's result for each item. */
    public static <T, R> List<R> map(Collection<T> items, Function<? super T, R> function) {
        return items.stream().map(function).toList();
    }

    /** The parts of all items in one list. */
    public static <T, R> List<R> flatMap(
            Collection<T> items, Function<? super T, Collection<R>> parts) {
        return items.stream().flatMap(item -> parts.apply(item).stream()).toList();
    }

    /** The items in the given order. Items that tie keep their order. */
    public static <T> List<T> sorted(Collection<T> items, Comparator<? super T> order) {
        return items.stream().sorted(order).toList();
    }

    /** The items of the first collection, then the items of the second. */
    public static <T> List<T> concat(
            Collection<? extends T> first, Collection<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }

    /** The text of each item, with the separator between two texts. */
    public static <T> String join(
            String separator, Collection<T> items, Function<? super T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }
}
