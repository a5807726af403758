package dev.anachron.check.observed;

import dev.anachron.history.Operation;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** How the values of one object show its changes. */
sealed interface DataType permits ObservedRegister, ObservedCounter, ObservedItems {

    /**
     * Compares a read with the changes before it; null if its value does not tell. Reads must come
     * in the order of their calls.
     */
    @Nullable
    ObservedRead observe(Operation read);

    /**
     * The changes that a stale read lacks, and that no later read shows.
     *
     * @param later the reads that did not end before it began
     * @param due the changes to consider
     */
    List<Operation> neverShown(Operation read, List<ObservedRead> later, Predicate<Operation> due);
}
