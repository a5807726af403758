package dev.anachron.check.register;

import dev.anachron.base.BinarySearch;
import dev.anachron.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the latest operation by one time, among those whose other time has passed: the write that
 * began last, of all that had ended by 2 s.
 */
final class Latest {
    private final long[] cutoffNanos;
    private final Operation[] latest;

    /**
     * Indexes the operations.
     *
     * @param cutoffTime the time of an operation that {@link #upTo} compares with its argument
     * @param rankTime the time that decides which operation is the latest
     */
    Latest(
            List<Operation> operations,
            ToLongFunction<Operation> cutoffTime,
            ToLongFunction<Operation> rankTime) {
        latest = operations.toArray(new Operation[0]);
        Arrays.sort(latest, Comparator.comparingLong(cutoffTime));
        cutoffNanos = new long[latest.length];
        for (int i = 0; i < latest.length; i++) {
            cutoffNanos[i] = cutoffTime.applyAsLong(latest[i]);
            if (i > 0 && rankTime.applyAsLong(latest[i - 1]) > rankTime.applyAsLong(latest[i])) {
                latest[i] = latest[i - 1];
            }
        }
    }

    /** The latest operation up to and including that moment; null if there is none. */
    @Nullable
    Operation upTo(long nanos) {
        int count = BinarySearch.first(0, cutoffNanos.length, i -> cutoffNanos[i] > nanos);
        return count == 0 ? null : latest[count - 1];
    }
}
