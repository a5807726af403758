package dev.anachron.check.order;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import dev.anachron.history.SessionStep;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a read of a set with removals or repeated insertions that shows an item without its
 * predecessor. It needs no search, since it looks only for items that no client removes.
 */
final class ItemPredecessors {
    private final PredecessorRule rule;
    private final Set<Value> removed = new LinkedHashSet<>();
    private final Map<Value, List<Insertion>> insertions = new LinkedHashMap<>();

    private final Map<Value, Integer> numbers = new LinkedHashMap<>();
    private final Map<NodeId, Known> known = new LinkedHashMap<>();

    /** The items that a client's next insertion follows, each with the operation that made it so. */
    private static final class Known {
        private final BitSet has = new BitSet();
        private final IntList numbers = new IntList();
        private final List<Value> items = new ArrayList<>();
        private final List<Operation> since = new ArrayList<>();

        void add(int number, Value item, Operation operation) {
            if (!has.get(number)) {
                has.set(number);
                numbers.add(number);
                items.add(item);
                since.add(operation);
            }
        }
    }

    /** An insertion that follows the first few items that its client knows. */
    private record Insertion(Operation operation, int predecessors) {}

    private ItemPredecessors(PredecessorRule rule) {
        this.rule = rule;
    }

    /** The first breach; null if none is certain. */
    static @Nullable Verdict missing(History history, PredecessorRule rule) {
        return history.byKey().values().stream()
                .filter(object -> ItemHistories.isSet(object, ObjectKind.of(object.operations())))
                .flatMap(set -> new ItemPredecessors(rule).breaches(set).limit(1))
                .findFirst()
                .orElse(null);
    }

    private Stream<Verdict> breaches(History set) {
        List<Operation> possible = set.operations().stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
        for (Operation operation : possible) {
            if (operation.command() instanceof Command.Remove remove) {
                removed.add(remove.item());
            }
        }
        SessionStep.byClient(possible).values().forEach(session -> session.forEach(this::learn));
        return possible.stream()
                .filter(request -> request.ok() && request.isRead())
                .flatMap(read -> Stream.ofNullable(breach(read)));
    }

    private Known knownTo(NodeId client) {
        return known.computeIfAbsent(client.owner(), _ -> new Known());
    }

    private int number(Value item) {
        return numbers.computeIfAbsent(item, _ -> numbers.size());
    }

    private void learn(SessionStep step) {
        Operation operation = step.operation();
        Known own = knownTo(operation.client());
        List<Value> items = Value.items(operation.value());
        if (operation.command() instanceof Command.Insert insert) {
            if (!step.answer()) {
                insertions
                        .computeIfAbsent(insert.item(), _ -> new ArrayList<>(1))
                        .add(new Insertion(operation, own.items.size()));
            }
            items = List.of(insert.item());
        }
        if (step.answer() && operation.isRead() == (rule == PredecessorRule.READ_CHANGES)) {
            items.stream()
                    .filter(item -> !removed.contains(item))
                    .forEach(item -> own.add(number(item), item, operation));
        }
    }

    private @Nullable Verdict breach(Operation read) {
        BitSet there = new BitSet();
        Map<NodeId, Insertion> latest = new LinkedHashMap<>();
        for (Value item : Value.items(read.value())) {
            there.set(number(item));
            List<Insertion> all = insertions.getOrDefault(item, List.of());
            if (all.size() == 1) {
                latest.merge(
                        all.getFirst().operation().client().owner(),
                        all.getFirst(),
                        (left, right) -> left.predecessors() < right.predecessors() ? right : left);
            }
        }
        for (Insertion seen : latest.values()) {
            Known due = knownTo(seen.operation().client());
            for (int at = 0; at < seen.predecessors(); at++) {
                if (!there.get(due.numbers.get(at))) {
                    return Verdict.invalid(
                            seen.operation().text() + " after "
                                    + due.since.get(at).text() + ": yet " + read.text()
                                    + ", without " + due.items.get(at).text() + ".",
                            Stream.of(due.since.get(at), seen.operation(), read)
                                    .map(operation ->
                                            TimedEvidence.of(operation, OperationWords.USUAL))
                                    .toList());
                }
            }
        }
        return null;
    }
}
