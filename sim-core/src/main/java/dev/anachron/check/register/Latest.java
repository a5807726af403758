package dev.anachron.check.register;

import dev.anachron.base.BinarySearch;
import dev.anachron.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Finds the latest of all operations up to some moment. */
final class Latest {
    private final long[] at;
    private final Operation[] latest;

    /**
     * Prepares the search.
     *
     * @param moment the time by which the operations are selected
     * @param what the time by which the latest one is determined
     */
    Latest(
            List<Operation> operations,
            ToLongFunction<Operation> moment,
            ToLongFunction<Operation> what) {
        latest = operations.toArray(new Operation[0]);
        Arrays.sort(latest, Comparator.comparingLong(moment));
        at = new long[latest.length];
        for (int i = 0; i < latest.length; i++) {
            at[i] = moment.applyAsLong(latest[i]);
            if (i > 0 && what.applyAsLong(latest[i - 1]) > what.applyAsLong(latest[i])) {
                latest[i] = latest[i - 1];
            }
        }
    }

    /** The latest operation up to and including that moment; null if there is none. */
    @Nullable
    Operation upTo(long nanos) {
        int count = BinarySearch.first(0, at.length, i -> at[i] > nanos);
        return count == 0 ? null : latest[count - 1];
    }
}
