package dev.anachron.engine.process;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * An immutable set of fault numbers, such as of those that currently pause a process. It is a
 * value, so all processes without such a fault share one object: with a thousand nodes, an empty
 * set for each would no longer fit the processor's caches.
 */
public final class ActiveFaults {
    public static final ActiveFaults NONE = new ActiveFaults(new int[0]);

    private final int[] ascending;

    private ActiveFaults(int[] ascending) {
        this.ascending = ascending;
    }

    public boolean isEmpty() {
        return ascending.length == 0;
    }

    public boolean contains(int fault) {
        return Arrays.binarySearch(ascending, fault) >= 0;
    }

    /** The active fault with the greatest number; at least one must be active. */
    int last() {
        return ascending[ascending.length - 1];
    }

    public ActiveFaults with(int fault) {
        if (contains(fault)) {
            return this;
        }
        int[] more = Arrays.copyOf(ascending, ascending.length + 1);
        more[ascending.length] = fault;
        Arrays.sort(more);
        return new ActiveFaults(more);
    }

    public ActiveFaults without(int fault) {
        int[] fewer = IntStream.of(ascending).filter(active -> active != fault).toArray();
        return fewer.length == 0 ? NONE : new ActiveFaults(fewer);
    }

    public void forEach(IntConsumer action) {
        for (int fault : ascending) {
            action.accept(fault);
        }
    }
}
