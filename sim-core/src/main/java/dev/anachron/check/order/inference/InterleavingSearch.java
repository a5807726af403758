package dev.anachron.check.order.inference;

import dev.anachron.check.IntList;
import dev.anachron.check.SearchResult;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.check.order.graph.OpenEdges;
import dev.anachron.check.order.graph.Order;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Searches for one order of all operations that respects a partial order and gives each read its
 * value. A read that fits now is placed at once, and so is a change that no read saw.
 * A change waits until no read needs the value that
 * it overwrites. If several changes are possible, the earliest is tried first, and a state that led
 * nowhere is not tried again.
 */
public final class InterleavingSearch {

    /** The steps that a search may take at least, unless its checker has another budget. */
    public static final long STEPS = 1_000_000;

    private static final long STEPS_PER_OPERATION = 20;
    private static final int MAX_REMEMBERED = 20_000_000;

    private final Dependencies deps;
    private final IntPredicate judged;
    private final OpenEdges openEdges;
    /** By change, how many reads that returned its value are not placed yet. */
    private final int[] waitingReaders;

    private final int[] initialReaders;
    private final int[] lastChange;

    /** By object, whether any read restricts its value. */
    private final boolean[] isRead;

    /** By chain (the operations of one connection), how many are placed. */
    private final int[] placedCount;

    private final IntList path = new IntList();
    private final IntList overwritten = new IntList();
    private final Set<State> deadEnds = new LinkedHashSet<>();
    private long steps;

    /** The position in every chain, and the value of each object. */
    private static final class State {
        private final int[] content;

        State(int[] content) {
            this.content = content;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State state && Arrays.equals(content, state.content);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(content);
        }
    }

    /**
     * Prepares a search, which can run once.
     *
     * @param judged the operations whose answers must be right
     */
    public InterleavingSearch(Order order, IntPredicate judged) {
        this.judged = judged;
        this.deps = order.dependencies();
        int size = deps.size();
        this.openEdges = new OpenEdges(order, _ -> true);
        this.waitingReaders = new int[size];
        this.initialReaders = new int[deps.objects()];
        this.lastChange = new int[deps.objects()];
        this.isRead = new boolean[deps.objects()];
        this.placedCount = new int[deps.chains().length];
        Arrays.fill(lastChange, Source.INITIAL);
        for (int i = 0; i < size; i++) {
            isRead[deps.object(i)] |= hasKnownSource(i);
            countReader(i, 1);
        }
    }

    /**
     * The budget for a history. Each step forward looks at all connections, of which open clients
     * have many.
     */
    public static long budget(Dependencies deps, long least) {
        int connections = deps.clientOrder().anyOpen() ? deps.chains().length : 0;
        return least + (STEPS_PER_OPERATION + connections) * deps.size();
    }

    private boolean hasKnownSource(int operation) {
        return deps.binds(operation) && judged.test(operation);
    }

    public long steps() {
        return steps;
    }

    /** Searches with at most {@code budget} steps. */
    public SearchResult run(long budget) {
        // For each open choice, the length of the path and the chain that was tried last.
        IntList lengths = new IntList();
        IntList tried = new IntList();
        int next = Dependencies.NONE;
        while (true) {
            placeAllThatFit();
            if (path.size() == deps.size()) {
                return SearchResult.FITS;
            }
            boolean known = next < 0 && !deadEnds.isEmpty() && deadEnds.contains(state());
            int chain = known ? Dependencies.NONE : nextChain(next);
            if (chain >= 0) {
                lengths.add(path.size());
                tried.add(chain);
                place(head(chain));
                next = Dependencies.NONE;
            } else {
                if (!known
                        && (long) deadEnds.size() * (placedCount.length + lastChange.length)
                                < MAX_REMEMBERED) {
                    deadEnds.add(state());
                }
                if (lengths.size() == 0) {
                    return SearchResult.NONE;
                }
                int length = lengths.removeLast();
                next = tried.removeLast();
                while (path.size() > length) {
                    undo();
                }
            }
            if (steps > budget) {
                return SearchResult.OPEN;
            }
        }
    }

    private State state() {
        int[] content = Arrays.copyOf(placedCount, placedCount.length + lastChange.length);
        System.arraycopy(lastChange, 0, content, placedCount.length, lastChange.length);
        return new State(content);
    }

    private int head(int chain) {
        int[] members = deps.chains()[chain];
        return placedCount[chain] < members.length
                ? members[placedCount[chain]]
                : Dependencies.NONE;
    }

    private void placeAllThatFit() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int chain = 0; chain < placedCount.length; chain++) {
                int operation = head(chain);
                while (operation >= 0 && openEdges.isFree(operation) && needNotWait(operation)) {
                    place(operation);
                    moved = true;
                    operation = head(chain);
                }
            }
        }
    }

    private boolean needNotWait(int operation) {
        return deps.isChange(operation)
                ? waitingReaders[operation] == 0 && mayOverwrite(operation)
                : fits(operation);
    }

    private boolean fits(int operation) {
        return !hasKnownSource(operation)
                || lastChange[deps.object(operation)] == deps.source(operation);
    }

    /** The next chain to try, by the time at which its next change was invoked. */
    private int nextChain(int after) {
        int best = Dependencies.NONE;
        for (int chain = 0; chain < placedCount.length; chain++) {
            steps++;
            int operation = head(chain);
            if (operation >= 0
                    && (after < 0 || operation > head(after))
                    && deps.isChange(operation)
                    && openEdges.isFree(operation)
                    && mayOverwrite(operation)
                    && (best < 0 || operation < head(best))) {
                best = chain;
            }
        }
        return best;
    }

    private boolean mayOverwrite(int change) {
        int object = deps.object(change);
        int held = lastChange[object];
        int waiting = held >= 0 ? waitingReaders[held] : initialReaders[object];
        boolean reads = hasKnownSource(change);
        return fits(change) && waiting == (reads ? 1 : 0);
    }

    private void place(int operation) {
        steps++;
        placedCount[deps.chain(operation)]++;
        path.add(operation);
        countReader(operation, -1);
        overwritten.add(lastChange[deps.object(operation)]);
        if (deps.isChange(operation) && isRead[deps.object(operation)]) {
            lastChange[deps.object(operation)] = operation;
        }
        openEdges.place(operation, _ -> {});
    }

    private void undo() {
        int operation = path.removeLast();
        placedCount[deps.chain(operation)]--;
        countReader(operation, 1);
        lastChange[deps.object(operation)] = overwritten.removeLast();
        openEdges.takeBack(operation, _ -> {});
    }

    private void countReader(int operation, int by) {
        if (!hasKnownSource(operation)) {
            return;
        }
        if (deps.source(operation) >= 0) {
            waitingReaders[deps.source(operation)] += by;
        } else {
            initialReaders[deps.object(operation)] += by;
        }
    }
}
