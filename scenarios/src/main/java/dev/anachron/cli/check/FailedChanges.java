package dev.anachron.cli.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds changes that are recorded as failed although an answer shows their effect, such as a failed
 * write of 5 and a read of 5. {@code check} names them in a hint, since checkers ignore failed
 * operations.
 */
final class FailedChanges {
    private FailedChanges() {}

    /** The failed changes that would explain an answer, if no other change does. */
    static List<Operation> shownBy(Operation answer, History history) {
        if (!answer.ok() || !answer.command().answers()) {
            return List.of();
        }
        List<Operation> changes = history.operations().stream()
                .filter(operation ->
                        operation.command().key().equals(answer.command().key()))
                .filter(operation -> !operation.isRead() && !answer.precedes(operation))
                .toList();
        return changes.stream().allMatch(change -> change.command() instanceof Command.Add)
                ? explainingCounter(answer, changes)
                : explainingValue(answer, changes);
    }

    private static List<Operation> explainingValue(Operation answer, List<Operation> changes) {
        Value found = answer.command() instanceof Command.CompareAndSet swap && answer.mayChange()
                ? swap.expected()
                : answer.value();
        Set<Value> unexplained = new HashSet<>(Value.items(found));
        unexplained.add(found);
        unexplained.remove(Value.NIL);
        changes.stream()
                .filter(change -> !failed(change))
                .forEach(change -> unexplained.remove(writtenValue(change.command())));
        return changes.stream()
                .filter(change -> unexplained.contains(writtenValue(change.command())))
                .limit(1)
                .toList();
    }

    /**
     * The failed additions that explain a counter's surplus: a single one that equals it, or else
     * all if they add up to it.
     */
    private static List<Operation> explainingCounter(Operation answer, List<Operation> additions) {
        long least = 0;
        long most = 0;
        for (Operation addition : additions) {
            long delta = failed(addition) ? 0 : Operations.delta(addition);
            boolean certain = addition.precedes(answer) || addition.equals(answer);
            least += certain ? delta : Math.min(0, delta);
            most += certain ? delta : Math.max(0, delta);
        }
        long sum = Operations.sum(answer);
        if (sum >= least && sum <= most) {
            return List.of();
        }
        List<Long> surplus = List.of(sum - least, sum - most);
        List<Operation> failed =
                additions.stream().filter(FailedChanges::failed).toList();
        return Stream.concat(failed.stream().map(List::of), Stream.of(failed))
                .filter(some -> surplus.contains(
                        some.stream().mapToLong(Operations::delta).sum()))
                .findFirst()
                .orElse(List.of());
    }

    private static boolean failed(Operation change) {
        return change.outcome() == Outcome.FAIL;
    }

    /** The value or the item that a command writes; nil for others. */
    static Value writtenValue(Command command) {
        return switch (command) {
            case Command.Write write -> write.value();
            case Command.CompareAndSet swap -> swap.value();
            case Command.PutIfAbsent put -> put.value();
            default -> Objects.requireNonNullElse(Operations.addedItem(command), Value.NIL);
        };
    }
}
