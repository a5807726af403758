package dev.anachron.check.order.predecessor;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.ambiguous.ItemHistories;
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
 * Finds a read of a set that shows an item without a predecessor: an item that the inserting client
 * had inserted or read before, depending on the {@link PredecessorRule}. The set may have removals
 * and repeated insertions. This needs no search, since it looks only for items that no client
 * removes.
 */
final class ItemPredecessors {
    private final PredecessorRule rule;
    private final Set<Value> removed = new LinkedHashSet<>();
    private final Map<Value, List<Insertion>> insertions = new LinkedHashMap<>();

    private final Map<Value, Integer> numbers = new LinkedHashMap<>();
    private final Map<NodeId, Known> known = new LinkedHashMap<>();

    /** An item with its number, and the operation since which a client knows it. */
    private record Predecessor(int number, Value item, Operation since) {}

    /** The items that a client's next insertion follows. */
    private static final class Known {
        private final BitSet itemNumbers = new BitSet();
        private final List<Predecessor> items = new ArrayList<>();

        void add(int number, Value item, Operation operation) {
            if (!itemNumbers.get(number)) {
                itemNumbers.set(number);
                items.add(new Predecessor(number, item, operation));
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
        Known ofClient = knownTo(operation.client());
        List<Value> items = Value.items(operation.value());
        if (operation.command() instanceof Command.Insert insert) {
            if (!step.answer()) {
                insertions
                        .computeIfAbsent(insert.item(), _ -> new ArrayList<>(1))
                        .add(new Insertion(operation, ofClient.items.size()));
            }
            items = List.of(insert.item());
        }
        if (step.answer() && operation.isRead() == (rule == PredecessorRule.READ_CHANGES)) {
            items.stream()
                    .filter(item -> !removed.contains(item))
                    .forEach(item -> ofClient.add(number(item), item, operation));
        }
    }

    private @Nullable Verdict breach(Operation read) {
        BitSet shown = new BitSet();
        Map<NodeId, Insertion> latest = new LinkedHashMap<>();
        for (Value item : Value.items(read.value())) {
            shown.set(number(item));
            List<Insertion> all = insertions.getOrDefault(item, List.of());
            if (all.size() == 1) {
                latest.merge(
                        all.getFirst().operation().client().owner(),
                        all.getFirst(),
                        (left, right) -> left.predecessors() < right.predecessors() ? right : left);
            }
        }
        for (Insertion seen : latest.values()) {
            List<Predecessor> ofWriter = knownTo(seen.operation().client()).items;
            for (Predecessor due : ofWriter.subList(0, seen.predecessors())) {
                if (!shown.get(due.number)) {
                    return Verdict.invalid(
                            seen.operation().text() + " after " + due.since.text() + ": yet "
                                    + read.text() + ", without " + due.item.text() + ".",
                            Stream.of(due.since, seen.operation(), read)
                                    .map(operation ->
                                            TimedEvidence.of(operation, OperationWords.USUAL))
                                    .toList());
                }
            }
        }
        return null;
    }
}
