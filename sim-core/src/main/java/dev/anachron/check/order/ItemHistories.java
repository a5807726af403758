package dev.anachron.check.order;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Divides the history of a set into one for each item, since changes of different items commute. */
final class ItemHistories {
    private ItemHistories() {}

    /** Whether clients only insert, remove and read items. */
    static boolean isSet(History object, ObjectKind kind) {
        return kind instanceof ObjectKind.ItemSet set
                && set.resets() == ObjectKind.Resets.NONE
                && object.operations().stream()
                        .filter(Operation::isRead)
                        .allMatch(one -> one.value() instanceof Value.Items
                                || one.value().equals(Value.NIL));
    }

    /** Leaves out the reads that only repeat their client's last operation on an item. */
    static Map<Value, List<Operation>> of(Dependencies set) {
        Map<Value, List<Operation>> byItem = new LinkedHashMap<>();
        Map<NodeId, Set<Value>> lastSeen = new LinkedHashMap<>();
        Map<NodeId, Set<Value>> changed = new LinkedHashMap<>();
        for (Operation operation : set.operations) {
            Set<Value> news =
                    changed.computeIfAbsent(operation.client(), unused -> new LinkedHashSet<>());
            Value item = Operations.setItem(operation.command());
            if (item != null) {
                news.add(item);
                byItem.computeIfAbsent(item, unused -> new ArrayList<>()).add(operation);
                continue;
            }
            Set<Value> now = new LinkedHashSet<>(Value.items(operation.value()));
            Set<Value> before = lastSeen.getOrDefault(operation.client(), new LinkedHashSet<>());
            lastSeen.put(operation.client(), now);
            now.stream().filter(one -> !before.contains(one)).forEach(news::add);
            before.stream().filter(one -> !now.contains(one)).forEach(news::add);
            for (Value one : news) {
                byItem.computeIfAbsent(one, unused -> new ArrayList<>())
                        .add(answered(
                                operation,
                                now.contains(one) ? new Value.Items(List.of(one)) : Value.NIL));
            }
            news.clear();
        }
        return byItem;
    }

    private static Operation answered(Operation read, Value value) {
        return read.part(read.command(), read.outcome(), value);
    }

    /** The verdict on a breach in the history of one item, with the whole answers of its reads. */
    static Verdict breach(Dependencies set, Value item, List<Evidence> proof) {
        BitSet ids = new BitSet();
        proof.forEach(piece -> ids.set(piece.operation()));
        int[] named = set.select(i -> ids.get(set.operation(i).id()));
        String reads = Arrays.stream(named)
                .mapToObj(set::operation)
                .filter(Operation::isRead)
                .map(Operation::text)
                .collect(Collectors.joining(", and "));
        return Verdict.invalid(
                reads + ": no order of the insertions and removals of " + item.text()
                        + " gives that.",
                Witness.evidence(set, named));
    }
}
