package dev.anachron.generated;

import dev.anachron.check.Verdict.Status;
import dev.anachron.history.Operation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Tries every order of some operations. Those without an answer may be left out.
 *
 * @param <S> the state of the store
 */
final class Orders<S> {
    private static final int STATES_AT_MOST = 5000;

    private final List<Operation> operations;
    private final BiFunction<S, Operation, List<S>> step;
    private final long[] predecessors;
    private final Set<List<Object>> tried = new HashSet<>();
    private long answered;

    private Orders(
            List<Operation> operations,
            BiPredicate<Operation, Operation> precedes,
            BiFunction<S, Operation, List<S>> step) {
        this.operations = operations;
        this.step = step;
        this.predecessors = new long[operations.size()];
        for (int i = 0; i < operations.size(); i++) {
            answered |= operations.get(i).ok() ? 1L << i : 0;
            for (int j = 0; j < operations.size(); j++) {
                predecessors[i] |=
                        precedes.test(operations.get(j), operations.get(i)) ? 1L << j : 0;
            }
        }
    }

    /**
     * Whether an order explains all answers; unknown if there are too many.
     *
     * @param step the possible states after an operation; none if it cannot have had its answer in
     *     the given state
     */
    static <S> Status exists(
            List<Operation> operations,
            BiPredicate<Operation, Operation> precedes,
            S initial,
            BiFunction<S, Operation, List<S>> step) {
        if (operations.size() >= Long.SIZE) {
            return Status.UNKNOWN;
        }
        Orders<S> orders = new Orders<>(operations, precedes, step);
        if (orders.continues(0, initial)) {
            return Status.VALID;
        }
        return orders.tried.size() < STATES_AT_MOST ? Status.INVALID : Status.UNKNOWN;
    }

    private boolean continues(long done, S state) {
        if ((answered & ~done) == 0) {
            return true;
        }
        if (tried.size() >= STATES_AT_MOST || !tried.add(List.of(done, state))) {
            return false;
        }
        for (int i = 0; i < operations.size(); i++) {
            if ((done & 1L << i) == 0 && (predecessors[i] & ~done) == 0) {
                for (S next : step.apply(state, operations.get(i))) {
                    if (continues(done | 1L << i, next)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
