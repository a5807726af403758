package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Command.CompareAndSet;
import dev.anachron.base.Command.PutIfAbsent;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The value of a register that is read, written, deleted and set under a condition. */
record WholeValue(OperationWords words) implements Aspect {
    /** Whether there are no other commands on the object. */
    static boolean of(List<Operation> all) {
        return all.stream()
                .map(Operation::command)
                .allMatch(command -> command instanceof Command.Read
                        || command instanceof Command.Write
                        || command instanceof Command.Delete
                        || command instanceof CompareAndSet
                        || command instanceof PutIfAbsent);
    }

    private static boolean refused(Operation operation) {
        return operation.ok()
                && operation.command().conditional()
                && operation.value().equals(Value.of(false));
    }

    @Override
    public @Nullable Value found(Operation operation) {
        if (!operation.ok()) {
            return null;
        }
        if (operation.isRead()) {
            return operation.value();
        }
        return refused(operation) ? null : takes(operation);
    }

    @Override
    public @Nullable Value missed(Operation operation) {
        return refused(operation) ? takes(operation) : null;
    }

    @Override
    public @Nullable Value left(Operation operation) {
        if (!operation.ok()) {
            return null;
        }
        return operation.isRead() ? operation.value() : makes(operation);
    }

    @Override
    public @Nullable Value makes(Operation operation) {
        if (refused(operation)) {
            return null;
        }
        return switch (operation.command()) {
            case Command.Write write -> write.value();
            case CompareAndSet swap -> swap.value();
            case PutIfAbsent put -> put.value();
            case Command.Delete _ -> Value.NIL;
            default -> null;
        };
    }

    @Override
    public @Nullable Value takes(Operation operation) {
        if (operation.command() instanceof CompareAndSet swap) {
            return swap.expected();
        }
        return operation.command() instanceof PutIfAbsent ? Value.NIL : null;
    }

    @Override
    public Value initial() {
        return Value.NIL;
    }

    @Override
    public String text(Operation operation) {
        return words.withResult(operation);
    }

    @Override
    public String leaving(Value value) {
        return value.equals(Value.NIL) ? "deleted it" : "written " + value.text();
    }

    @Override
    public String leavingAnythingBut(Value value) {
        return "written anything else";
    }
}
