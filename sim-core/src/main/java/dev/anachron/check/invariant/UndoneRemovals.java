package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.lost.SetItems;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Request;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds acknowledged removals from a set whose items are there in the end. In an observed-remove
 * set a removal concerns only the insertions that its node has. So it counts only if the item was
 * inserted once, and its node had shown the item before.
 */
final class UndoneRemovals {
    private record Held(@Nullable NodeId node, Value item) {}

    private UndoneRemovals() {}

    /** The removals that a set has lost, by its values at the end. */
    static List<Operation> of(History set, List<Value> values, Trace trace) {
        List<Operation> removals = set.operations().stream()
                .filter(operation -> operation.ok()
                        && operation.command() instanceof Command.Remove
                        && values.stream().allMatch(value -> SetItems.has(value, item(operation))))
                .toList();
        if (removals.isEmpty()) {
            return removals;
        }
        Map<Command, Integer> insertions = new LinkedHashMap<>();
        Map<Command, Integer> deliveries = new LinkedHashMap<>();
        Map<Held, Long> shownNanos = new LinkedHashMap<>();
        for (Operation operation : set.operations()) {
            List<Value> shown =
                    operation.isRead() ? SetItems.of(operation.value()).items() : List.of();
            if (operation.command() instanceof Command.Insert insert
                    && operation.outcome() != Outcome.FAIL) {
                insertions.merge(insert, 1, Integer::sum);
                shown = operation.ok() ? List.of(insert.item()) : shown;
            }
            shown.forEach(item -> shownNanos.merge(
                    new Held(operation.servedBy(), item), operation.returnedNanos(), Math::min));
        }
        trace.of(Delivered.class).forEach(event -> {
            if (event.message() instanceof Request request
                    && insertions.containsKey(request.command())
                    && request.client().equals(event.from())) {
                deliveries.merge(request.command(), 1, Integer::sum);
            }
        });
        return removals.stream()
                .filter(removal -> {
                    Command insert = new Command.Insert(removal.command().key(), item(removal));
                    return insertions.getOrDefault(insert, 0) == 1
                            && deliveries.getOrDefault(insert, 0) <= 1
                            && shownNanos.getOrDefault(
                                            new Held(removal.servedBy(), item(removal)),
                                            SimTime.NEVER)
                                    <= removal.invokedNanos();
                })
                .toList();
    }

    private static Value item(Operation removal) {
        return ((Command.Remove) removal.command()).item();
    }
}
