package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether a read of one object shows what its client knew, although its version is older.
 * Another client may have inserted the same item, or the additions that it missed may cancel out.
 */
final class EqualAnswers {
    private final VersionOrder order;
    private final ObjectKind kind;

    /** By the version of an addition, the sum of the acknowledged additions up to there. */
    private final NavigableMap<Version, Long> sums = new TreeMap<>();

    /** By such a sum, the additions that led to it. */
    private final Map<Long, NavigableMap<Version, Operation>> additions = new LinkedHashMap<>();

    EqualAnswers(History object, ObjectKind kind, VersionOrder order) {
        this.order = order;
        this.kind = kind;
        if (kind instanceof ObjectKind.Counter && kind.resets() == ObjectKind.Resets.NONE) {
            addUp(object);
        }
    }

    private void addUp(History counter) {
        List<Operation> sorted = new ArrayList<>(counter.operations());
        sorted.removeIf(operation -> !operation.ok() || !operation.mayChange());
        sorted.sort(Comparator.comparing(order::seen));
        long sum = 0;
        for (Operation change : sorted) {
            sum += Operations.delta(change);
            sums.put(order.seen(change), sum);
            additions.computeIfAbsent(sum, _ -> new TreeMap<>()).put(order.seen(change), change);
        }
    }

    /**
     * Whether a read with an older version than an operation of its client lacks nothing of it.
     *
     * @param seen the version of the read
     * @param ownChanges  the client's changes of the object so far
     */
    boolean shownBy(Operation read, Version seen, Operation known, List<Operation> ownChanges) {
        if (known.isRead()) {
            return kind.shows(known.value(), read.value());
        }
        return Effect.remains(known, read)
                || (kind instanceof ObjectKind.Counter
                        ? cancelOut(read, seen, known)
                        : hasItems(read, seen, known, ownChanges));
    }

    /**
     * Whether the additions that a read missed total zero, so that a new enough version has the
     * same sum.
     */
    private boolean cancelOut(Operation read, Version seen, Operation known) {
        Map.Entry<Version, Long> sumAtRead = sums.floorEntry(seen);
        NavigableMap<Version, Operation> sameSum =
                additions.get(sumAtRead == null ? 0 : sumAtRead.getValue());
        Map.Entry<Version, Operation> next =
                sameSum == null ? null : sameSum.ceilingEntry(order.seen(known));
        return next != null && !read.precedes(next.getValue()) && !read.value().equals(Value.NIL);
    }

    /**
     * Whether each item that the client changed after the read's version is as the client left it.
     */
    private boolean hasItems(
            Operation read, Version seen, Operation known, List<Operation> ownChanges) {
        Value.Items shown = Value.Items.of(read.value());
        Set<Value> checkedItems = new LinkedHashSet<>();
        boolean beforeKnown = false;
        for (int at = ownChanges.size() - 1; at >= 0; at--) {
            Operation change = ownChanges.get(at);
            if (beforeKnown && !order.precedes(seen, order.seen(change))) {
                break;
            }
            beforeKnown |= change.id() == known.id();
            switch (change.command()) {
                case Command.Insert insert -> {
                    if (checkedItems.add(insert.item()) && !shown.has(insert.item())) {
                        return false;
                    }
                }
                case Command.Remove remove -> {
                    if (checkedItems.add(remove.item()) && shown.has(remove.item())) {
                        return false;
                    }
                }
                default -> {
                    return !checkedItems.isEmpty()
                            && change.command() instanceof Command.Delete
                            && checkedItems.containsAll(shown.items());
                }
            }
        }
        return true;
    }
}
