package dev.anachron.check.order.ambiguous;

import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Divides the history of a set into one for each item, since changes of different items commute.
 */
public final class ItemHistories {
    private ItemHistories() {}

    /** Whether clients only insert, remove and read items. */
    public static boolean isSet(History object, ObjectKind kind) {
        return kind instanceof ObjectKind.ItemSet set
                && set.resets() == ObjectKind.Resets.NONE
                && object.operations().stream()
                        .filter(Operation::isRead)
                        .allMatch(operation -> operation.value() instanceof Value.Items
                                || operation.value().equals(Value.NIL));
    }

    /**
     * The operations of each item. Leaves out a read that only repeats an earlier one of its
     * client, if that one followed all the client's changes of the item and all its other answers
     * about it.
     */
    static Map<Value, List<Operation>> of(Dependencies set) {
        Map<Value, List<Operation>> byItem = new LinkedHashMap<>();
        for (Operation operation : set.operations) {
            Value item = Operations.setItem(operation.command());
            if (item != null) {
                byItem.computeIfAbsent(item, _ -> new ArrayList<>()).add(operation);
            }
        }
        for (int client = 0; client < set.clientOrder().clients(); client++) {
            addReads(set.steps(client), byItem);
        }
        byItem.values().forEach(all -> all.sort(Comparator.comparingInt(Operation::id)));
        return byItem;
    }

    private static void addReads(List<SessionStep> session, Map<Value, List<Operation>> byItem) {
        // By item, the last change or other answer, until a read that follows it is answered.
        Map<Value, Operation> unsettled = new LinkedHashMap<>();
        Set<Value> before = new LinkedHashSet<>();
        Operation last = null;
        for (SessionStep step : session) {
            Operation operation = step.operation();
            Value item = Operations.setItem(operation.command());
            if (item != null) {
                if (step.answer()) {
                    unsettled.put(item, operation);
                }
                continue;
            }
            Set<Value> now = new LinkedHashSet<>(Value.items(operation.value()));
            Set<Value> differing = differences(before, now);
            if (step.answer()) {
                // An own change that was answered after the last read stays the one to follow.
                for (Value newItem : differing) {
                    if (last != null) {
                        unsettled.merge(newItem, last, ItemHistories::lastAnswered);
                    }
                }
                unsettled.values().removeIf(other -> other.precedesInSession(operation));
                before = now;
                last = operation;
                continue;
            }
            differing.addAll(unsettled.keySet());
            for (Value newItem : differing) {
                Value answer =
                        now.contains(newItem) ? new Value.Items(List.of(newItem)) : Value.NIL;
                byItem.computeIfAbsent(newItem, _ -> new ArrayList<>())
                        .add(operation.part(operation.command(), operation.outcome(), answer));
            }
        }
    }

    private static Set<Value> differences(Set<Value> before, Set<Value> now) {
        Set<Value> differing = new LinkedHashSet<>();
        now.stream().filter(value -> !before.contains(value)).forEach(differing::add);
        before.stream().filter(value -> !now.contains(value)).forEach(differing::add);
        return differing;
    }

    private static Operation lastAnswered(Operation left, Operation right) {
        return left.returnedNanos() < right.returnedNanos() ? right : left;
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
