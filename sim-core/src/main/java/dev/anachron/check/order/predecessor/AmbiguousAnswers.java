package dev.anachron.check.order.predecessor;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.IntList;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.order.dependency.ChangesByChain;
import dev.anachron.check.order.dependency.Dependencies;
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
 * Works out, for {@link Propagation}, which changes an ambiguous answer certainly includes, and
 * which it certainly lacks. An answer is ambiguous if several sets of changes could give it, like
 * the sum of a counter. A slot holds the changes of one object by one chain (see
 * {@link ChangesByChain}).
 *
 * <ul>
 *   <li>A value or an item that only one client left proves the first change that left it.
 *   <li>A sum proves as many additions of a client as those of all others cannot account for, if no
 *       addition is negative.
 * </ul>
 */
final class AmbiguousAnswers {
    private static final int[] NOTHING = {};

    private final Dependencies deps;
    private final ChangesByChain writers;
    private final Kind[] kinds;
    /** Whether a change brings its client's earlier changes with it, as under monotonic writes. */
    private final boolean includesEarlier;

    /** By object and value or item, the changes that left it. */
    private final Map<List<Object>, List<Integer>> producers = new LinkedHashMap<>();

    /** The pairs of an object and an item that some client removes. */
    private final Set<List<Object>> removed = new LinkedHashSet<>();

    private final boolean[] dequeued;

    /** By addition, the sum of its chain's additions to the object, up to and including it. */
    private final long[] prefixSums;

    private final long[] totals;

    /** By slot, the greatest common divisor of its additions. */
    private final long[] divisors;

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
        this.includesEarlier = rule == PredecessorRule.EARLIER_CHANGES;
        this.deps = whole;
        this.writers = whole.writers();
        this.kinds = new Kind[whole.objects()];
        this.dequeued = new boolean[whole.objects()];
        this.prefixSums = new long[whole.size()];
        this.totals = new long[whole.objects()];
        this.divisors = new long[writers.slots()];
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
            Operation operation = deps.operation(change);
            slots[change] = slot;
            Value produced = kinds[object] == Kind.REGISTER
                    ? Effect.of(operation)
                    : Operations.addedItem(operation.command());
            if (produced != null) {
                producers
                        .computeIfAbsent(List.of(object, produced), _ -> new ArrayList<>(1))
                        .add(change);
            } else if (operation.command() instanceof Command.Remove remove) {
                removed.add(List.of(object, remove.item()));
            } else if (operation.command() instanceof Command.Add add) {
                // Greater numbers could make the sums overflow.
                kinds[object] = add.delta() > Integer.MAX_VALUE ? Kind.OTHER : kinds[object];
                sum += add.delta();
                divisors[slot] = gcd(divisors[slot], add.delta());
            }
            dequeued[object] |= operation.command() instanceof Command.Dequeue;
            prefixSums[change] = sum;
        }
        totals[object] += sum;
    }

    private static long gcd(long produced, long right) {
        return right == 0 ? produced : gcd(right, produced % right);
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

    private List<Integer> producersOf(int object, Value value) {
        return producers.getOrDefault(List.of(object, value), List.of());
    }

    /** The values of a register, or the items of a collection, that an operation found. */
    private List<Value> valuesFound(int index) {
        Operation operation = deps.operation(index);
        Value value = Objects.requireNonNullElse(Effect.expected(operation), operation.value());
        if (value instanceof Value.Siblings siblings) {
            return siblings.values().stream().map(Effect::found).toList();
        }
        return kinds[deps.object(index)] == Kind.COLLECTION && operation.isRead()
                ? Value.items(value)
                : List.of(Effect.found(value));
    }

    /** The changes that an operation certainly saw. */
    int[] saw(int index) {
        int object = deps.object(index);
        return switch (kinds[object]) {
            case REGISTER, COLLECTION ->
                valuesFound(index).stream()
                        .filter(value -> !value.equals(Value.NIL))
                        .map(value -> producersOf(object, value))
                        .filter(all ->
                                !all.isEmpty() && slots[all.getFirst()] == slots[all.getLast()])
                        .mapToInt(all -> all.getFirst())
                        .filter(change -> change != index)
                        .toArray();
            case COUNTER ->
                deps.operation(index).value() instanceof Value.Int sum
                                && sum.number() <= totals[object]
                        ? additions(object, totals[object] - sum.number())
                        : NOTHING;
            case OTHER -> NOTHING;
        };
    }

    /**
     * Of each chain, the last addition that a sum must include if it is only {@code missing} below
     * the total.
     */
    private int[] additions(int object, long missing) {
        IntList found = new IntList();
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int[] ofChain = writers.changes(slot);
            long least = prefixSums[ofChain[ofChain.length - 1]] - missing;
            if (least > 0) {
                found.add(ofChain[
                        BinarySearch.first(
                                0, ofChain.length - 1, i -> prefixSums[ofChain[i]] >= least)]);
            }
        }
        return found.toArray();
    }

    /**
     * What a read lacks of the {@code due} changes, which it must include; null if it may include
     * them all.
     */
    @Nullable
    Lack lack(int read, int[] due) {
        if (deps.operation(read).value() instanceof Value.Siblings
                && kinds[deps.object(read)] != Kind.REGISTER) {
            return null; // each sibling may have another part
        }
        return switch (kinds[deps.object(read)]) {
            case REGISTER -> overwritten(read, due);
            case COUNTER -> tooSmall(read, due);
            case COLLECTION -> wrongItem(read, due);
            case OTHER -> null;
        };
    }

    /**
     * What a read lacks if every change that left its value was followed by one that is due;
     * otherwise null.
     */
    private @Nullable Lack overwritten(int read, int[] due) {
        IntList older = new IntList();
        IntList newer = new IntList();
        for (Value value : valuesFound(read)) {
            List<Integer> all = producersOf(deps.object(read), value);
            for (int at = all.size() - 1; at >= 0; at--) {
                int change = all.get(at);
                int next = Arrays.stream(due)
                        .filter(candidate -> deps.madeBefore(change, candidate))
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
        long returned = Operations.sum(deps.operation(read));
        long least = 0;
        for (int at = 0; at < due.length; at++) {
            least += leastSumWith(due[at]);
            if (least > returned) {
                int[] lacking = Arrays.copyOf(due, at + 1);
                return new Lack(
                        lacking, Arrays.stream(lacking).flatMap(this::upTo).toArray());
            }
        }
        return null;
    }

    /**
     * The least that an addition's chain contributes to a sum that is known to include this
     * addition.
     */
    private long leastSumWith(int addition) {
        return includesEarlier
                ? prefixSums[addition]
                : prefixSums[addition]
                        - Operations.delta(deps.operation(addition))
                        + divisors[slots[addition]];
    }

    /**
     * What a sum lacks if it is less than one that made an addition due; otherwise null.
     *
     * @param through by change, the read that made it due
     */
    @Nullable
    Lack lessThanRead(int read, int[] due, IntUnaryOperator through) {
        for (int change : kinds[deps.object(read)] == Kind.COUNTER ? due : NOTHING) {
            int earlier = through.applyAsInt(change);
            if (earlier >= 0
                    && !(deps.operation(read).value() instanceof Value.Siblings)
                    && Operations.sum(deps.operation(earlier))
                            > Operations.sum(deps.operation(read))) {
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

    /**
     * What a read lacks if it misses an item that no client removes, or shows one that was removed
     * for good.
     */
    private @Nullable Lack wrongItem(int read, int[] due) {
        int object = deps.object(read);
        Set<Value> shown = new LinkedHashSet<>(valuesFound(read));
        for (int last : due) {
            for (int change : includesEarlier ? upTo(last).toArray() : new int[] {last}) {
                work++;
                Command command = deps.operation(change).command();
                Value item = Operations.addedItem(command);
                if (item != null
                        && !shown.contains(item)
                        && !dequeued[object]
                        && !removed.contains(List.of(object, item))) {
                    return new Lack(new int[] {last}, new int[] {change});
                }
                if (command instanceof Command.Remove remove && shown.contains(remove.item())) {
                    List<Integer> inserted = producersOf(object, remove.item());
                    if (inserted.stream()
                            .allMatch(insertion -> deps.madeBefore(insertion, change))) {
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
