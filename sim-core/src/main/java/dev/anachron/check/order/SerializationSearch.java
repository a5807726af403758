package dev.anachron.check.order;

import dev.anachron.base.Value;
import dev.anachron.check.NumberedSets;
import dev.anachron.check.SearchResult;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a {@link Serialization} by backtracking, for objects of any type. It computes what
 * each object holds, so it need not know which change each read saw.
 *
 * <p>Operations that change nothing are placed as soon as their answer fits. Of the changes, the
 * search first tries those that produce a value for which an operation waits, then those that were
 * invoked first. It remembers states that led nowhere. Changes of unknown outcome need not be
 * placed: those that are left can follow at the end.
 *
 * <p>A step is a look at one operation that might come next. What large values, dead ends and long
 * retreats cost beyond that is {@link WorkBudget}.
 */
final class SerializationSearch {

    private static final long REMEMBERED = 4_000_000;
    private static final int NEVER = Integer.MAX_VALUE;

    /** Plain numbers are copied and compared much faster than items. */
    private static final int NUMBERS_PER_UNIT = 8;

    private final Dependencies on;
    private final Serialization goal;
    private final WorkBudget work;
    private final OpenEdges open;
    private final AwaitedSums sums;
    /** By change, its place in the order of trying; valid for the changes of the latest choice. */
    private final int[] urgency;

    private final BitSet done = new BitSet();
    private final BitSet free = new BitSet();
    private final ValueContents values;
    private final Contents[] contents;
    private final int[] held;

    /** By object and value, how many changes that leave the value are not placed yet. */
    private final List<Map<Value, Integer>> unplaced = new ArrayList<>();

    private final boolean[] register;
    private final IntList path = new IntList();
    private final IntList overwritten = new IntList();
    private final Set<State> dead = new LinkedHashSet<>();
    private int lastChanged = Dependencies.NONE;
    private int required;
    private long steps;
    private long marks;

    /** A value of a register. */
    private record Wanted(int object, Value value) {}

    /**
     * The operations that were placed, and what they left in the objects. A hash of both tells most
     * states apart at once.
     */
    private static final class State {
        private final long marks;
        private final BitSet done;
        private final int[] held;

        State(long marks, BitSet done, int[] held) {
            this.marks = marks;
            this.done = done;
            this.held = held;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(marks);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof State state
                    && marks == state.marks
                    && done.equals(state.done)
                    && Arrays.equals(held, state.held);
        }
    }

    /** The changes that can come next, and how many of them were tried. */
    private static final class Choice {
        private final int length;
        private final int[] changes;
        private int tried;

        /** Whether the state of the choice was already known to lead nowhere. */
        private final boolean known;

        Choice(int length, int[] changes, boolean known) {
            this.length = length;
            this.changes = changes;
            this.known = known;
        }
    }

    /**
     * Prepares a search, which can run once.
     *
     * @param unknownSwaps whether a conditional change of unknown outcome by another session may
     *     take effect whatever its object holds; otherwise it never takes effect
     */
    SerializationSearch(Serialization goal, boolean unknownSwaps, WorkBudget work) {
        this.goal = goal;
        this.on = goal.order().dependencies();
        this.work = work;
        this.open = new OpenEdges(goal.order(), goal::has);
        this.sums = new AwaitedSums(goal);
        this.urgency = new int[on.size()];
        this.values = new ValueContents(goal, unknownSwaps, work);
        this.contents = new Contents[on.objects()];
        this.held = new int[on.objects()];
        this.register = new boolean[on.objects()];
        Arrays.fill(held, Contents.INITIAL);
        Arrays.fill(register, true);
        for (int object = 0; object < held.length; object++) {
            unplaced.add(new LinkedHashMap<>());
        }
        count();
        chooseContents();
    }

    private void chooseContents() {
        BitSet others = new BitSet();
        for (int i = 0; i < on.size(); i++) {
            if (goal.has(i) && !NumberedSets.takes(on.operation(i).command())) {
                others.set(on.object(i));
            }
        }
        for (int object = 0; object < contents.length; object++) {
            boolean set = !register[object] && !others.get(object) && goal.growth() == Growth.NONE;
            contents[object] = set ? new SetContents(goal, work) : values;
        }
    }

    private void count() {
        for (int i = 0; i < on.size(); i++) {
            if (!goal.has(i)) {
                continue;
            }
            updateFree(i);
            required += on.operation(i).ok() ? 1 : 0;
            if (on.isChange(i)) {
                Value effect = Effect.of(on.operation(i));
                register[on.object(i)] &= effect != null;
                countUnplaced(i, 1);
            }
        }
    }

    private void countUnplaced(int change, int by) {
        Value effect = Effect.of(on.operation(change));
        if (effect != null) {
            unplaced.get(on.object(change)).merge(effect, by, Integer::sum);
        }
    }

    /** The operations placed so far, in order. */
    IntList path() {
        return path;
    }

    long steps() {
        return steps;
    }

    /** Searches with at most {@code budget} steps, and until its work is exhausted. */
    SearchResult run(long budget) {
        List<Choice> choices = new ArrayList<>();
        while (true) {
            placeWhatChangesNothing();
            if (required == 0) {
                return SearchResult.FITS;
            }
            boolean known = dead.contains(new State(marks, done, held));
            work.spend(known ? stateSize() : 0);
            Choice next =
                    new Choice(path.size(), known || hopeless() ? new int[0] : changes(), known);
            choices.add(next);
            while (next.tried == next.changes.length) {
                retreat(next);
                choices.removeLast();
                if (choices.isEmpty()) {
                    return SearchResult.NONE;
                }
                next = choices.getLast();
            }
            if (steps > budget || work.exhausted()) {
                return SearchResult.OPEN;
            }
            retreat(next);
            place(next.changes[next.tried++]);
        }
    }

    /**
     * Takes back what was placed since a choice. If all its changes were tried, its state led
     * nowhere.
     */
    private void retreat(Choice to) {
        while (path.size() > to.length) {
            takeBack();
        }
        if (to.tried == to.changes.length
                && !to.known
                && (long) dead.size() * (2 + held.length) < REMEMBERED) {
            dead.add(new State(marks, (BitSet) done.clone(), held.clone()));
            work.spend(stateSize());
        }
    }

    private int stateSize() {
        return (held.length + done.length() / Long.SIZE) / NUMBERS_PER_UNIT;
    }

    private void placeWhatChangesNothing() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int i = free.nextSetBit(0); i >= 0; i = free.nextSetBit(i + 1)) {
                work.spend(1);
                if (!on.isChange(i) && allowed(i)) {
                    place(i);
                    moved = true;
                }
            }
        }
    }

    /** Whether an operation waits for a value that no remaining change produces. */
    private boolean hopeless() {
        // Reads that fit are placed at once, so the last change is what may have passed a sum.
        if (lastChanged >= 0
                && sums.existFor(lastChanged)
                && sums.arePassed(lastChanged, values.value(held[lastChanged]))) {
            return true;
        }
        for (int i = free.nextSetBit(0); i >= 0; i = free.nextSetBit(i + 1)) {
            Value wanted = wanted(i);
            if (wanted != null && unplaced.get(on.object(i)).getOrDefault(wanted, 0) == 0) {
                return true;
            }
            if (goal.growth() != Growth.NONE
                    && goal.judges(i)
                    && !values.reaches(held[on.object(i)], i)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The value that a register must hold before this operation can come next. Null if the register
     * holds it already, or if the operation waits for no certain value.
     */
    private @Nullable Value wanted(int i) {
        Operation operation = on.operation(i);
        if (!goal.judges(i) || !operation.ok() || !register[on.object(i)]) {
            return null;
        }
        Value wanted =
                operation.isRead() ? Effect.found(operation.value()) : Effect.expected(operation);
        return wanted == null || wanted.equals(values.value(held[on.object(i)])) ? null : wanted;
    }

    /**
     * The changes that can come next. Those that produce a value for which an operation waits come
     * first.
     */
    private int[] changes() {
        List<Integer> found = new ArrayList<>();
        Map<Wanted, Integer> firstWaiting = new LinkedHashMap<>();
        for (int i = free.nextSetBit(0); i >= 0; i = free.nextSetBit(i + 1)) {
            steps++;
            if (on.isChange(i) && allowed(i)) {
                found.add(i);
            }
            Value wanted = wanted(i);
            if (wanted != null) {
                firstWaiting.putIfAbsent(new Wanted(on.object(i), wanted), i);
            }
        }
        for (int change : found) {
            Value gives = firstWaiting.isEmpty() ? null : Effect.of(on.operation(change));
            int waiting = gives == null
                    ? NEVER
                    : firstWaiting.getOrDefault(new Wanted(on.object(change), gives), NEVER);
            urgency[change] = Math.min(on.operation(change).ok() ? change : NEVER, waiting);
        }
        found.sort((left, right) -> Integer.compare(urgency[left], urgency[right]));
        int[] sorted = new int[found.size()];
        Arrays.setAll(sorted, found::get);
        return sorted;
    }

    private boolean allowed(int i) {
        return contents[on.object(i)].allows(held[on.object(i)], i);
    }

    private void hold(int object, int content) {
        marks ^= mark(object, held[object]) ^ mark(object, content);
        held[object] = content;
    }

    private void place(int i) {
        int object = on.object(i);
        overwritten.add(held[object]);
        hold(object, contents[object].after(held[object], i));
        path.add(i);
        done.set(i);
        sums.setPlaced(i, true);
        marks ^= NumberedSets.mark(i);
        free.clear(i);
        required -= on.operation(i).ok() ? 1 : 0;
        if (on.isChange(i)) {
            countUnplaced(i, -1);
            lastChanged = object;
        }
        open.place(i, this::updateFree);
    }

    private void takeBack() {
        int i = path.removeLast();
        hold(on.object(i), overwritten.removeLast());
        work.spend(1 + open.from(i));
        done.clear(i);
        sums.setPlaced(i, false);
        marks ^= NumberedSets.mark(i);
        free.set(i);
        required += on.operation(i).ok() ? 1 : 0;
        if (on.isChange(i)) {
            countUnplaced(i, 1);
        }
        open.takeBack(i, this::updateFree);
    }

    private static long mark(int object, int content) {
        return NumberedSets.mark((object + 1L) << Integer.SIZE | content);
    }

    private void updateFree(int i) {
        free.set(i, goal.has(i) && open.isFree(i) && !done.get(i));
    }
}
