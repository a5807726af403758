package dev.anachron.check.order;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What is certain about an answer that does not tell all changes that it saw. Only under monotonic
 * writes does it include a client's earlier changes with a later one.
 *
 * <ul>
 *   <li>A value or an item that only one client left proves the first change that left it.
 *   <li>A sum proves as many additions of a client as those of all others cannot account for, if no
 *       addition is negative.
 * </ul>
 */
final class AmbiguousAnswers {
    private static final int[] NOTHING = {};

    private final Dependencies on;
    private final Writers writers;
    private final Kind[] kinds;
    private final boolean prefixes;

    /** By object and value or item, the changes that left it. */
    private final Map<List<Object>, List<Integer>> leaving = new LinkedHashMap<>();

    /** The pairs of an object and an item that some client removes. */
    private final Set<List<Object>> removed = new LinkedHashSet<>();

    private final boolean[] dequeued;

    /** By addition, the sum of its chain's additions to the object, up to and including it. */
    private final long[] sums;

    private final long[] totals;

    /** By slot, the greatest common divisor of its additions. */
    private final long[] units;

    /** By change, its slot. */
    private final int[] slots;

    private long work;

    private enum Kind {
        REGISTER,
        COUNTER,
        COLLECTION,
        OTHER
    }

    /** Examines dependencies that include all changes of unknown outcome. */
    AmbiguousAnswers(Dependencies whole, PredecessorRule rule) {
        this.prefixes = rule == PredecessorRule.EARLIER_CHANGES;
        this.on = whole;
        this.writers = whole.writers();
        this.kinds = new Kind[whole.objects()];
        this.dequeued = new boolean[whole.objects()];
        this.sums = new long[whole.size()];
        this.totals = new long[whole.objects()];
        this.units = new long[writers.slots()];
        this.slots = new int[whole.size()];
        for (int object = 0; object < kinds.length; object++) {
            kinds[object] = kind(whole.kind(object));
            for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
                index(object, slot);
            }
        }
    }

    private void index(int object, int slot) {
        long sum = 0;
        int[] changes = writers.changes(slot);
        for (int change : changes) {
            Operation operation = on.operation(change);
            slots[change] = slot;
            Value left = kinds[object] == Kind.REGISTER
                    ? Effect.of(operation)
                    : Operations.addedItem(operation.command());
            if (left != null) {
                leaving.computeIfAbsent(List.of(object, left), _ -> new ArrayList<>(1))
                        .add(change);
            } else if (operation.command() instanceof Command.Remove remove) {
                removed.add(List.of(object, remove.item()));
            } else if (operation.command() instanceof Command.Add add) {
                // Greater numbers could make the sums overflow.
                kinds[object] = add.delta() > Integer.MAX_VALUE ? Kind.OTHER : kinds[object];
                sum += add.delta();
                units[slot] = divisor(units[slot], add.delta());
            }
            dequeued[object] |= operation.command() instanceof Command.Dequeue;
            sums[change] = sum;
        }
        totals[object] += sum;
    }

    private static long divisor(long left, long right) {
        return right == 0 ? left : divisor(right, left % right);
    }

    private static Kind kind(ObjectKind kind) {
        if (kind instanceof ObjectKind.Counter) {
            return kind.grows() ? Kind.COUNTER : Kind.OTHER;
        } else if (kind.hasItems()
                && !(kind instanceof ObjectKind.Text)
                && kind.resets() == ObjectKind.Resets.NONE) {
            return Kind.COLLECTION;
        }
        return kind instanceof ObjectKind.Register ? Kind.REGISTER : Kind.OTHER;
    }

    /** The number of changes examined so far. */
    long work() {
        return work;
    }

    private List<Integer> leaving(int object, Value value) {
        return leaving.getOrDefault(List.of(object, value), List.of());
    }

    /** The values of a register, or the items of a collection, that an operation found. */
    private List<Value> found(int index) {
        Operation operation = on.operation(index);
        Value value = Objects.requireNonNullElse(Effect.expected(operation), operation.value());
        if (value instanceof Value.Siblings siblings) {
            return siblings.values().stream().map(Effect::found).toList();
        }
        return kinds[on.object(index)] == Kind.COLLECTION && operation.isRead()
                ? Value.items(value)
                : List.of(Effect.found(value));
    }

    /** The changes that an operation certainly saw. */
    int[] saw(int index) {
        int object = on.object(index);
        return switch (kinds[object]) {
            case REGISTER, COLLECTION ->
                found(index).stream()
                        .filter(value -> !value.equals(Value.NIL))
                        .map(value -> leaving(object, value))
                        .filter(all ->
                                !all.isEmpty() && slots[all.getFirst()] == slots[all.getLast()])
                        .mapToInt(all -> all.getFirst())
                        .filter(change -> change != index)
                        .toArray();
            case COUNTER ->
                on.operation(index).value() instanceof Value.Int sum
                                && sum.number() <= totals[object]
                        ? additions(object, totals[object] - sum.number())
                        : NOTHING;
            case OTHER -> NOTHING;
        };
    }

    /** Of each chain, the last addition without which more than this much would be missing. */
    private int[] additions(int object, long missing) {
        IntList found = new IntList();
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int[] ofChain = writers.changes(slot);
            long least = sums[ofChain[ofChain.length - 1]] - missing;
            if (least > 0) {
                found.add(ofChain[
                        BinarySearch.first(0, ofChain.length - 1, i -> sums[ofChain[i]] >= least)]);
            }
        }
        return found.toArray();
    }

    /** What a read lacks of the changes that are due; null if it may include them all. */
    @Nullable
    Lack lack(int read, int[] due) {
        if (on.operation(read).value() instanceof Value.Siblings
                && kinds[on.object(read)] != Kind.REGISTER) {
            return null; // each sibling may have another part
        }
        return switch (kinds[on.object(read)]) {
            case REGISTER -> overwritten(read, due);
            case COUNTER -> tooSmall(read, due);
            case COLLECTION -> wrongItem(read, due);
            case OTHER -> null;
        };
    }

    /** What a read lacks if every change that left its value was followed by one that is due; otherwise null. */
    private @Nullable Lack overwritten(int read, int[] due) {
        IntList older = new IntList();
        IntList newer = new IntList();
        for (Value value : found(read)) {
            List<Integer> all = leaving(on.object(read), value);
            for (int at = all.size() - 1; at >= 0; at--) {
                int change = all.get(at);
                int next = Arrays.stream(due)
                        .filter(candidate -> on.madeBefore(change, candidate))
                        .findFirst()
                        .orElse(Dependencies.NONE);
                work += due.length;
                if (next < 0) {
                    return null;
                }
                older.add(change);
                newer.add(next);
            }
        }
        int[] lacking = Arrays.stream(newer.toArray()).distinct().toArray();
        return new Lack(lacking.length > 0 ? lacking : new int[] {due[0]}, older.toArray());
    }

    private @Nullable Lack tooSmall(int read, int[] due) {
        long returned = Operations.sum(on.operation(read));
        long least = 0;
        for (int at = 0; at < due.length; at++) {
            least += proven(due[at]);
            if (least > returned) {
                int[] lacking = Arrays.copyOf(due, at + 1);
                return new Lack(
                        lacking, Arrays.stream(lacking).flatMap(this::upTo).toArray());
            }
        }
        return null;
    }

    /** A sum that proves an addition has more of its chain than the earlier ones give. */
    private long proven(int addition) {
        return prefixes
                ? sums[addition]
                : sums[addition]
                        - Operations.delta(on.operation(addition))
                        + units[slots[addition]];
    }

    /**
     * What a sum lacks if it is less than one that made an addition due; otherwise null.
     *
     * @param through by change, the read that made it due
     */
    @Nullable
    Lack lessThanRead(int read, int[] due, IntUnaryOperator through) {
        for (int change : kinds[on.object(read)] == Kind.COUNTER ? due : NOTHING) {
            int earlier = through.applyAsInt(change);
            if (earlier >= 0
                    && !(on.operation(read).value() instanceof Value.Siblings)
                    && Operations.sum(on.operation(earlier)) > Operations.sum(on.operation(read))) {
                return new Lack(new int[] {change}, new int[] {earlier});
            }
        }
        return null;
    }

    /** The changes of the same object by the same chain, up to and including this one. */
    private IntStream upTo(int change) {
        int[] ofChain = writers.changes(slots[change]);
        return Arrays.stream(ofChain, 0, Arrays.binarySearch(ofChain, change) + 1);
    }

    /** What a read lacks if it misses an item that no client removes, or shows one that was removed for good. */
    private @Nullable Lack wrongItem(int read, int[] due) {
        int object = on.object(read);
        Set<Value> shown = new LinkedHashSet<>(found(read));
        for (int last : due) {
            for (int change : prefixes ? upTo(last).toArray() : new int[] {last}) {
                work++;
                Command command = on.operation(change).command();
                Value item = Operations.addedItem(command);
                if (item != null
                        && !shown.contains(item)
                        && !dequeued[object]
                        && !removed.contains(List.of(object, item))) {
                    return new Lack(new int[] {last}, new int[] {change});
                }
                if (command instanceof Command.Remove remove && shown.contains(remove.item())) {
                    List<Integer> inserted = leaving(object, remove.item());
                    if (inserted.stream().allMatch(insertion -> on.madeBefore(insertion, change))) {
                        return new Lack(
                                new int[] {last},
                                IntStream.concat(
                                                inserted.stream().mapToInt(Integer::intValue),
                                                IntStream.of(change))
                                        .toArray());
                    }
                }
            }
        }
        return null;
    }
}
