package dev.anachron.check.observed;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.order.Effect;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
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

/** A set, a list or a text. Each of its items is like a register that is either there or not. */
final class Elements implements DataType {
    private final Map<Value, Item> items = new LinkedHashMap<>();

    /** The writes and deletions of the whole object, which may remove any item. */
    private final Writes resets = new Writes();

    /** The acknowledged additions, in the order of their answers. */
    private final List<Operation> additions = new ArrayList<>();

    /** The items that the next read may have to show. Removed ones leave, so that a read of a small set stays cheap. */
    private final List<Item> expected = new ArrayList<>();

    private final BitSet wordLengths = new BitSet();
    private final BitSet firstLetters = new BitSet();
    private int nextAddition;

    /** Counts the values that were looked at. */
    private int looks;

    private static final class Item {
        final Writes added = new Writes();
        final Writes removed = new Writes();

        /** Whether each addition makes another copy of it, as in a list. */
        boolean repeats;

        /** Whether a write of the whole object contains it. */
        boolean written;

        boolean isExpected;
        int lastLook;
        int copies;
    }

    Elements(Accesses accesses) {
        for (Operation change : accesses.changes()) {
            Value value = itemOf(change);
            if (value == null) {
                resets.add(change);
                Value.items(Objects.requireNonNull(Effect.of(change)))
                        .forEach(one -> item(one).written = true);
            } else if (change.command() instanceof Command.Remove) {
                item(value).removed.add(change);
            } else if (!Value.isEmpty(value)) {
                add(change, value);
            }
        }
        additions.sort(Comparator.comparingLong(Operation::returnedNanos));
    }

    private void add(Operation addition, Value value) {
        Item item = item(value);
        item.added.add(addition);
        item.repeats = addition.command() instanceof Command.Append;
        if (addition.ok()) {
            additions.add(addition);
        }
        if (value instanceof Value.Text word) {
            wordLengths.set(word.content().length());
            firstLetters.set(word.content().charAt(0));
        }
    }

    private Item item(@Nullable Value value) {
        return items.computeIfAbsent(Objects.requireNonNull(value), unused -> new Item());
    }

    /** Null for a change of the whole object. */
    private static @Nullable Value itemOf(Operation change) {
        Command command = change.command();
        if (command instanceof Command.Insert insert) {
            return insert.item();
        } else if (command instanceof Command.Append append) {
            return append.item();
        } else if (command instanceof Command.Enqueue enqueue) {
            return enqueue.item();
        }
        return command instanceof Command.Remove remove ? remove.item() : null;
    }

    @Override
    public @Nullable ObservedRead observe(Operation read) {
        while (nextAddition < additions.size()
                && additions.get(nextAddition).returnedNanos() <= read.invokedNanos()) {
            Item item = item(itemOf(additions.get(nextAddition++)));
            if (!item.isExpected) {
                item.isExpected = true;
                expected.add(item);
            }
        }
        List<Operation> missed = missed(read, expected);
        expected.removeIf(item -> {
            item.isExpected = item.lastLook == looks || !mayBeRemoved(item, read.invokedNanos());
            return !item.isExpected;
        });
        // The items do not show whether a read missed a write of the whole object.
        return missed.isEmpty() && !Accesses.isStart(resets.lastToEnd(read.returnedNanos()))
                ? null
                : ObservedRead.of(read, missed);
    }

    private boolean mayBeRemoved(Item item, long nanos) {
        Operation removal = lastRemoval(item, nanos);
        return removal != null
                && item.added.calledBy(removal.latestEffectNanos() - 1)
                        >= item.added.calledBy(nanos);
    }

    private @Nullable Operation lastRemoval(Item item, long calledByNanos) {
        return Writes.lastToEnd(
                item.removed.lastToEnd(calledByNanos), resets.lastToEnd(calledByNanos));
    }

    private List<Operation> missed(Operation read, Collection<Item> candidates) {
        List<Operation> missed = new ArrayList<>();
        for (Item item : look(read)) {
            // A word may occur in a text by chance, so it proves nothing there.
            boolean removable = item.removed.size() + resets.size() > 0
                    && !item.written
                    && !(read.value() instanceof Value.Text);
            Operation addition = removable ? item.added.lastToEnd(read.returnedNanos()) : null;
            if (addition != null) {
                missed.addAll(item.removed.between(addition, read));
                resets.between(addition, read).stream()
                        .filter(one -> !missed.contains(one))
                        .forEach(missed::add);
            }
        }
        for (Item item : candidates) {
            int copies = item.lastLook == looks ? item.copies : 0;
            if (copies == 0 || (item.repeats && copies < item.added.size())) {
                List<Operation> due =
                        item.added.between(lastRemoval(item, read.returnedNanos()), read);
                due.sort(Comparator.comparingLong(Operation::returnedNanos));
                missed.addAll(due.subList(Math.min(copies, due.size()), due.size()));
            }
        }
        return missed;
    }

    /** Counts the copies of each item in a read's value, and returns the items that it has. */
    private List<Item> look(Operation read) {
        looks++;
        List<Item> shown = new ArrayList<>();
        for (Value value : Accesses.values(read)) {
            for (Value part :
                    value instanceof Value.Text text ? words(text.content()) : Value.items(value)) {
                Item item = items.get(part);
                if (item != null && item.lastLook != looks) {
                    item.lastLook = looks;
                    item.copies = 1;
                    shown.add(item);
                } else if (item != null) {
                    item.copies++;
                }
            }
        }
        return shown;
    }

    /** The parts of a text that may have been appended. Searching the text once for each word would take too long. */
    private List<Value> words(String text) {
        List<Value> words = new ArrayList<>();
        for (int at = 0; at < text.length(); at++) {
            int length = firstLetters.get(text.charAt(at)) ? wordLengths.nextSetBit(0) : -1;
            for (;
                    length > 0 && at + length <= text.length();
                    length = wordLengths.nextSetBit(length + 1)) {
                words.add(new Value.Text(text.substring(at, at + length)));
            }
        }
        return words;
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
            List<Item> concerned = missed.stream()
                    .map(Elements::itemOf)
                    .filter(Objects::nonNull)
                    .map(this::item)
                    .distinct()
                    .toList();
            Set<Operation> still = new LinkedHashSet<>(missed(other, concerned));
            missed.removeIf(change -> change.precedes(other) && !still.contains(change));
        }
        return missed;
    }
}
