package dev.anachron.trace;

import dev.anachron.spi.Fact;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A table with one item for each kind of fact. Protocols note few kinds, so a linear search is
 * faster than hashing. It is done for every fact of a run.
 */
public final class ByFact<T> {
    private Class<?>[] kinds = {};
    private Object[] items = {};

    /** The item for the kind of this fact; created if there is none yet. */
    @SuppressWarnings("unchecked") // each kind is stored with its own item
    public T of(Fact fact, Function<Fact, T> create) {
        Class<?> kind = fact.getClass();
        for (int i = 0; i < kinds.length; i++) {
            if (kinds[i] == kind) {
                return (T) items[i];
            }
        }
        T item = create.apply(fact);
        kinds = Arrays.copyOf(kinds, kinds.length + 1);
        items = Arrays.copyOf(items, kinds.length);
        kinds[kinds.length - 1] = kind;
        items[kinds.length - 1] = item;
        return item;
    }

    /** The item for a kind; null if there is none. */
    @Nullable
    @SuppressWarnings("unchecked") // as above
    T find(Class<? extends Fact> kind) {
        int at = Arrays.asList(kinds).indexOf(kind);
        return at < 0 ? null : (T) items[at];
    }
}
