package dev.anachron.check.order.ambiguous.search;

import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.IntList;
import dev.anachron.check.NumberedSets;
import dev.anachron.check.SearchResult;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.OpenEdges;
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
 * <p>A step is a look at one operation that might come next. A {@link WorkBudget} limits the
 * further cost of large values, dead ends and backtracking.
 */
public final class SerializationSearch {

    private static final long MAX_REMEMBERED = 4_000_000;
    private static final int NEVER = Integer.MAX_VALUE;

    /** Plain numbers are copied and compared much faster than items. */
    private static final int NUMBERS_PER_UNIT = 8;

    private final Dependencies deps;
    private final Serialization goal;
    private final WorkBudget work;
    private final OpenEdges openEdges;
    private final AwaitedSums sums;
    /** By change, its place in the order of trying; valid for the changes of the latest choice. */
    private final int[] urgency;

    private final BitSet placed = new BitSet();
    private final BitSet free = new BitSet();
    private final ValueContents values;
    private final ObjectContents[] contents;
    private final int[] held;

    /** By object and value, how many changes that leave the value are not placed yet. */
    private final List<Map<Value, Integer>> unplaced = new ArrayList<>();

    private final boolean[] isRegister;
    private final IntList path = new IntList();
    private final IntList overwritten = new IntList();
    private final Set<State> deadEnds = new LinkedHashSet<>();
    private int lastChangedObject = Dependencies.NONE;
    private int requiredLeft;
    private long steps;
    private long hash;

    /** A value of a register. */
    private record Wanted(int object, Value value) {}

    /**
     * The operations that were placed, and what they left in the objects. A hash of both tells most
     * states apart at once.
     */
    private static final class State {
        private final long hash;
        private final BitSet placed;
        private final int[] held;

        State(long hash, BitSet placed, int[] held) {
            this.hash = hash;
            this.placed = placed;
            this.held = held;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(hash);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof State state
                    && hash == state.hash
                    && placed.equals(state.placed)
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
    public SerializationSearch(Serialization goal, boolean unknownSwaps, WorkBudget work) {
        this.goal = goal;
        this.deps = goal.order().dependencies();
        this.work = work;
        this.openEdges = new OpenEdges(goal.order(), goal::has);
        this.sums = new AwaitedSums(goal);
        this.urgency = new int[deps.size()];
        this.values = new ValueContents(goal, unknownSwaps, work);
        this.contents = new ObjectContents[deps.objects()];
        this.held = new int[deps.objects()];
        this.isRegister = new boolean[deps.objects()];
        Arrays.fill(held, ObjectContents.INITIAL);
        Arrays.fill(isRegister, true);
        for (int object = 0; object < held.length; object++) {
            unplaced.add(new LinkedHashMap<>());
        }
        countOperations();
        chooseContents();
    }

    private void chooseContents() {
        BitSet others = new BitSet();
        for (int i = 0; i < deps.size(); i++) {
            if (goal.has(i) && !NumberedSets.takes(deps.operation(i).command())) {
                others.set(deps.object(i));
            }
        }
        for (int object = 0; object < contents.length; object++) {
            boolean set =
                    !isRegister[object] && !others.get(object) && goal.growth() == Growth.NONE;
            contents[object] = set ? new SetContents(goal, work) : values;
        }
    }

    private void countOperations() {
        for (int i = 0; i < deps.size(); i++) {
            if (!goal.has(i)) {
                continue;
            }
            updateFree(i);
            requiredLeft += deps.operation(i).ok() ? 1 : 0;
            if (deps.isChange(i)) {
                Value effect = Effect.of(deps.operation(i));
                isRegister[deps.object(i)] &= effect != null;
                countUnplaced(i, 1);
            }
        }
    }

    private void countUnplaced(int change, int by) {
        Value effect = Effect.of(deps.operation(change));
        if (effect != null) {
            unplaced.get(deps.object(change)).merge(effect, by, Integer::sum);
        }
    }

    /** The operations placed so far, in order. */
    public IntList path() {
        return path;
    }

    public long steps() {
        return steps;
    }

    /** Searches with at most {@code budget} steps, and until its work is exhausted. */
    public SearchResult run(long budget) {
        List<Choice> choices = new ArrayList<>();
        while (true) {
            placeWhatChangesNothing();
            if (requiredLeft == 0) {
                return SearchResult.FITS;
            }
            boolean known = deadEnds.contains(new State(hash, placed, held));
            work.spend(known ? stateSize() : 0);
            Choice next = new Choice(
                    path.size(), known || hopeless() ? new int[0] : nextChanges(), known);
            choices.add(next);
            while (next.tried == next.changes.length) {
                backtrack(next);
                choices.removeLast();
                if (choices.isEmpty()) {
                    return SearchResult.NONE;
                }
                next = choices.getLast();
            }
            if (steps > budget || work.exhausted()) {
                return SearchResult.OPEN;
            }
            backtrack(next);
            place(next.changes[next.tried++]);
        }
    }

    /**
     * Takes back what was placed since a choice. If all its changes were tried, remembers its state
     * as a dead end.
     */
    private void backtrack(Choice to) {
        while (path.size() > to.length) {
            takeBack();
        }
        if (to.tried == to.changes.length
                && !to.known
                && (long) deadEnds.size() * (2 + held.length) < MAX_REMEMBERED) {
            deadEnds.add(new State(hash, (BitSet) placed.clone(), held.clone()));
            work.spend(stateSize());
        }
    }

    private int stateSize() {
        return (held.length + placed.length() / Long.SIZE) / NUMBERS_PER_UNIT;
    }

    private void placeWhatChangesNothing() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int i = free.nextSetBit(0); i >= 0; i = free.nextSetBit(i + 1)) {
                work.spend(1);
                if (!deps.isChange(i) && allowed(i)) {
                    place(i);
                    moved = true;
                }
            }
        }
    }

    /** Whether an operation waits for a value that no remaining change produces. */
    private boolean hopeless() {
        // Reads that fit are placed at once, so the last change is what may have passed a sum.
        if (lastChangedObject >= 0
                && sums.existFor(lastChangedObject)
                && sums.arePassed(lastChangedObject, values.value(held[lastChangedObject]))) {
            return true;
        }
        for (int i = free.nextSetBit(0); i >= 0; i = free.nextSetBit(i + 1)) {
            Value wanted = awaitedValue(i);
            if (wanted != null && unplaced.get(deps.object(i)).getOrDefault(wanted, 0) == 0) {
                return true;
            }
            if (goal.growth() != Growth.NONE
                    && goal.judges(i)
                    && !values.reaches(held[deps.object(i)], i)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The value that a register must hold before this operation can come next. Null if the register
     * holds it already, or if the operation waits for no certain value.
     */
    private @Nullable Value awaitedValue(int i) {
        Operation operation = deps.operation(i);
        if (!goal.judges(i) || !operation.ok() || !isRegister[deps.object(i)]) {
            return null;
        }
        Value wanted =
                operation.isRead() ? Effect.found(operation.value()) : Effect.expected(operation);
        return wanted == null || wanted.equals(values.value(held[deps.object(i)])) ? null : wanted;
    }

    /**
     * The changes that can come next. Those that produce a value for which an operation waits come
     * first.
     */
    private int[] nextChanges() {
        List<Integer> found = new ArrayList<>();
        Map<Wanted, Integer> firstWaiting = new LinkedHashMap<>();
        for (int i = free.nextSetBit(0); i >= 0; i = free.nextSetBit(i + 1)) {
            steps++;
            if (deps.isChange(i) && allowed(i)) {
                found.add(i);
            }
            Value wanted = awaitedValue(i);
            if (wanted != null) {
                firstWaiting.putIfAbsent(new Wanted(deps.object(i), wanted), i);
            }
        }
        for (int change : found) {
            Value gives = firstWaiting.isEmpty() ? null : Effect.of(deps.operation(change));
            int waiting = gives == null
                    ? NEVER
                    : firstWaiting.getOrDefault(new Wanted(deps.object(change), gives), NEVER);
            urgency[change] = Math.min(deps.operation(change).ok() ? change : NEVER, waiting);
        }
        found.sort((left, right) -> Integer.compare(urgency[left], urgency[right]));
        int[] sorted = new int[found.size()];
        Arrays.setAll(sorted, found::get);
        return sorted;
    }

    private boolean allowed(int i) {
        return contents[deps.object(i)].allows(held[deps.object(i)], i);
    }

    private void hold(int object, int content) {
        hash ^= hashOf(object, held[object]) ^ hashOf(object, content);
        held[object] = content;
    }

    private void place(int i) {
        int object = deps.object(i);
        overwritten.add(held[object]);
        hold(object, contents[object].after(held[object], i));
        path.add(i);
        placed.set(i);
        sums.setPlaced(i, true);
        hash ^= NumberedSets.mark(i);
        free.clear(i);
        requiredLeft -= deps.operation(i).ok() ? 1 : 0;
        if (deps.isChange(i)) {
            countUnplaced(i, -1);
            lastChangedObject = object;
        }
        openEdges.place(i, this::updateFree);
    }

    private void takeBack() {
        int i = path.removeLast();
        hold(deps.object(i), overwritten.removeLast());
        work.spend(1 + openEdges.from(i));
        placed.clear(i);
        sums.setPlaced(i, false);
        hash ^= NumberedSets.mark(i);
        free.set(i);
        requiredLeft += deps.operation(i).ok() ? 1 : 0;
        if (deps.isChange(i)) {
            countUnplaced(i, 1);
        }
        openEdges.takeBack(i, this::updateFree);
    }

    private static long hashOf(int object, int content) {
        return NumberedSets.mark((object + 1L) << Integer.SIZE | content);
    }

    private void updateFree(int i) {
        free.set(i, goal.has(i) && openEdges.isFree(i) && !placed.get(i));
    }
}
