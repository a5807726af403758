package dev.anachron.histories.operation;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.Values;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.text.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Adds the initial values of objects. Checkers assume that objects are empty at first. If no
 * operation ever writes the initial number or text of an object again, reads of it are replaced by
 * reads of nothing, so it is known to be the oldest value. Otherwise a client of its own writes the
 * initial values before all other operations.
 */
public final class Beginning {
    private static final NodeId CLIENT = new NodeId("initial");
    private static final long GAP_NANOS = 2;

    private final @Nullable Edn initial;
    private final List<Operation> operations;
    private final SortedMap<String, Uses> uses = new TreeMap<>();
    /** By object, the initial value that is not written; reads of it become reads of nothing. */
    private final SortedMap<String, Value> readsAsEmpty = new TreeMap<>();

    /** What the operations on one object show about it and its initial value. */
    private static final class Uses {
        ObjectType type;
        /**
         * Whether the initial value must be written: a counter may return to 0, a text grows, a
         * register is deleted, or an operation checks for emptiness.
         */
        boolean dependsOnTheFirst;

        boolean readAsNothing;
        boolean readAsZero;
        boolean comesAgain; // a later write or compare-and-set names the initial value
        boolean overwritten;

        Uses(ObjectType type) {
            this.type = type;
        }

        void see(Operation operation, @Nullable Value initial) {
            Command command = operation.command();
            comesAgain |= initial != null && mentions(command, initial);
            overwritten |= command instanceof Command.Write || command.conditional();
            type = typeBy(command, type);
            readAsNothing |= operation.ok()
                    && command instanceof Command.Read
                    && operation.value().equals(Value.NIL);
            readAsZero |=
                    operation.ok() && operation.isRead() && operation.value().equals(Value.of(0));
            dependsOnTheFirst |= command instanceof Command.Append
                    || command instanceof Command.Delete
                    || command instanceof Command.PutIfAbsent
                    || (command instanceof Command.Add add && add.delta() <= 0);
        }
    }

    /**
     * Examines these operations.
     *
     * @param initial the initial value of all objects; null if it is not known
     * @param type the type of objects whose operations do not show it
     */
    public Beginning(@Nullable Edn initial, ObjectType type, List<Operation> operations) {
        this.initial = initial;
        this.operations = operations;
        Value value = initial == null ? null : Values.of(initial);
        operations.forEach(
                operation -> uses.computeIfAbsent(operation.command().key(), key -> new Uses(type))
                        .see(operation, value));
    }

    private static ObjectType typeBy(Command command, ObjectType otherwise) {
        return switch (command) {
            case Command.Add _ -> ObjectType.COUNTER;
            case Command.Insert _, Command.Remove _ -> ObjectType.SET;
            case Command.Append append ->
                append.item() instanceof Value.Text ? otherwise : ObjectType.LIST_APPEND;
            case Command.Enqueue _, Command.Dequeue _ -> ObjectType.QUEUE;
            default -> command.locks() ? ObjectType.LOCK : otherwise;
        };
    }

    /** The writes of initial values, in alphabetical order of the objects. */
    public List<Operation> changes() throws MalformedException {
        List<Command> commands = new ArrayList<>();
        for (String key : uses.keySet()) {
            commands.addAll(changes(key, uses.get(key)));
        }
        long firstNanos = operations.isEmpty() ? 0 : operations.getFirst().invokedNanos();
        List<Operation> changes = new ArrayList<>();
        for (Command command : commands) {
            long atNanos = firstNanos - GAP_NANOS * (commands.size() - changes.size());
            changes.add(new Operation(
                    changes.size(),
                    CLIENT,
                    Operation.BEFORE_ALL,
                    command,
                    atNanos,
                    atNanos + 1,
                    Outcome.OK,
                    Value.NIL,
                    Version.NONE,
                    Version.NONE,
                    null));
        }
        return changes;
    }

    private List<Command> changes(String key, Uses use) throws MalformedException {
        if (use.type == ObjectType.COUNTER) {
            return counterChanges(key, use, initial == null ? 0 : Values.number(initial));
        }
        if (initial == null || initial instanceof Edn.Nil) {
            return List.of();
        }
        return switch (use.type) {
            case SET ->
                Values.each(initial, "a set", item -> new Command.Insert(key, Values.of(item)));
            case LIST_APPEND ->
                Values.each(
                        initial, "a list", item -> new Command.Append(key, Values.element(item)));
            case QUEUE ->
                Values.each(
                        initial, "a list", item -> new Command.Enqueue(key, Values.queued(item)));
            case LOCK -> throw Edn.expected(initial, "none: at first a lock is free");
            default -> registerChanges(key, use, Values.of(initial));
        };
    }

    private List<Command> counterChanges(String key, Uses use, long number) {
        if (number == 0 && !use.dependsOnTheFirst && !use.overwritten) {
            readsAsEmpty.put(key, Value.of(0));
            return List.of();
        }
        // A counter that starts at 0 needs a first addition of 0 only if it is read as 0, and never
        // as nil.
        boolean empty = number == 0 && (use.readAsNothing || !use.readAsZero);
        return empty ? List.of() : List.of(new Command.Add(key, number, false));
    }

    private List<Command> registerChanges(String key, Uses use, Value value) {
        if (use.comesAgain || use.readAsNothing || use.dependsOnTheFirst) {
            return List.of(new Command.Write(key, value));
        }
        readsAsEmpty.put(key, value);
        return List.of();
    }

    private static boolean mentions(Command command, Value value) {
        return (command instanceof Command.Write write && write.value().equals(value))
                || (command instanceof Command.CompareAndSet swap
                        && (swap.expected().equals(value) || swap.value().equals(value)));
    }

    /** The operation with its initial values replaced, and with another number. */
    public Operation seen(Operation operation, int id) {
        Value value = operation.value();
        boolean first = operation.ok()
                && operation.isRead()
                && value.equals(readsAsEmpty.get(operation.command().key()));
        Operation seen = first
                ? operation.part(
                        operation.command(), operation.outcome(), Value.nothing(value.text()))
                : operation;
        return operation.id() == id ? seen : seen.numbered(id);
    }
}
