package dev.anachron.search.explore;

import dev.anachron.check.invariant.Guard.Breach;
import dev.anachron.search.explore.Bounds.Order;
import dev.anachron.search.explore.Explored.End;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's main loop: examines states breadth or depth first, until all are known, a
 * promise is broken, or a limit is reached.
 */
final class StateSearch implements Space.Visitor {
    private static final int PROGRESS_EVERY = 1 << 14;

    private final Space space;
    private final Bounds bounds;
    private final Explorer.Watcher watcher;
    private final State start;
    private final Seen seen = new Seen();
    private final Deque<State> queue = new ArrayDeque<>();
    /**
     * Whether a known state is examined again if fewer steps lead to it, which matters only if
     * steps are limited.
     */
    private final boolean revisits;

    private long steps;
    private int deepest;
    private boolean hitDepthLimit;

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
        queue.add(start);
        for (long i = 0; !queue.isEmpty() && !isOver(); i++) {
            State state =
                    bounds.order() == Order.BREADTH ? queue.removeFirst() : queue.removeLast();
            int depth = seen.depth(state.number);
            deepest = Math.max(deepest, depth);
            if (depth < bounds.depth()) {
                space.visit(state, this);
            } else {
                hitDepthLimit = true;
            }
            if (i % PROGRESS_EVERY == 0) {
                watcher.met(seen.size(), queue.size(), depth);
            }
        }
    }

    private boolean isOver() {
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
            queue.add(from.after(taken, step, remembered, number));
        }
        return true;
    }

    // The result

    Explored explored(@Nullable Counterexample counterexample) {
        End end = breach != null
                ? End.BROKEN
                : !queue.isEmpty() ? End.STATES : hitDepthLimit ? End.DEPTH : End.COMPLETE;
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
        State[] current = {start};
        for (int choice : seen.wayTo(breachParent)) {
            replayStep(current, choice, way);
        }
        replayStep(current, breachChoice, way);
        return way;
    }

    private void replayStep(State[] current, int wanted, List<Transition> way) {
        space.visit(current[0], (from, choice, step, taken) -> {
            if (choice < wanted) {
                return true;
            }
            way.add(step);
            current[0] = from.after(taken, step, space.remembered(from, step), 0);
            return false;
        });
    }
}
