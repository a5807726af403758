package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What commands on single objects do, written down a second time for the judges. */
final class Changes {
    private Changes() {}

    /** The value or item that a command puts into its object. */
    static Optional<Value> argument(Command command) {
        switch (command) {
            case Command.Write write -> {
                return Optional.of(write.value());
            }
            case Command.CompareAndSet cas -> {
                return Optional.of(cas.value());
            }
            case Command.PutIfAbsent put -> {
                return Optional.of(put.value());
            }
            case Command.Insert insert -> {
                return Optional.of(insert.item());
            }
            default -> {}
        }
        return command instanceof Command.Append append
                ? Optional.of(append.item())
                : Optional.empty();
    }

    /** Whether it is a change that took effect, or may have. */
    static boolean possible(Operation operation) {
        return !operation.isRead()
                && operation.outcome() != Outcome.FAIL
                && !operation.value().equals(Value.of(false));
    }

    static boolean acknowledged(Operation operation) {
        return operation.ok() && possible(operation);
    }

    /** Whether the first had ended before the second began. */
    static boolean before(Operation first, Operation second) {
        return first.ok()
                && (first.returnedNanos() < second.invokedNanos() || inSession(first, second));
    }

    static boolean inSession(Operation first, Operation second) {
        boolean overConnections = first.client().owner().equals(second.client().owner())
                && first.returnedNanos() < second.invokedNanos();
        return first.ok()
                && first.id() < second.id()
                && (first.client().equals(second.client()) || overConnections);
    }

    /**
     * The object after an operation; empty if a single copy with this value would have answered
     * otherwise.
     */
    static List<Value> after(Value held, Operation operation) {
        Command command = operation.command();
        Value next = held;
        Value answer = operation.value();
        switch (command) {
            case Command.Read _ -> {
                answer = held;
            }
            case Command.Write write -> {
                next = write.value();
            }
            case Command.Delete _ -> {
                next = Value.NIL;
            }
            case Command.Add add -> {
                next = Value.of(number(held) + add.delta());
                answer = add.answers() ? next : answer;
            }
            case Command.CompareAndSet cas -> {
                next = held.equals(cas.expected()) ? cas.value() : held;
                answer = Value.of(held.equals(cas.expected()));
            }
            case Command.PutIfAbsent put -> {
                next = held.equals(Value.NIL) ? put.value() : held;
                answer = Value.of(held.equals(Value.NIL));
            }
            case Command.Append append
            when append.item() instanceof Value.Text word -> {
                next = new Value.Text(
                        (held instanceof Value.Text text ? text.content() : "") + word.content());
            }
            default -> {
                List<Value> items =
                        new ArrayList<>(held instanceof Value.Items set ? set.items() : List.of());
                if (command instanceof Command.Remove remove) {
                    items.remove(remove.item());
                } else {
                    items.add(((Command.Insert) command).item());
                }
                next = Value.Items.of(items);
            }
        }
        return !operation.ok() || same(answer, operation.value()) ? List.of(next) : List.of();
    }

    static long number(Value value) {
        return value instanceof Value.Int known ? known.number() : 0;
    }

    /** An empty set looks like an object that was never written. */
    private static boolean same(Value one, Value other) {
        return one.equals(other) || (isEmpty(one) && isEmpty(other));
    }

    private static boolean isEmpty(Value value) {
        return value.equals(Value.NIL)
                || (value instanceof Value.Items set && set.items().isEmpty());
    }

    /** Whether all changes of an object are of one data type: register, counter, set or text. */
    static boolean ofOneType(List<Operation> operations) {
        return operations.stream()
                        .filter(one -> !one.isRead())
                        .map(one -> type(one.command()))
                        .distinct()
                        .count()
                <= 1;
    }

    static Class<? extends Command> type(Command command) {
        if (command instanceof Command.Add || command instanceof Command.Append) {
            return command.getClass();
        }
        return command instanceof Command.Insert || command instanceof Command.Remove
                ? Command.Insert.class
                : Command.Write.class;
    }
}
