package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.ProgramOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a history tests linearizability: whether some other answer was possible, for
 * example an older value or nil, that would have been a breach. This does not require that
 * operations overlap:
 *
 * <pre>
 *   c1 |--write x=1--|
 *   c2                  |--read x → 1--|      nil would have been too old
 *
 *   c1 |--------write x=1 ...
 *   c2    |--read x → 1--|
 *   c3                      |--read x → nil--|   is the breach that this read could have been
 * </pre>
 */
final class OtherAnswers {
    static final String NONE =
            "But nothing put it to the test: no other answer that was possible would have been wrong.";

    /** The invocation of the first change that may have left a value. */
    private long firstChangeNanos = SimTime.NEVER;
    /** The return of the first change that certainly left another value than the initial one. */
    private long changedNanos = SimTime.NEVER;
    /** The return of the first read that found a value. */
    private long foundNanos = SimTime.NEVER;
    /** The return of the first read that found nothing although a change had begun. */
    private long missedNanos = SimTime.NEVER;
    /** The number of changes whose answers depend on other changes. */
    private int answeringChanges;

    private OtherAnswers() {}

    static boolean wrongIn(History history) {
        List<Operation> operations = ProgramOrder.moved(history.operations());
        Map<String, OtherAnswers> objects = new LinkedHashMap<>();
        for (Operation operation : operations) {
            OtherAnswers object =
                    objects.computeIfAbsent(operation.command().key(), _ -> new OtherAnswers());
            if (operation.outcome() != Outcome.FAIL && leavesValue(operation)) {
                object.firstChangeNanos =
                        Math.min(object.firstChangeNanos, operation.invokedNanos());
            }
        }
        for (Operation operation : operations) {
            if (operation.ok()) {
                OtherAnswers object = objects.get(operation.command().key());
                if (object != null) {
                    object.note(operation);
                }
            }
        }
        return objects.values().stream().anyMatch(object -> object.answeringChanges > 1)
                || operations.stream().anyMatch(operation -> {
                    OtherAnswers object = objects.get(operation.command().key());
                    return object != null && object.couldBeWrong(operation);
                });
    }

    /** Whether a value exists after this change that need not have existed before. */
    private static boolean leavesValue(Operation operation) {
        Command command = operation.command();
        boolean nothing = command instanceof Command.Write write && Value.isEmpty(write.value());
        boolean takes = command instanceof Command.Delete
                || command instanceof Command.Remove
                || command instanceof Command.Release
                || command instanceof Command.Dequeue;
        return !command.readsOnly() && !nothing && !takes && !refused(operation);
    }

    private static boolean refused(Operation operation) {
        return operation.ok() && operation.value().equals(Value.of(false));
    }

    private void note(Operation operation) {
        long ended = operation.returnedNanos();
        if (operation.isRead()) {
            if (!Value.isEmpty(operation.value())) {
                foundNanos = Math.min(foundNanos, ended);
            } else if (firstChangeNanos <= ended) {
                missedNanos = Math.min(missedNanos, ended);
            }
        } else if (!refused(operation) && firstChangeNanos <= ended) {
            changedNanos = Math.min(changedNanos, ended);
            answeringChanges += operation.command().answers() ? 1 : 0;
        }
    }

    private boolean couldBeWrong(Operation operation) {
        long began = operation.invokedNanos();
        boolean nothing = operation.isRead() && Value.isEmpty(operation.value());
        return operation.ok()
                && operation.command().answers()
                && (changedNanos < began || foundNanos < began || (nothing && missedNanos < began));
    }
}
