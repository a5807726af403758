package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * One object of a history, and the changes that its reads missed. It compares every change with
 * every other, by values and real time alone.
 *
 * @param changes those that may have taken effect; the statements of transactions count as
 *     operations
 */
record Recount(String key, List<Operation> changes, List<Operation> reads) {
    /** The value that a transaction without an answer may have computed. */
    private static final Value ANY = new Value.Word("any");

    enum Type {
        REGISTER,
        COUNTER,
        SET,
        SEQUENCE,
        MIXED
    }

    /** The objects that were changed. */
    static List<Recount> of(Result result) {
        Map<String, Recount> objects = new TreeMap<>();
        for (Operation whole : result.operations()) {
            for (Operation one : accesses(whole, ValuesJudge.initially(result))) {
                Recount object = objects.computeIfAbsent(
                        one.command().key(),
                        key -> new Recount(key, new ArrayList<>(), new ArrayList<>()));
                if (Changes.possible(one)) {
                    object.changes.add(one);
                } else if (one.isRead() && one.ok()) {
                    object.reads.add(one);
                }
            }
        }
        return objects.values().stream().filter(one -> !one.changes.isEmpty()).toList();
    }

    private static List<Operation> accesses(Operation whole, Value initial) {
        if (!(whole.command() instanceof Command.Transaction transaction)) {
            return whole.command().locks() ? List.of() : List.of(whole);
        }
        if (!(whole.value() instanceof Value.Actions done)) {
            return transaction.statements().stream()
                    .filter(Statement::writes)
                    .map(one -> part(whole, command(one), Value.NIL))
                    .toList();
        }
        List<Operation> parts = new ArrayList<>();
        for (Action action : done.actions()) {
            Value value = action.value().equals(initial) ? Value.NIL : action.value();
            switch (action.kind()) {
                case READ, FOUND -> parts.add(part(whole, new Command.Read(action.key()), value));
                case WRITE ->
                    parts.add(part(whole, new Command.Write(action.key(), value), Value.NIL));
                case APPEND ->
                    parts.add(part(
                            whole, new Command.Append(action.key(), action.value()), Value.NIL));
                case LOOKED -> {}
            }
        }
        return Collections.unmodifiableList(parts);
    }

    private static Command command(Statement statement) {
        return statement instanceof Statement.Append append
                ? new Command.Append(append.key(), Value.of(append.item()))
                : new Command.Write(statement.target(), ANY);
    }

    private static Operation part(Operation whole, Command command, Value value) {
        return new Operation(
                whole.id(),
                whole.client(),
                whole.process(),
                command,
                whole.invokedNanos(),
                whole.returnedNanos(),
                whole.outcome(),
                value,
                whole.version(),
                whole.position(),
                whole.servedBy());
    }

    Type type() {
        Class<?> type = Changes.type(changes.get(0).command());
        return !Changes.ofOneType(changes)
                ? Type.MIXED
                : Map.<Class<?>, Type>of(
                                Command.Add.class,
                                Type.COUNTER,
                                Command.Insert.class,
                                Type.SET,
                                Command.Append.class,
                                Type.SEQUENCE)
                        .getOrDefault(type, Type.REGISTER);
    }

    /** The changes that were acknowledged before a read began, and that it certainly lacks. */
    List<Operation> missed(Operation read) {
        return missed(read, Operation::returnedNanos);
    }

    /**
     * The acknowledged changes that a read certainly lacks, if each was due from this moment on.
     */
    List<Operation> missed(Operation read, ToLongFunction<Operation> dueNanos) {
        List<Operation> possible = changes.stream()
                .filter(one ->
                        one.invokedNanos() <= read.returnedNanos() && !Changes.before(read, one))
                .toList();
        List<Operation> due = possible.stream()
                .filter(one -> Changes.before(one, read)
                        || (one.ok() && dueNanos.applyAsLong(one) < read.invokedNanos()))
                .sorted(Comparator.comparingLong(dueNanos))
                .toList();
        return switch (type()) {
            case COUNTER ->
                read.value().equals(Value.NIL) ? due : beyondSum(read.value(), due, possible);
            case MIXED -> List.of();
            default ->
                due.stream().filter(one -> lacks(read.value(), one, possible)).toList();
        };
    }

    /** The latest additions that explain a sum which is too small even with every subtraction. */
    private static List<Operation> beyondSum(
            Value shown, List<Operation> due, List<Operation> possible) {
        long sum = possible.stream().mapToLong(one -> Math.min(0, delta(one))).sum();
        List<Operation> missed = new ArrayList<>();
        for (Operation addition : due) {
            sum += Math.max(0, delta(addition));
            if (delta(addition) > 0
                    && sum > Changes.number(shown)
                    && !(shown instanceof Value.Siblings)) {
                missed.add(addition);
            }
        }
        return missed;
    }

    static long delta(Operation change) {
        return change.command() instanceof Command.Add add ? add.delta() : 0;
    }

    private static boolean lacks(Value shown, Operation change, List<Operation> possible) {
        Command command = change.command();
        switch (command) {
            case Command.Append _ -> {
                return !shows(shown, change);
            }
            case Command.Insert insert -> {
                Command removal = new Command.Remove(insert.key(), insert.item());
                return !shows(shown, change)
                        && possible.stream()
                                .filter(one -> one.command().equals(removal))
                                .allMatch(one -> Changes.before(one, change));
            }
            case Command.Remove remove -> {
                return ValuesJudge.parts(shown).anyMatch(remove.item()::equals)
                        && isOlder(remove.item(), change, possible);
            }
            default -> {}
        }
        return ValuesJudge.parts(shown).allMatch(value -> isOlder(value, change, possible));
    }

    /**
     * Whether a value was there at the start or was written, and every write of it had ended before
     * a change began.
     */
    private static boolean isOlder(Value value, Operation change, List<Operation> possible) {
        List<Operation> writers = possible.stream()
                .filter(one -> List.of(value, ANY)
                        .contains(Changes.argument(one.command()).orElse(Value.NIL)))
                .toList();
        return (value.equals(Value.NIL) || !writers.isEmpty())
                && writers.stream().allMatch(one -> Changes.before(one, change));
    }

    /** Whether a value is or contains what a change put into its object. */
    static boolean shows(Value value, Operation change) {
        return Changes.argument(change.command())
                .filter(argument -> ValuesJudge.parts(value)
                        .anyMatch(part -> part.equals(argument)
                                || (change.command() instanceof Command.Append
                                        && part instanceof Value.Text text
                                        && text.content()
                                                .contains(((Value.Text) argument).content()))))
                .isPresent();
    }

    /** Whether no other change can have put the same value into the object. */
    boolean isUnique(Operation change) {
        return changes.stream()
                        .map(other -> Changes.argument(other.command()))
                        .filter(value -> value.equals(Optional.of(ANY))
                                || value.equals(Changes.argument(change.command())))
                        .count()
                == 1;
    }
}
