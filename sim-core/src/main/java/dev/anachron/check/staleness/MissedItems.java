package dev.anachron.check.staleness;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.observed.ItemChanges;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the committed changes that a read of a set, a list or a text missed. If the read has an
 * item, the item's last possible insertion explains that; if not, its last possible removal. The
 * read misses the item's committed changes after that one.
 */
final class MissedItems {
    private final Map<Value, Item> items = new LinkedHashMap<>();
    private final Executions deletions;
    private final List<Execution> byCommit;
    private final ObjectKind kind;
    private final Merge merge;
    private final ItemChanges shown = new ItemChanges(this::count);

    /**
     * The items to check for the next read. All others were right in the last read, and have not
     * changed since.
     */
    private final List<Item> toCheck = new ArrayList<>();

    private int nextCommit;
    private long lastReadNanos;

    /**
     * Tells whether the store has merged a change with a removal that overlapped it, and kept the
     * change.
     */
    interface Merge {
        boolean outlasts(Commit change, Commit removal, Operation read);
    }

    private static final class Item {
        final Executions added;
        final Executions removed;

        /** How often the latest value has the item. */
        int copies;

        boolean needsCheck;

        Item(List<Execution> changes) {
            added = new Executions(
                    changes.stream().filter(execution -> !removes(execution)).toList());
            removed =
                    new Executions(changes.stream().filter(MissedItems::removes).toList());
        }
    }

    MissedItems(List<Execution> changes, ObjectKind kind, Merge merge) {
        this.kind = kind;
        this.merge = merge;
        Map<Value, List<Execution>> byItem = new LinkedHashMap<>();
        for (Execution change : changes) {
            Value item = change.item();
            if (item != null && !Value.isEmpty(item)) {
                byItem.computeIfAbsent(item, _ -> new ArrayList<>()).add(change);
                if (item instanceof Value.Text word && kind instanceof ObjectKind.Text) {
                    shown.expect(word);
                }
            }
        }
        byItem.forEach((value, ofItem) -> items.put(value, new Item(ofItem)));
        deletions = new Executions(
                changes.stream().filter(execution -> execution.item() == null).toList());
        byCommit = changes.stream()
                .filter(Execution::isCommitted)
                .sorted(Comparator.comparingLong(Execution::committedNanos))
                .toList();
    }

    private static boolean removes(Execution change) {
        return change.command() instanceof Command.Remove;
    }

    private void count(Value value, int more) {
        Item item = items.get(value);
        if (item != null) {
            item.copies += more;
            markToCheck(item);
        }
    }

    private void markToCheck(@Nullable Item item) {
        if (item != null && !item.needsCheck) {
            item.needsCheck = true;
            toCheck.add(item);
        }
    }

    /**
     * The changes that a read missed. This is quickest if the reads come in the order of their
     * calls.
     */
    Missed by(Operation read) {
        markCommitted(read);
        shown.moveTo(read);
        Set<Execution> missed = new LinkedHashSet<>();
        toCheck.removeIf(item -> {
            List<Execution> ofItem = missed(item, read);
            missed.addAll(ofItem);
            // A change that began meanwhile may not excuse the next read, which can end sooner.
            item.needsCheck = !ofItem.isEmpty()
                    || item.added.hasCallDuring(read)
                    || item.removed.hasCallDuring(read)
                    || deletions.hasCallDuring(read);
            return !item.needsCheck;
        });
        missed.addAll(missedDeletionsOfText(read));
        return Missed.inOrder(missed.stream()
                .map(Execution::commit)
                .sorted(Comparator.comparingLong(Commit::atNanos))
                .toList());
    }

    private void markCommitted(Operation read) {
        if (read.invokedNanos() < lastReadNanos) {
            nextCommit = 0;
        }
        lastReadNanos = read.invokedNanos();
        boolean deleted = false;
        for (;
                nextCommit < byCommit.size()
                        && byCommit.get(nextCommit).committedNanos() < read.invokedNanos();
                nextCommit++) {
            Value value = byCommit.get(nextCommit).item();
            deleted |= value == null;
            markToCheck(value == null ? null : items.get(value));
        }
        if (deleted) {
            items.values().forEach(this::markToCheck);
        }
    }

    private List<Execution> missed(Item item, Operation read) {
        List<Execution> missed = new ArrayList<>();
        Execution addition = item.added.lastFor(read);
        if (addition == null) {
            return missed;
        }
        if (item.copies == 0 || kind.appends()) {
            List<Execution> due = item.added.between(
                    Executions.later(item.removed.lastFor(read), deletions.lastFor(read)), read);
            due.sort(Comparator.comparingLong(Execution::committedNanos));
            missed.addAll(due.subList(Math.min(item.copies, due.size()), due.size()));
        }
        if (item.copies > 0 && !(kind instanceof ObjectKind.Text && isText(read))) {
            missed.addAll(removalsAfter(addition, item.removed, read));
            missed.addAll(removalsAfter(addition, deletions, read));
        }
        return missed;
    }

    private static boolean isText(Operation read) {
        return Value.siblings(read.value()).stream().anyMatch(Value.Text.class::isInstance);
    }

    /**
     * The deletions that a read of a text missed, judged by its first word, since later words may
     * occur by chance.
     */
    private List<Execution> missedDeletionsOfText(Operation read) {
        List<Execution> missed = new ArrayList<>();
        for (Value sibling :
                deletions.isEmpty() ? List.<Value>of() : Value.siblings(read.value())) {
            String text = Value.Text.of(sibling).content();
            Execution first = null;
            for (int end = shown.nextWordLength(0);
                    end > 0 && end <= text.length();
                    end = shown.nextWordLength(end)) {
                Item item = items.get(new Value.Text(text.substring(0, end)));
                first = Executions.later(first, item == null ? null : item.added.lastFor(read));
            }
            missed.addAll(first == null ? List.of() : removalsAfter(first, deletions, read));
        }
        return missed;
    }

    private List<Execution> removalsAfter(Execution addition, Executions removals, Operation read) {
        List<Execution> after = removals.between(addition, read);
        after.removeIf(removal -> merge.outlasts(addition.commit(), removal.commit(), read));
        return after;
    }
}
