package dev.anachron.check.order.dependency;

import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds conditional changes of unknown outcome that cannot have taken effect, because their object
 * never held the value that they expect.
 */
final class UnknownSwaps {
    private record Held(String key, Value value) {}

    /** The doubtful changes, by the value that they need and that was not yet found possible. */
    private final Map<Held, List<Operation>> doubtful = new LinkedHashMap<>();

    private final Deque<Operation> possible = new ArrayDeque<>();

    private UnknownSwaps(History history) {
        for (Operation operation : history.operations()) {
            Value expected =
                    operation.outcome() == Outcome.INFO && operation.command().conditional()
                            ? Effect.expected(operation)
                            : null;
            if (expected != null && !Value.NIL.equals(expected)) {
                doubtful.computeIfAbsent(
                                new Held(operation.command().key(), expected),
                                _ -> new ArrayList<>())
                        .add(operation);
            } else if (operation.outcome() != Outcome.FAIL) {
                possible.add(operation);
            }
        }
    }

    /** The numbers of the operations that cannot have taken effect. */
    static Set<Integer> impossible(History history) {
        boolean any = history.operations().stream()
                .anyMatch(operation -> operation.command().conditional());
        return any ? new UnknownSwaps(history).impossible() : new LinkedHashSet<>();
    }

    /**
     * Follows each possible change to the conditional changes that its value enables. Those never
     * reached are impossible.
     */
    private Set<Integer> impossible() {
        while (!possible.isEmpty() && !doubtful.isEmpty()) {
            Operation change = possible.remove();
            Value written = Effect.of(change);
            List<Operation> enabled = written == null
                    ? null
                    : doubtful.remove(new Held(change.command().key(), written));
            if (enabled != null) {
                possible.addAll(enabled);
            }
        }
        Set<Integer> never = new LinkedHashSet<>();
        doubtful.values().forEach(swaps -> swaps.forEach(swap -> never.add(swap.id())));
        return never;
    }
}
