package dev.anachron.histories.operation;

import dev.anachron.base.Command;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the drains after which a queue must have given all its items. */
public final class Drains {
    private Drains() {}

    /** The checker for lost items; null if no queue was drained. */
    public static @Nullable NothingLost nothingLost(List<Operation> operations) {
        Map<String, Long> lastNanos = new HashMap<>();
        Set<String> unanswered = new HashSet<>();
        for (Operation operation : operations) {
            if (operation.command() instanceof Command.Dequeue dequeue
                    && dequeue.takes() == Command.Dequeue.Takes.ALL) {
                if (operation.ok()) {
                    lastNanos.put(dequeue.key(), operation.invokedNanos());
                } else if (operation.outcome() == Outcome.INFO) {
                    unanswered.add(dequeue.key());
                }
            }
        }
        return lastNanos.isEmpty()
                ? null
                : NothingLost.ofQueues(
                        enqueue -> enqueue.returnedNanos()
                                < lastNanos.getOrDefault(enqueue.command().key(), Long.MIN_VALUE),
                        enqueue -> unanswered.contains(enqueue.command().key()));
    }
}
