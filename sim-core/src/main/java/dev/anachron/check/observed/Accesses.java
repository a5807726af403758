package dev.anachron.check.observed;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations on one object, in the order of their calls.
 *
 * @param changes those that may have taken effect
 * @param reads those that returned a value
 * @param initial the values, besides none, that it may have had at the start
 */
record Accesses(
        List<Operation> changes,
        List<Operation> reads,
        Set<Value> initial,
        boolean ofTransactions) {

    Accesses(boolean ofTransactions) {
        this(new ArrayList<>(), new ArrayList<>(), new LinkedHashSet<>(), ofTransactions);
    }

    void add(Operation operation) {
        if (operation.isRead()) {
            if (operation.ok()) {
                reads.add(operation);
            }
        } else if (operation.mayChange() && operation.command() instanceof Command.Dequeue) {
            addDequeue(operation);
        } else if (operation.mayChange() && !operation.command().locks()) {
            changes.add(operation);
        }
    }

    /**
     * A dequeue that finds nothing is a read. Any other may remove its item, of which the queue may
     * have more.
     */
    private void addDequeue(Operation dequeue) {
        String key = dequeue.command().key();
        if (dequeue.ok() && Value.isEmpty(dequeue.value())) {
            reads.add(dequeue);
        } else {
            changes.add(dequeue.part(
                    dequeue.ok()
                            ? new Command.Remove(key, dequeue.value())
                            : new Command.Delete(key),
                    Outcome.INFO,
                    Value.NIL));
        }
    }

    /**
     * The object's data type. For transactions it is inferred here, since the dossier does not
     * split them by object.
     */
    ObjectKind kind(Dossier run) {
        return ofTransactions || changes.isEmpty()
                ? ObjectKind.of(changes)
                : run.kind(changes.getFirst());
    }

    boolean isInitial(Value value) {
        return value.equals(Value.NIL) || initial.contains(value);
    }

    /** Whether there is no write, or only one that gives the object its first value. */
    static boolean isStart(@Nullable Operation write) {
        return write == null || write.process() == Operation.BEFORE_ALL;
    }

    /** The value of a read, or its siblings. */
    static List<Value> values(Operation read) {
        return read.value() instanceof Value.Siblings siblings
                ? siblings.values()
                : List.of(Value.isEmpty(read.value()) ? Value.NIL : read.value());
    }
}
