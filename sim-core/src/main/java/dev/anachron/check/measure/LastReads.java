package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.order.Effect;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The final reads of each object; without any, its last completed read. */
final class LastReads {
    private static final Question<List<Seen>> QUESTION = run -> find(run.history());

    private LastReads() {}

    /**
     * A last read, with the changes of its object.
     *
     * @param changes those that added elements or removed some
     * @param overwrites those that may have replaced the whole object before the read returned
     */
    record Seen(Operation read, List<Operation> changes, List<Operation> overwrites) {
        /** The changes that were acknowledged before the read was called, and that nothing can have overwritten. */
        Stream<Operation> done() {
            return changes.stream()
                    .filter(change -> change.ok()
                            && change.precedes(read)
                            && overwrites.stream()
                                    .allMatch(overwrite -> overwrite.precedes(change)));
        }

        /** The changes that may have taken effect before the read returned. */
        Stream<Operation> perhapsDone() {
            return changes.stream()
                    .filter(change -> change.outcome() != Outcome.FAIL && !read.precedes(change));
        }

        boolean lacksItem(Operation change) {
            if (change.command() instanceof Command.Append append) {
                return !Value.hasAppended(read.value(), append.item());
            }
            return change.command() instanceof Command.Insert insert
                    && !has(insert.item())
                    && perhapsDone()
                            .noneMatch(other -> other.command() instanceof Command.Remove remove
                                    && remove.item().equals(insert.item()));
        }

        boolean hasItemBack(Operation change) {
            return change.command() instanceof Command.Remove remove
                    && has(remove.item())
                    && perhapsDone()
                            .noneMatch(other -> other.command() instanceof Command.Insert insert
                                    && insert.item().equals(remove.item())
                                    && !other.precedes(change));
        }

        private boolean has(Value item) {
            return Value.Items.of(read.value()).has(item);
        }
    }

    static List<Seen> of(Dossier run) {
        return run.answer(QUESTION);
    }

    private static List<Seen> find(History history) {
        SortedMap<String, List<Operation>> last = new TreeMap<>();
        Map<String, List<Operation>> changes = new LinkedHashMap<>();
        Map<String, List<Operation>> overwrites = new LinkedHashMap<>();

        for (Operation operation : history.operations()) {
            String key = operation.command().key();
            if (operation.ok() && operation.isRead()) {
                List<Operation> reads = last.computeIfAbsent(key, unused -> new ArrayList<>());
                if (!reads.isEmpty() && !history.isFinal(reads.get(0))) {
                    reads.clear();
                }
                reads.add(operation);
            } else if (isPartial(operation.command())) {
                changes.computeIfAbsent(key, unused -> new ArrayList<>()).add(operation);
            } else if (operation.outcome() != Outcome.FAIL && Effect.of(operation) != null) {
                overwrites.computeIfAbsent(key, unused -> new ArrayList<>()).add(operation);
            }
        }

        changes.values().removeIf(LastReads::areOfSeveralTypes);
        List<Seen> seen = new ArrayList<>();
        last.forEach((key, reads) -> reads.forEach(read -> seen.add(new Seen(
                read,
                changes.getOrDefault(key, List.of()),
                changes.containsKey(key)
                        ? overwrites.getOrDefault(key, List.of()).stream()
                                .filter(one -> !read.precedes(one))
                                .toList()
                        : List.of()))));
        return seen;
    }

    /** An insertion into a counter replaces its sum, so such an object is neither a counter nor a set. */
    private static boolean areOfSeveralTypes(List<Operation> changes) {
        return changes.stream()
                        .map(Operation::command)
                        .map(one -> one instanceof Command.Remove
                                ? Command.Insert.class
                                : one.getClass())
                        .distinct()
                        .count()
                > 1;
    }

    /** Whether a command changes only a part of its object. */
    private static boolean isPartial(Command command) {
        return command instanceof Command.Add
                || command instanceof Command.Append
                || command instanceof Command.Insert
                || command instanceof Command.Remove;
    }

    /**
     * The number of acknowledged changes with a property; {@code NaN} if no object was read at the
     * end.
     */
    static double count(Dossier run, BiPredicate<Seen, Operation> so) {
        return sumOfWorst(
                of(run),
                seen -> seen.done().filter(change -> so.test(seen, change)).count());
    }

    /** Each object counts by its worst read, so that the order of the replicas does not matter; {@code NaN} without reads. */
    static double sumOfWorst(List<Seen> all, ToLongFunction<Seen> number) {
        Map<String, Long> worst = new LinkedHashMap<>();
        all.forEach(seen ->
                worst.merge(seen.read().command().key(), number.applyAsLong(seen), Math::max));
        return all.isEmpty()
                ? Double.NaN
                : worst.values().stream().mapToLong(Long::longValue).sum();
    }
}
