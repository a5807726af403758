package dev.anachron.histories.format;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.histories.ObjectType;
import dev.anachron.history.Operation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides what the arrays in {@code history.jsonl} mean, from the other operations on the same
 * object: {@code [1, 2]} is a set if items are inserted, a list if they are appended, and otherwise
 * the concurrent values (siblings) of a register.
 */
final class JsonArrays {
    private enum Shape {
        SET,
        LIST
    }

    private final Map<String, Shape> shapes = new HashMap<>();

    /**
     * The objects of which a read returned an array without a version. With a version, the array
     * holds siblings.
     */
    private final Set<String> collections = new HashSet<>();

    /** The objects to which texts were appended. */
    private final Set<String> appended = new HashSet<>();

    private JsonArrays() {}

    static List<Operation> settled(List<Operation> operations, ObjectType type) {
        JsonArrays arrays = new JsonArrays();
        operations.forEach(arrays::noteShape);
        if (type == ObjectType.COUNTER) {
            arrays.collections.clear();
        }
        operations.replaceAll(arrays::inserting);
        operations.forEach(arrays::noteShape);
        operations.replaceAll(arrays::settled);
        return operations;
    }

    private void noteShape(Operation operation) {
        Command command = operation.command();
        if (command instanceof Command.Append append && append.item() instanceof Value.Text) {
            appended.add(command.key());
        }
        Value written = command instanceof Command.Write write ? write.value() : Value.NIL;
        if (command instanceof Command.Insert
                || command instanceof Command.Remove
                || written instanceof Value.Items) {
            shapes.putIfAbsent(command.key(), Shape.SET);
        } else if (command instanceof Command.Append
                || command instanceof Command.Enqueue
                || written instanceof Value.Listing) {
            shapes.putIfAbsent(command.key(), Shape.LIST);
        } else if (operation.isRead()
                && operation.value() instanceof Value.Listing
                && operation.version().equals(Version.NONE)) {
            collections.add(command.key());
        }
    }

    /** An {@code add} is one to a set if reads return collections, as in Jepsen's histories. */
    private Operation inserting(Operation operation) {
        return operation.command() instanceof Command.Add add
                        && collections.contains(add.key())
                        && shapes.get(add.key()) != Shape.LIST
                ? with(operation, new Command.Insert(add.key(), Value.of(add.delta())), Value.NIL)
                : operation;
    }

    private Operation settled(Operation operation) {
        Shape shape = shapes.get(operation.command().key());
        if (operation.command() instanceof Command.Append append
                && collections.contains(append.key())) {
            Command ofList = new Command.Append(append.key(), element(append.item()));
            return with(operation, ofList, operation.value());
        }
        if (!(operation.value() instanceof Value.Listing listing)) {
            return operation;
        }
        List<Value> values = listing.values();
        Value value;
        if (shape == Shape.LIST) {
            value = values.isEmpty() ? Value.NIL : listing;
        } else {
            value = shape != null || values.size() < 2
                    ? Value.Items.of(values)
                    : new Value.Siblings(values);
        }
        if (appended.contains(operation.command().key())
                && collections.contains(operation.command().key())
                && !values.isEmpty()) {
            value = new Value.Listing(values.stream().map(JsonArrays::element).toList());
        }
        return with(operation, operation.command(), value);
    }

    /**
     * An item of a list. A text becomes a word, since checkers would otherwise join appended texts
     * into one.
     */
    private static Value element(Value item) {
        return item instanceof Value.Text ? new Value.Word(item.text()) : item;
    }

    private static Operation with(Operation operation, Command command, Value value) {
        return operation.part(command, operation.outcome(), value);
    }
}
