package dev.anachron.base.crdt;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable AVL tree whose changed copies share all nodes but those on one path (Driscoll and
 * others, "Making data structures persistent", 1989). Messages and disks keep thousands of a
 * replica's states, which differ in few keys.
 */
@SuppressWarnings("JdkObsolete") // the records that hold it have published this type
final class PersistentMap<K extends Comparable<K>, V> extends AbstractMap<K, V>
        implements SortedMap<K, V> {
    private final @Nullable Node<K, V> root;
    private final int size;

    private record Node<K, V>(
            Map.Entry<K, V> entry,
            @Nullable Node<K, V> left,
            @Nullable Node<K, V> right,
            int height) {}

    private PersistentMap(@Nullable Node<K, V> root, int size) {
        this.root = root;
        this.size = size;
    }

    static <K extends Comparable<K>, V> PersistentMap<K, V> of(SortedMap<K, V> map) {
        if (map instanceof PersistentMap<K, V> same) {
            return same;
        }
        PersistentMap<K, V> copy = new PersistentMap<>(null, 0);
        for (Map.Entry<K, V> entry : map.entrySet()) {
            copy = copy.with(entry.getKey(), entry.getValue());
        }
        return copy;
    }

    PersistentMap<K, V> with(K key, V value) {
        V old = find(key);
        return value.equals(old)
                ? this
                : new PersistentMap<>(
                        inserted(root, new SimpleImmutableEntry<>(key, value)),
                        old == null ? size + 1 : size);
    }

    PersistentMap<K, V> without(K key) {
        return find(key) == null ? this : new PersistentMap<>(removed(root, key), size - 1);
    }

    /** The greatest keys of this map, in ascending order. */
    List<K> lastKeys(int most) {
        List<K> keys = new ArrayList<>();
        addLastKeys(root, most, keys);
        Collections.reverse(keys);
        return keys;
    }

    private void addLastKeys(@Nullable Node<K, V> node, int most, List<K> keys) {
        if (node != null) {
            addLastKeys(node.right, most, keys);
            if (keys.size() < most) {
                keys.add(node.entry.getKey());
                addLastKeys(node.left, most, keys);
            }
        }
    }

    /**
     * The entries, in order, that may differ in the other map: all but the subtrees that both maps
     * share.
     */
    List<Map.Entry<K, V>> unshared(PersistentMap<K, V> other) {
        List<Map.Entry<K, V>> entries = new ArrayList<>();
        unshared(root, other, entries);
        return entries;
    }

    @SuppressWarnings(
            "ReferenceEquality") // equal subtrees would take as long to compare as to visit
    private void unshared(
            @Nullable Node<K, V> node, PersistentMap<K, V> other, List<Map.Entry<K, V>> entries) {
        if (node != null && other.nodeOf(node.entry.getKey()) != node) {
            unshared(node.left, other, entries);
            entries.add(node.entry);
            unshared(node.right, other, entries);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // a map with keys of another type fails as in TreeMap
    public boolean equals(@Nullable Object other) {
        return other instanceof PersistentMap<?, ?> map
                ? size == map.size
                        && unshared((PersistentMap<K, V>) map).stream()
                                .allMatch(entry -> entry.getValue().equals(map.get(entry.getKey())))
                : super.equals(other);
    }

    @Override
    @SuppressWarnings("RedundantOverride") // equal maps have the hash that every map has
    public int hashCode() {
        return super.hashCode();
    }

    private Node<K, V> inserted(@Nullable Node<K, V> node, Map.Entry<K, V> entry) {
        if (node == null) {
            return node(null, entry, null);
        }
        int order = entry.getKey().compareTo(node.entry.getKey());
        if (order == 0) {
            return node(node.left, entry, node.right);
        }
        return order < 0
                ? balanced(inserted(node.left, entry), node.entry, node.right)
                : balanced(node.left, node.entry, inserted(node.right, entry));
    }

    private @Nullable Node<K, V> removed(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.entry.getKey());
        if (order != 0) {
            return order < 0
                    ? balanced(removed(node.left, key), node.entry, node.right)
                    : balanced(node.left, node.entry, removed(node.right, key));
        }
        Node<K, V> next = node.right;
        if (next == null) {
            return node.left;
        }
        while (next.left != null) {
            next = next.left;
        }
        return balanced(node.left, next.entry, removed(node.right, next.entry.getKey()));
    }

    private Node<K, V> balanced(
            @Nullable Node<K, V> left, Map.Entry<K, V> entry, @Nullable Node<K, V> right) {
        if (left != null && left.height > height(right) + 1) {
            Node<K, V> inner = left.right;
            return inner != null && inner.height > height(left.left)
                    ? node(
                            node(left.left, left.entry, inner.left),
                            inner.entry,
                            node(inner.right, entry, right))
                    : node(left.left, left.entry, node(inner, entry, right));
        }
        if (right != null && right.height > height(left) + 1) {
            Node<K, V> inner = right.left;
            return inner != null && inner.height > height(right.right)
                    ? node(
                            node(left, entry, inner.left),
                            inner.entry,
                            node(inner.right, right.entry, right.right))
                    : node(node(left, entry, inner), right.entry, right.right);
        }
        return node(left, entry, right);
    }

    private Node<K, V> node(
            @Nullable Node<K, V> left, Map.Entry<K, V> entry, @Nullable Node<K, V> right) {
        return new Node<>(entry, left, right, 1 + Math.max(height(left), height(right)));
    }

    private int height(@Nullable Node<K, V> node) {
        return node == null ? 0 : node.height;
    }

    private @Nullable V find(K key) {
        Node<K, V> node = nodeOf(key);
        return node == null ? null : node.entry.getValue();
    }

    private @Nullable Node<K, V> nodeOf(K key) {
        Node<K, V> node = root;
        while (node != null) {
            int order = key.compareTo(node.entry.getKey());
            if (order == 0) {
                return node;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    @Override
    @SuppressWarnings("unchecked") // a key of another type fails as in TreeMap
    public @Nullable V get(Object key) {
        return find((K) key);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return new InOrder();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private final class InOrder implements Iterator<Map.Entry<K, V>> {
        private final Deque<Node<K, V>> path = new ArrayDeque<>();

        InOrder() {
            descend(root);
        }

        private void descend(@Nullable Node<K, V> from) {
            for (Node<K, V> node = from; node != null; node = node.left) {
                path.push(node);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Map.Entry<K, V> next() {
            Node<K, V> node = path.pop();
            descend(node.right);
            return node.entry;
        }
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
        return copy().subMap(from, to);
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
        return copy().headMap(to);
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
        return copy().tailMap(from);
    }

    @Override
    public K firstKey() {
        return new InOrder().next().getKey();
    }

    @Override
    public K lastKey() {
        return copy().lastKey();
    }

    private SortedMap<K, V> copy() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this));
    }
}
