package dev.anachron.check.order.ambiguous.search;

import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;

/**
 * Lets a {@link SerializationSearch} turn back early. It knows the sum that each operation must
 * find in a counter that only grows. Once the counter exceeds the sum of an operation that is not
 * placed yet, the search cannot succeed.
 */
final class AwaitedSums {
    private final Dependencies deps;

    /** The operations with such a sum, by their objects and then by their sums. */
    private final int[] waiting;

    /** By operation, one more than its index in {@link #waiting}; 0 for the others. */
    private final int[] rank;

    /** By object, the index of its first operation in {@link #waiting}. */
    private final int[] begin;

    private final BitSet placed = new BitSet();

    AwaitedSums(Serialization goal) {
        this.deps = goal.order().dependencies();
        this.waiting = Arrays.stream(deps.select(i -> goal.judges(i) && tellsSum(i)))
                .boxed()
                .sorted(Comparator.comparingInt(deps::object).thenComparingLong(this::sumBefore))
                .mapToInt(Integer::intValue)
                .toArray();
        this.rank = new int[deps.size()];
        this.begin = new int[deps.objects()];
        Arrays.fill(begin, waiting.length);
        for (int at = waiting.length - 1; at >= 0; at--) {
            rank[waiting[at]] = at + 1;
            begin[deps.object(waiting[at])] = at;
        }
    }

    private boolean tellsSum(int index) {
        Operation operation = deps.operation(index);
        return Growth.of(deps.kind(deps.object(index))) == Growth.SUM
                && operation.ok()
                && operation.command().answers()
                && (operation.value() instanceof Value.Int
                        || (operation.isRead() && operation.value().equals(Value.NIL)));
    }

    private long sumBefore(int index) {
        return Operations.sum(deps.operation(index)) - Operations.delta(deps.operation(index));
    }

    void setPlaced(int operation, boolean isPlaced) {
        if (rank[operation] > 0) {
            placed.set(rank[operation] - 1, isPlaced);
        }
    }

    /** Whether an object holds more than some operation that is not placed yet must find. */
    boolean arePassed(int object, Value held) {
        int next = placed.nextClearBit(begin[object]);
        return next < waiting.length
                && deps.object(waiting[next]) == object
                && sumBefore(waiting[next]) < Operations.number(held);
    }

    /** Whether an object has such sums. */
    boolean existFor(int object) {
        return begin[object] < waiting.length;
    }
}
