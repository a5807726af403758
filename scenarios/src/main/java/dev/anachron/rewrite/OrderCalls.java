package dev.anachron.rewrite;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replaces Java's set and map factories in a rewritten library by ones in insertion order, since
 * Java's own order differs between processes.
 */
public final class OrderCalls {
    private static final ClassValue<Boolean> HAS_IDENTITY = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return type.getMethod("hashCode").isSynthetic();
            } catch (NoSuchMethodException
                    | LinkageError e) { // other methods name classes of a missing jar
                return false;
            }
        }
    };

    private OrderCalls() {}

    /** The code that {@link ClassRewriter} gave the object, if its class has none of its own. */
    @InsteadOf(System.class)
    public static int identityHashCode(@Nullable Object object) {
        return object != null && HAS_IDENTITY.get(object.getClass())
                ? object.hashCode()
                : System.identityHashCode(object);
    }

    @InsteadOf(value = Set.class, method = "of")
    public static Set<Object> setOf(Object[] items) {
        Set<Object> set = copyOf(Arrays.asList(items));
        if (set.size() < items.length) {
            throw new IllegalArgumentException("duplicate element");
        }
        return set;
    }

    /** @param pairs each key, and after it its value */
    public static Map<Object, Object> mapOf(Object[] pairs) {
        Map<Object, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (map.put(Objects.requireNonNull(pairs[i]), Objects.requireNonNull(pairs[i + 1]))
                    != null) {
                throw new IllegalArgumentException("duplicate key: " + pairs[i]);
            }
        }
        return Collections.unmodifiableMap(map);
    }

    @InsteadOf(Map.class)
    public static Map<Object, Object> ofEntries(Map.Entry<?, ?>[] entries) {
        return mapOf(Arrays.stream(entries)
                .flatMap(entry -> List.of(entry.getKey(), entry.getValue()).stream())
                .toArray());
    }

    @InsteadOf(Set.class)
    public static <T> Set<T> copyOf(Collection<T> items) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(List.copyOf(items)));
    }

    @InsteadOf(Map.class)
    public static Map<Object, Object> copyOf(Map<?, ?> map) {
        return ofEntries(map.entrySet().toArray(new Map.Entry<?, ?>[0]));
    }

    @InsteadOf(Collectors.class)
    public static <T> Collector<T, ?, Set<T>> toSet() {
        return Collectors.toCollection(LinkedHashSet::new);
    }

    @InsteadOf(Collectors.class)
    public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.<T>toList(), OrderCalls::copyOf);
    }

    @InsteadOf(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value) {
        return toMap(key, value, (first, other) -> {
            throw new IllegalStateException(
                    "Duplicate key (attempted merging values " + first + " and " + other + ")");
        });
    }

    @InsteadOf(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.toMap(key, value, merge, LinkedHashMap::new);
    }

    @InsteadOf(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value) {
        return Collectors.collectingAndThen(toMap(key, value), OrderCalls::copyOf);
    }

    @InsteadOf(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.collectingAndThen(toMap(key, value, merge), OrderCalls::copyOf);
    }

    @InsteadOf(Collectors.class)
    public static <T, K> Collector<T, ?, Map<K, List<T>>> groupingBy(Function<T, K> key) {
        return groupingBy(key, Collectors.toList());
    }

    @InsteadOf(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<K, V>> groupingBy(
            Function<T, K> key, Collector<T, ?, V> values) {
        return Collectors.groupingBy(key, LinkedHashMap::new, values);
    }
}
