package dev.anachron.player;

import java.util.AbstractList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable collection as a list. The collection is copied only if an item is read, and most
 * steps of a long run are never read.
 */
final class LazyList<T> extends AbstractList<T> {
    private final Collection<T> source;
    private @Nullable List<T> copy;

    LazyList(Collection<T> source) {
        this.source = source;
    }

    @Override
    public T get(int index) {
        if (copy == null) {
            copy = List.copyOf(source);
        }
        return copy.get(index);
    }

    @Override
    public void forEach(Consumer<? super T> action) {
        source.forEach(action);
    }

    @Override
    public int size() {
        return source.size();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same source needs no comparison
    public boolean equals(@Nullable Object other) {
        return (other instanceof LazyList<?> lazy && source == lazy.source)
                || (other instanceof List<?> list && size() == list.size() && super.equals(other));
    }

    @Override
    @SuppressWarnings("RedundantOverride") // equal lists have the hash that every list has
    public int hashCode() {
        return super.hashCode();
    }
}
