package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import org.jspecify.annotations.Nullable;

/**
 * Works out which value a command leaves in a register, and which value a conditional command must
 * have found there.
 */
public final class Effect {
    private Effect() {}

    /**
     * The value that an operation left; null if that depends on the value before, or if it changed
     * nothing.
     */
    public static @Nullable Value of(Operation operation) {
        return operation.ok() && Operations.isRefused(operation)
                ? null
                : ifDone(operation.command());
    }

    /**
     * The value that a command leaves if its condition is met; null if that depends on the value
     * before.
     */
    public static @Nullable Value ifDone(Command command) {
        if (command instanceof Command.CompareAndSet swap) {
            return found(swap.value());
        }
        return command instanceof Command.PutIfAbsent put ? found(put.value()) : of(command);
    }

    /** The value that a write or a deletion leaves; null for all other commands. */
    public static @Nullable Value of(Command command) {
        if (command instanceof Command.Write write) {
            return found(write.value());
        }
        return command instanceof Command.Delete ? Value.NIL : null;
    }

    /**
     * Whether a command is a deletion, or a write of nil, which is how Jepsen's histories record
     * one.
     */
    public static boolean deletes(Command command) {
        return command instanceof Command.Delete
                || (command instanceof Command.Write write && write.value().equals(Value.NIL));
    }

    /**
     * Whether a read returned the same value that its client knew from an earlier operation. Even
     * if a replica answered that knows only the first of two deletions, the client cannot notice.
     */
    public static boolean remains(Operation known, Operation read) {
        Value value = known.isRead() ? known.value() : of(known);
        return value != null && found(read.value()).equals(found(value));
    }

    /**
     * The value that a conditional command must have found to take effect; null for all other
     * commands.
     */
    public static @Nullable Value expected(Operation operation) {
        if (operation.ok() && operation.value().equals(Value.of(false))) {
            return null;
        }
        if (operation.command() instanceof Command.CompareAndSet swap) {
            return found(swap.expected());
        }
        return operation.command() instanceof Command.PutIfAbsent ? Value.NIL : null;
    }

    /** Treats an empty value as nil, as reads do. */
    public static Value found(Value value) {
        return Value.isEmpty(value) ? Value.NIL : value;
    }
}
