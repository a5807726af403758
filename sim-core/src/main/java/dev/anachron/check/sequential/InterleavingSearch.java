package dev.anachron.check.sequential;

import dev.anachron.check.SearchResult;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Incidence;
import dev.anachron.check.order.IntList;
import dev.anachron.check.order.Order;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Searches for one order of all operations that respects a partial order and gives each read its
 * value. A read that fits now is placed at once. A change waits until no read needs the value that
 * it overwrites. If several changes are possible, the earliest is tried first, and a state that led
 * nowhere is not tried again.
 */
final class InterleavingSearch {

    private static final int REMEMBERED = 20_000_000;

    private final Dependencies on;
    private final Order order;
    private final Incidence out;
    private final int[] open;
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

    InterleavingSearch(Order order) {
        this.order = order;
        this.on = order.dependencies();
        int size = on.size();
        this.out = order.byStart();
        this.open = new int[size];
        this.readers = new int[size];
        this.initialReaders = new int[on.objects()];
        this.current = new int[on.objects()];
        this.read = new boolean[on.objects()];
        this.done = new int[on.chains().length];
        Arrays.fill(current, Dependencies.INITIAL);
        for (int i = 0; i < size; i++) {
            read[on.object(i)] |= on.binds(i);
            if (on.source(i) >= 0) {
                readers[on.source(i)]++;
            } else if (on.source(i) == Dependencies.INITIAL) {
                initialReaders[on.object(i)]++;
            }
        }
        for (int edge = 0; edge < order.edges(); edge++) {
            open[order.to(edge)]++;
        }
    }

    long steps() {
        return steps;
    }

    /** A choice: the length of the path, and the chain that was tried last. */
    SearchResult run(long budget) {
        IntList lengths = new IntList();
        IntList tried = new IntList();
        int next = Dependencies.NONE;
        while (true) {
            readAll();
            if (path.size() == on.size()) {
                return SearchResult.FITS;
            }
            boolean known = next < 0 && dead.contains(state());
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
        int[] own = on.chains()[chain];
        return done[chain] < own.length ? own[done[chain]] : Dependencies.NONE;
    }

    private void readAll() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int chain = 0; chain < done.length; chain++) {
                int operation = head(chain);
                while (operation >= 0
                        && !on.isChange(operation)
                        && open[operation] == 0
                        && fits(operation)) {
                    take(operation);
                    moved = true;
                    operation = head(chain);
                }
            }
        }
    }

    private boolean fits(int operation) {
        return !on.binds(operation) || current[on.object(operation)] == on.source(operation);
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
                    && open[operation] == 0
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
        boolean reads = on.binds(change);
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
        for (int at = out.begin(operation); at < out.end(operation); at++) {
            open[order.to(out.edge(at))]--;
        }
    }

    private void undo() {
        int operation = path.removeLast();
        done[on.chain(operation)]--;
        count(operation, 1);
        current[on.object(operation)] = overwritten.removeLast();
        for (int at = out.begin(operation); at < out.end(operation); at++) {
            open[order.to(out.edge(at))]++;
        }
    }

    private void count(int operation, int by) {
        if (on.source(operation) >= 0) {
            readers[on.source(operation)] += by;
        } else if (on.source(operation) == Dependencies.INITIAL) {
            initialReaders[on.object(operation)] += by;
        }
    }
}
