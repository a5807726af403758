package dev.anachron.check.observed;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes that a read of a set, a list or a text misses. Each item is judged like a
 * register that is either there or not. Only items that may have changed since the previous read
 * are checked again.
 */
final class ObservedItems implements DataType {
    private static final Comparator<Operation> BY_ANSWER =
            Comparator.comparingLong(Operation::returnedNanos);

    private final ObjectKind kind;
    private final Map<Value, Item> items = new LinkedHashMap<>();

    /** The writes and deletions of the whole object, which may remove any item. */
    private final Writes resets = new Writes();

    /** The acknowledged changes, in the order of their answers. */
    private final List<Operation> acknowledged;

    /**
     * The items that the next read may have wrong. All others were right, and have not changed
     * since.
     */
    private final List<Item> toRecheck = new ArrayList<>();

    private final ItemChanges readDiff = new ItemChanges(this::countCopies);
    private int nextAcknowledged;

    private static final class Item {
        final Writes added = new Writes();
        final Writes removed = new Writes();

        /** Whether a write of the whole object contains the item. */
        boolean written;

        boolean needsRecheck;

        /** How often the latest read has the item. */
        int copies;
    }

    ObservedItems(Accesses accesses, ObjectKind kind) {
        this.kind = kind;
        for (Operation change : accesses.changes()) {
            Value value = Operations.item(change.command());
            if (value == null) {
                resets.add(change);
                Value.items(Objects.requireNonNull(Effect.of(change)))
                        .forEach(item -> item(item).written = true);
            } else if (change.command() instanceof Command.Remove) {
                item(value).removed.add(change);
            } else if (!Value.isEmpty(value)) {
                add(change, value);
            }
        }
        acknowledged = accesses.changes().stream()
                .filter(Operation::ok)
                .sorted(BY_ANSWER)
                .toList();
    }

    private void add(Operation addition, Value value) {
        item(value).added.add(addition);

        if (value instanceof Value.Text word) {
            readDiff.expect(word);
        }
    }

    private Item item(@Nullable Value value) {
        return items.computeIfAbsent(Objects.requireNonNull(value), _ -> new Item());
    }

    private void countCopies(Value value, int delta) {
        Item item = items.get(value);
        if (item != null) {
            item.copies += delta;
            markForRecheck(item);
        }
    }

    private void markForRecheck(Item item) {
        if (!item.needsRecheck) {
            item.needsRecheck = true;
            toRecheck.add(item);
        }
    }

    @Override
    public @Nullable ObservedRead observe(Operation read) {
        for (int i = nextAcknowledged;
                i < acknowledged.size()
                        && acknowledged.get(i).returnedNanos() <= read.invokedNanos();
                i++) {
            Value value = Operations.item(acknowledged.get(i).command());
            (value == null ? items.values() : List.of(item(value))).forEach(this::markForRecheck);
            // Only its own client must see a change that is answered in the same instant, so the
            // next read checks it again.
            nextAcknowledged += acknowledged.get(i).returnedNanos() < read.invokedNanos() ? 1 : 0;
        }
        readDiff.moveTo(read);
        List<Operation> missed = new ArrayList<>();
        toRecheck.removeIf(item -> {
            item.needsRecheck = addMissed(item, read, missed)
                    || item.added.hasCallDuring(read)
                    || item.removed.hasCallDuring(read)
                    || resets.hasCallDuring(read);
            return !item.needsRecheck;
        });
        // The items do not show whether a read missed a write of the whole object.
        return missed.isEmpty() && !Accesses.isStart(resets.lastFor(read))
                ? null
                : ObservedRead.of(read, missed);
    }

    /** Adds the changes of an item that a read lacks, and returns whether there are any. */
    private boolean addMissed(Item item, Operation read, List<Operation> missed) {
        int before = missed.size();
        if (item.copies == 0 || (kind.appends() && item.copies < item.added.size())) {
            Operation removal = Writes.lastToEnd(item.removed.lastFor(read), resets.lastFor(read));
            List<Operation> due = item.added.between(removal, read);
            due.sort(BY_ANSWER);
            missed.addAll(due.subList(Math.min(item.copies, due.size()), due.size()));
        }
        // A word may occur in a text by chance, so it proves nothing there.
        boolean removable = item.removed.size() + resets.size() > 0
                && !item.written
                && !(read.value() instanceof Value.Text);
        Operation addition = item.copies > 0 && removable ? item.added.lastFor(read) : null;
        if (addition == null) {
            return missed.size() > before;
        }
        missed.addAll(item.removed.between(addition, read));
        List<Operation> missedResets = resets.between(addition, read);
        missedResets.stream().filter(reset -> !missed.contains(reset)).forEach(missed::add);
        return missed.size() > before || !missedResets.isEmpty();
    }

    private List<Operation> missed(Operation read, Collection<Item> candidates) {
        readDiff.moveTo(read);
        List<Operation> missed = new ArrayList<>();
        candidates.forEach(item -> addMissed(item, read, missed));
        return missed;
    }

    private boolean mayHaveComeOut(Operation change) {
        return change.command() instanceof Command.Enqueue enqueue
                && item(enqueue.item()).removed.size() > 0;
    }

    @Override
    public List<Operation> neverShown(
            Operation read, List<ObservedRead> later, Predicate<Operation> due) {
        List<Operation> missed = missed(read, items.values());
        missed.removeIf(due.negate().or(this::mayHaveComeOut));
        for (int i = 0; i < later.size() && !missed.isEmpty(); i++) {
            Operation other = later.get(i).read();
            Collection<Item> concerned = resets.size() > 0
                    ? items.values()
                    : missed.stream()
                            .map(operation -> item(Operations.item(operation.command())))
                            .distinct()
                            .toList();
            Set<Operation> still = new LinkedHashSet<>(missed(other, concerned));
            missed.removeIf(change -> change.precedes(other) && !still.contains(change));
        }
        return missed;
    }
}
