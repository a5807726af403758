package dev.anachron.check;

import dev.anachron.base.Value;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the {@link SerialOrder} of a small history. It backtracks as Wing and Gong (1993)
 * do, and remembers the states that led nowhere.
 */
final class SerialOrderSearch {
    private static final int STATES_AT_MOST = 200_000;

    private final List<Operation> operations;
    private final Dossier run;
    private final boolean realTime;
    private final List<Operation> order = new ArrayList<>();
    private final Set<State> triedStates = new LinkedHashSet<>();

    /** @param done a bit for each operation that is in the order */
    private record State(long done, Map<String, Value> copy) {}

    SerialOrderSearch(List<Operation> all, boolean realTime) {
        this.run = Dossier.of(new History(all));
        this.operations = all.stream()
                .filter(operation -> operation.ok() || operation.mayChange())
                .toList();
        this.realTime = realTime;
    }

    Optional<List<Operation>> find() {
        return extend(new State(0, new TreeMap<>()))
                ? Optional.of(List.copyOf(order))
                : Optional.empty();
    }

    private boolean extend(State state) {
        List<Integer> unplaced = IntStream.range(0, operations.size())
                .filter(i -> (state.done & 1L << i) == 0)
                .boxed()
                .toList();
        List<Operation> mustPlace =
                unplaced.stream().map(operations::get).filter(Operation::ok).toList();
        if (mustPlace.isEmpty()) {
            return true;
        } else if (triedStates.size() >= STATES_AT_MOST || !triedStates.add(state)) {
            return false;
        }
        for (int i : unplaced) {
            Operation next = operations.get(i);
            Value after = step(run, state.copy, next);
            if (after == null
                    || mustPlace.stream()
                            .anyMatch(other ->
                                    !other.equals(next) && mustPrecede(other, next, realTime))) {
                continue;
            }
            Map<String, Value> copy = new TreeMap<>(state.copy);
            copy.put(next.command().key(), after);
            order.add(next);
            if (extend(new State(state.done | 1L << i, copy))) {
                return true;
            }
            order.removeLast();
            if (next.isRead()) {
                return false; // a read that fits now changes nothing, so it need not wait
            }
        }
        return false;
    }

    /**
     * The object's value after the operation; null if a single copy would have given another
     * answer.
     */
    static @Nullable Value step(Dossier run, Map<String, Value> copy, Operation operation) {
        return SingleCopy.step(
                run.kind(operation),
                copy.getOrDefault(operation.command().key(), Value.NIL),
                operation.command(),
                operation.ok() ? operation.value() : null);
    }

    /**
     * Whether the first operation must come before the second. Changes that set initial values come
     * before all others.
     */
    static boolean mustPrecede(Operation first, Operation second, boolean realTime) {
        boolean secondIsInitial = second.process() == Operation.BEFORE_ALL;
        return first.process() == Operation.BEFORE_ALL
                ? !secondIsInitial || first.id() < second.id()
                : !secondIsInitial
                        && first.precedes(second)
                        && (realTime || first.sameClient(second));
    }
}
