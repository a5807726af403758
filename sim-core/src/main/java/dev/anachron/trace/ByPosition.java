package dev.anachron.trace;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A map from the positions of a log, from 1 on, to items. Logs have few gaps, so a list needs less
 * time and memory than a hash map. Checkers look up every entry of every node here.
 */
public final class ByPosition<T> {
    /** The item at position 1 comes first. Gaps are null; the last item never is. */
    private final List<@Nullable T> items = new ArrayList<>();

    /** The item at that position; null if there is none. */
    public @Nullable T get(long position) {
        return position < 1 || position > items.size() ? null : items.get((int) position - 1);
    }

    public void put(long position, T item) {
        while (items.size() < position - 1) {
            items.add(null);
        }
        if (items.size() < position) {
            items.add(item);
        } else {
            items.set((int) position - 1, item);
        }
    }

    /**
     * Puts the item there and returns null if the position is free; else returns the item that is
     * there.
     */
    public @Nullable T putIfAbsent(long position, T item) {
        T existing = get(position);
        if (existing == null) {
            put(position, item);
        }
        return existing;
    }

    /**
     * A view of the items from one position up to another, without the latter. There must be no
     * gap.
     */
    List<T> between(long from, long to) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return Objects.requireNonNull(ByPosition.this.get(from + index));
            }

            @Override
            public int size() {
                return (int) (to - from);
            }
        };
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /** The last position with an item; 0 if there is none. */
    public long last() {
        return items.size();
    }

    /** Removes the items at that position and after it. */
    public void removeFrom(long position) {
        if (position <= items.size()) {
            items.subList((int) Math.max(0, position - 1), items.size()).clear();
            dropEmptyEnd();
        }
    }

    /** Removes the items at that position and before it. */
    public void removeUpTo(long position) {
        int end = (int) Math.min(position, items.size());
        for (int i = 0; i < end; i++) {
            items.set(i, null);
        }
        dropEmptyEnd();
    }

    private void dropEmptyEnd() {
        while (!items.isEmpty() && items.getLast() == null) {
            items.removeLast();
        }
    }

    /** A copy that later changes of this map do not affect. */
    public ByPosition<T> copy() {
        ByPosition<T> copy = new ByPosition<>();
        copy.items.addAll(items);
        return copy;
    }
}
