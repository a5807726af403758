package dev.anachron.trace;

import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.Spliterator;

/**
 * Wraps an {@link Iterable} as a collection, so that it has streams. Its size is found by counting.
 */
final class IterableCollection<T> extends AbstractCollection<T> {
    private final Iterable<T> all;

    IterableCollection(Iterable<T> all) {
        this.all = all;
    }

    @Override
    public Iterator<T> iterator() {
        return all.iterator();
    }

    @Override
    public int size() {
        int size = 0;
        for (T ignored : all) {
            size++;
        }
        return size;
    }

    /** The size may be unknown until all have been read, so that streams must not ask for it. */
    @Override
    public Spliterator<T> spliterator() {
        return all.spliterator();
    }
}
