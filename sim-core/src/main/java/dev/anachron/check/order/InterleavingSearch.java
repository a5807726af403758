package dev.anachron.check.order;

import dev.anachron.check.SearchResult;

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
    private static final int REMEMBERED = 20_000_000;

    private final Dependencies on;
    private final IntPredicate judged;
    private final OpenEdges open;
    private final int[] readers;
    private final int[] initialReaders;
    private final int[] current;

    /** By object, whether any read restricts its value. */
    private final boolean[] read;

    private final int[] done;
    private final IntList path = new IntList();
    private final IntList overwritten = new IntList();
    private final Set<State> dead = new LinkedHashSet<>();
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
        this.on = order.dependencies();
        int size = on.size();
        this.open = new OpenEdges(order, _ -> true);
        this.readers = new int[size];
        this.initialReaders = new int[on.objects()];
        this.current = new int[on.objects()];
        this.read = new boolean[on.objects()];
        this.done = new int[on.chains().length];
        Arrays.fill(current, Source.INITIAL);
        for (int i = 0; i < size; i++) {
            read[on.object(i)] |= binds(i);
            count(i, 1);
        }
    }

    /** The budget for a history. Each step forward looks at all connections, of which open clients have many. */
    public static long budget(Dependencies on, long least) {
        int connections = on.clientOrder().anyOpen() ? on.chains().length : 0;
        return least + (STEPS_PER_OPERATION + connections) * on.size();
    }

    private boolean binds(int operation) {
        return on.binds(operation) && judged.test(operation);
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
            readAll();
            if (path.size() == on.size()) {
                return SearchResult.FITS;
            }
            boolean known = next < 0 && !dead.isEmpty() && dead.contains(state());
            int chain = known ? Dependencies.NONE : choice(next);
            if (chain >= 0) {
                lengths.add(path.size());
                tried.add(chain);
                take(head(chain));
                next = Dependencies.NONE;
            } else {
                if (!known && (long) dead.size() * (done.length + current.length) < REMEMBERED) {
                    dead.add(state());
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
        int[] content = Arrays.copyOf(done, done.length + current.length);
        System.arraycopy(current, 0, content, done.length, current.length);
        return new State(content);
    }

    private int head(int chain) {
        int[] members = on.chains()[chain];
        return done[chain] < members.length ? members[done[chain]] : Dependencies.NONE;
    }

    private void readAll() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int chain = 0; chain < done.length; chain++) {
                int operation = head(chain);
                while (operation >= 0 && open.isFree(operation) && needNotWait(operation)) {
                    take(operation);
                    moved = true;
                    operation = head(chain);
                }
            }
        }
    }

    private boolean needNotWait(int operation) {
        return on.isChange(operation)
                ? readers[operation] == 0 && mayOverwrite(operation)
                : fits(operation);
    }

    private boolean fits(int operation) {
        return !binds(operation) || current[on.object(operation)] == on.source(operation);
    }

    /** The next chain to try, by the time at which its next change was invoked. */
    private int choice(int after) {
        int best = Dependencies.NONE;
        for (int chain = 0; chain < done.length; chain++) {
            steps++;
            int operation = head(chain);
            if (operation >= 0
                    && (after < 0 || operation > head(after))
                    && on.isChange(operation)
                    && open.isFree(operation)
                    && mayOverwrite(operation)
                    && (best < 0 || operation < head(best))) {
                best = chain;
            }
        }
        return best;
    }

    private boolean mayOverwrite(int change) {
        int object = on.object(change);
        int held = current[object];
        int waiting = held >= 0 ? readers[held] : initialReaders[object];
        boolean reads = binds(change);
        return fits(change) && waiting == (reads ? 1 : 0);
    }

    private void take(int operation) {
        steps++;
        done[on.chain(operation)]++;
        path.add(operation);
        count(operation, -1);
        overwritten.add(current[on.object(operation)]);
        if (on.isChange(operation) && read[on.object(operation)]) {
            current[on.object(operation)] = operation;
        }
        open.place(operation, _ -> {});
    }

    private void undo() {
        int operation = path.removeLast();
        done[on.chain(operation)]--;
        count(operation, 1);
        current[on.object(operation)] = overwritten.removeLast();
        open.takeBack(operation, _ -> {});
    }

    private void count(int operation, int by) {
        if (!binds(operation)) {
            return;
        }
        if (on.source(operation) >= 0) {
            readers[on.source(operation)] += by;
        } else {
            initialReaders[on.object(operation)] += by;
        }
    }
}
