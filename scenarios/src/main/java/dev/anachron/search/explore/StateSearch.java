package dev.anachron.search.explore;

import dev.anachron.check.invariant.Guard.Breach;
import dev.anachron.search.explore.Bounds.Order;
import dev.anachron.search.explore.Explored.End;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Examines state after state until all are known, a promise is broken, or a limit is reached. */
final class StateSearch implements Space.Visitor {
    private static final int NOW_AND_THEN = 1 << 14;

    private final Space space;
    private final Bounds bounds;
    private final Explorer.Watcher watcher;
    private final State start;
    private final Seen seen = new Seen();
    private final Deque<State> open = new ArrayDeque<>();
    /** Whether a known state is examined again if fewer steps lead to it, which matters only if steps are limited. */
    private final boolean revisits;

    private long steps;
    private int deepest;
    private boolean cut;

    private @Nullable Breach breach;
    private int breachParent;
    private int breachChoice;

    StateSearch(Space space, State start, Bounds bounds, Explorer.Watcher watcher) {
        this.space = space;
        this.start = start;
        this.bounds = bounds;
        this.watcher = watcher;
        this.revisits = bounds.order() == Order.DEPTH && bounds.depth() < Integer.MAX_VALUE;
    }

    void run() {
        seen.reach(start.code, -1, 0, false);
        open.add(start);
        for (long i = 0; !open.isEmpty() && !over(); i++) {
            State state = bounds.order() == Order.BREADTH ? open.removeFirst() : open.removeLast();
            int depth = seen.depth(state.number);
            deepest = Math.max(deepest, depth);
            if (depth < bounds.depth()) {
                space.visit(state, this);
            } else {
                cut = true;
            }
            if (i % NOW_AND_THEN == 0) {
                watcher.met(seen.size(), open.size(), depth);
            }
        }
    }

    private boolean over() {
        return breach != null || seen.size() >= bounds.states();
    }

    @Override
    public boolean visit(State from, int choice, Transition step, int taken) {
        steps++;
        Memory remembered = space.remembered(from, step);
        if (remembered.breach != null) {
            breach = remembered.breach;
            breachParent = from.number;
            breachChoice = choice;
            deepest = seen.depth(from.number) + 1;
            return false;
        }
        long code = from.codeAfter(taken, step, remembered);
        int number = seen.reach(code, from.number, choice, revisits);
        if (number >= 0) {
            open.add(from.after(taken, step, remembered, number));
        }
        return true;
    }

    // The result

    Explored explored(@Nullable Counterexample counterexample) {
        End end = breach != null
                ? End.BROKEN
                : !open.isEmpty() ? End.STATES : cut ? End.DEPTH : End.COMPLETE;
        return new Explored(
                seen.size(), steps, deepest, end, space.promises().tested(), counterexample);
    }

    /** The broken promise; null for none. */
    @Nullable
    Breach breach() {
        return breach;
    }

    /** The steps that lead to the violation, including the last one. */
    List<Transition> way() {
        List<Transition> way = new ArrayList<>();
        State[] at = {start};
        for (int choice : seen.wayTo(breachParent)) {
            go(at, choice, way);
        }
        go(at, breachChoice, way);
        return way;
    }

    private void go(State[] at, int wanted, List<Transition> way) {
        space.visit(at[0], (from, choice, step, taken) -> {
            if (choice < wanted) {
                return true;
            }
            way.add(step);
            at[0] = from.after(taken, step, space.remembered(from, step), 0);
            return false;
        });
    }
}
