package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import org.jspecify.annotations.Nullable;

/** What several checkers ask about a single operation. */
public final class Operations {
    private Operations() {}

    /** What an operation adds to a counter; 0 for other commands. */
    public static long delta(Operation operation) {
        return delta(operation.command());
    }

    public static long delta(Command command) {
        return command instanceof Command.Add add ? add.delta() : 0;
    }

    /**
     * The item that a command puts into a collection or removes from it; null for other commands.
     */
    public static @Nullable Value item(Command command) {
        return command instanceof Command.Remove remove ? remove.item() : addedItem(command);
    }

    /** The item that a command inserts into a set or removes from it; null for other commands. */
    public static @Nullable Value setItem(Command command) {
        return command instanceof Command.Insert || command instanceof Command.Remove
                ? item(command)
                : null;
    }

    /** The number that an operation returned; 0 for any other answer. */
    public static long sum(Operation operation) {
        return number(operation.value());
    }

    /** A value as a number; any other value counts as 0. */
    public static long number(@Nullable Value value) {
        return value instanceof Value.Int known ? known.number() : 0;
    }

    /** The value of a write, or the answer to any other command. */
    public static Value writtenOrRead(Operation operation) {
        return operation.command() instanceof Command.Write write
                ? write.value()
                : operation.value();
    }

    /** Whether the operation is a dequeue that need not take the first item. */
    public static boolean takesAnyItem(Operation operation) {
        return operation.command() instanceof Command.Dequeue dequeue
                && dequeue.takes() != Command.Dequeue.Takes.FIRST;
    }

    /** The item that a command puts into a collection; null for other commands. */
    public static @Nullable Value addedItem(Command command) {
        if (command instanceof Command.Insert insert) {
            return insert.item();
        } else if (command instanceof Command.Enqueue enqueue) {
            return enqueue.item();
        }
        return command instanceof Command.Append append ? append.item() : null;
    }

    /**
     * Whether the operation had a condition, and its client was told that the condition was not
     * met.
     */
    public static boolean isRefused(Operation operation) {
        return operation.command().conditional() && operation.value().equals(Value.of(false));
    }
}
