package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.ProgramOrder;
import dev.anachron.check.order.dependency.SeenElements;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides a set, a list or a text that only grows, without a search. The reads show the order: each
 * must contain the shorter ones, and an item was added after the longest read without it and before
 * the shortest read with it. The object is linearizable if real time does not contradict this
 * order.
 */
final class GrowingCollection {
    /**
     * The search copies the collection at each addition, which is too costly from this many items
     * on.
     */
    static final int LARGE = 2_000;

    private final List<Operation> operations;
    private final boolean isList;
    private final List<Operation> reads = new ArrayList<>();

    /** By item, the time in which it was first added. */
    private final Map<Value, Span> additions = new LinkedHashMap<>();

    private record Span(long fromNanos, long toNanos) {
        Span earlier(Span other) {
            return new Span(Math.min(fromNanos, other.fromNanos), Math.min(toNanos, other.toNanos));
        }
    }

    /**
     * The latest invocation among all that must come earlier, and an item that shows why it must.
     */
    private long latestNanos = Long.MIN_VALUE;

    private @Nullable Value latestItem;

    private List<Value> conflict = List.of();

    private GrowingCollection(List<Operation> operations, boolean isList) {
        this.operations = operations;
        this.isList = isList;
    }

    /**
     * Whether this class should be tried before the search. Never for a text: splitting its reads
     * costs more than trying the store's order.
     */
    static boolean isLarge(List<Operation> operations) {
        return operations.size() >= LARGE
                && !(ObjectKind.of(operations) instanceof ObjectKind.Text);
    }

    /**
     * Judges the operations on one object; null unless it is a set that only grows, or such a list
     * or text of unique items.
     */
    static @Nullable GrowingCollection of(List<Operation> recorded) {
        ObjectKind kind = ObjectKind.of(recorded);
        List<Operation> operations = ProgramOrder.moved(
                kind instanceof ObjectKind.Text
                        ? SeenElements.withSplitReads(recorded, kind)
                        : recorded);
        if (kind.accumulates() && (!kind.grows() || !kind.hasItems())) {
            return null;
        }
        GrowingCollection collection = new GrowingCollection(
                operations,
                kind.accumulates()
                        ? kind.appends()
                        : operations.stream()
                                .anyMatch(operation ->
                                        operation.command() instanceof Command.Append));
        for (Operation operation : operations) {
            if (operation.outcome() != Outcome.FAIL && !collection.tryAdd(operation)) {
                return null;
            }
        }
        collection.reads.sort(
                Comparator.comparingInt(read -> Value.items(read.value()).size()));
        collection.conflict = collection.firstConflict();
        return collection;
    }

    private boolean tryAdd(Operation operation) {
        if (operation.command() instanceof Command.Read) {
            if (!operation.ok()) {
                return true;
            }
            reads.add(operation);
            Value value = operation.value();
            return value.equals(Value.NIL)
                    || (isList ? value instanceof Value.Listing : value instanceof Value.Items);
        }
        Value item = Operations.addedItem(operation.command());
        if (item == null || (isList && additions.containsKey(item))) {
            return false;
        }
        additions.merge(
                item,
                new Span(operation.invokedNanos(), operation.latestEffectNanos()),
                Span::earlier);
        return true;
    }

    /** The one or two items that cannot be linearized; empty if the object is linearizable. */
    List<Value> conflictingItems() {
        return conflict;
    }

    /**
     * The operations without all other items, which are few enough for the search to explain the
     * conflict.
     */
    List<Operation> breach() {
        List<Operation> kept = new ArrayList<>();
        for (Operation operation : operations) {
            Value item = Operations.addedItem(operation.command());
            if (item != null && conflict.contains(item)) {
                kept.add(operation);
            } else if (operation.command() instanceof Command.Read && operation.ok()) {
                kept.add(restricted(operation));
            }
        }
        return kept;
    }

    private Operation restricted(Operation read) {
        Value restrictedValue = Value.NIL;
        for (Value item : Value.items(read.value())) {
            if (conflict.contains(item)) {
                String key = read.command().key();
                restrictedValue = (isList
                                ? new Command.Append(key, item)
                                : new Command.Insert(key, item))
                        .appliedTo(restrictedValue);
            }
        }
        return read.part(read.command(), read.outcome(), restrictedValue);
    }

    private List<Value> firstConflict() {
        Set<Value> seen = new LinkedHashSet<>();
        List<Value> before = List.of();
        long readNanos = Long.MIN_VALUE;
        for (Operation read : reads) {
            List<Value> items = Value.items(read.value());
            List<Value> newItems = isList
                    ? items.subList(before.size(), items.size())
                    : items.stream().filter(item -> !seen.contains(item)).toList();
            List<Value> found = divergingItems(before, items, newItems);
            if (found.isEmpty() && !newItems.isEmpty()) {
                noteCall(readNanos, newItems.getFirst());
                found = placeItems(newItems, seen);
            }
            if (!found.isEmpty()) {
                return found;
            }
            if (read.returnedNanos() < latestNanos) {
                return conflictWith(items.getFirst());
            }
            readNanos = Math.max(readNanos, read.invokedNanos());
            before = items;
        }
        for (Map.Entry<Value, Span> addition : additions.entrySet()) {
            long toNanos = addition.getValue().toNanos();
            if (!seen.contains(addition.getKey()) && toNanos < Math.max(latestNanos, readNanos)) {
                return conflictWith(addition.getKey());
            }
        }
        return List.of();
    }

    /** Two items that show that a read does not continue a shorter one; empty if it does. */
    private List<Value> divergingItems(
            List<Value> before, List<Value> items, List<Value> newItems) {
        if (isList) {
            for (int i = 0; i < before.size(); i++) {
                if (!before.get(i).equals(items.get(i))) {
                    return List.of(before.get(i), items.get(i));
                }
            }
        } else if (before.size() + newItems.size() > items.size()) {
            Value.Items all = new Value.Items(items);
            return List.of(
                    before.stream().filter(item -> !all.has(item)).findFirst().orElseThrow(),
                    newItems.getFirst());
        }
        return List.of();
    }

    /**
     * Places the items that a read is the first to show: those of a list in their order, those of a
     * set in any.
     */
    private List<Value> placeItems(List<Value> newItems, Set<Value> seen) {
        long earlierNanos = latestNanos;
        Value earlierItem = latestItem;
        for (Value item : newItems) {
            Span span = additions.get(item);
            if (span == null || !seen.add(item)) {
                return List.of(item);
            }
            if (span.toNanos() < (isList ? latestNanos : earlierNanos)) {
                latestItem = isList ? latestItem : earlierItem;
                return conflictWith(item);
            }
            noteCall(span.fromNanos(), item);
        }
        return List.of();
    }

    private void noteCall(long invokedNanos, Value item) {
        if (invokedNanos > latestNanos) {
            latestNanos = invokedNanos;
            latestItem = item;
        }
    }

    private List<Value> conflictWith(Value item) {
        return latestItem == null ? List.of(item) : List.of(latestItem, item);
    }
}
