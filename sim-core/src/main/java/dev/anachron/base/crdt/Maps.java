package dev.anachron.base.crdt;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BinaryOperator;

/**
 * Changes and merges immutable maps key by key. A result shares the memory of the entries that
 * stay.
 */
public final class Maps {
    private Maps() {}

    public static <K extends Comparable<K>, V> SortedMap<K, V> copyOf(SortedMap<K, V> map) {
        return PersistentMap.of(map);
    }

    /** With one more entry, whose value is merged with the old one if the key has one. */
    public static <K extends Comparable<K>, V> SortedMap<K, V> with(
            SortedMap<K, V> map, K key, V value, BinaryOperator<V> merge) {
        V old = map.get(key);
        return PersistentMap.of(map).with(key, old == null ? value : merge.apply(old, value));
    }

    public static <K extends Comparable<K>, V> SortedMap<K, V> without(SortedMap<K, V> map, K key) {
        return PersistentMap.of(map).without(key);
    }

    /** The greatest keys, in order. */
    public static <K extends Comparable<K>, V> List<K> lastKeys(SortedMap<K, V> map, int most) {
        return PersistentMap.of(map).lastKeys(most);
    }

    /** Merging a value with itself must not change it. */
    public static <K extends Comparable<K>, V> SortedMap<K, V> union(
            SortedMap<K, V> map, SortedMap<K, V> other, BinaryOperator<V> merge) {
        SortedMap<K, V> both = copyOf(map);
        for (Map.Entry<K, V> entry : changes(map, other)) {
            both = with(both, entry.getKey(), entry.getValue(), merge);
        }
        // Replicas that agree then share one tree, so their next merge has nothing to visit.
        return both.equals(other) ? copyOf(other) : both;
    }

    /** The entries of a map that an earlier one lacks, or has with another value. */
    public static <K extends Comparable<K>, V> List<Map.Entry<K, V>> changes(
            SortedMap<K, V> before, SortedMap<K, V> after) {
        return PersistentMap.of(after).unshared(PersistentMap.of(before)).stream()
                .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
                .toList();
    }
}
