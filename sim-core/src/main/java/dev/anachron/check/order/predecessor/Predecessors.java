package dev.anachron.check.order.predecessor;

import dev.anachron.check.IntList;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.ShortestCycle;
import dev.anachron.check.order.graph.ShortestCycle.PathStep;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Finds the changes that a replica must have if it has a given change. Between two calls of {@link
 * #forget}, each operation is visited at most twice, so all searches of a session together take
 * linear time.
 */
final class Predecessors {
    private final Dependencies deps;
    private final PredecessorRule rule;
    private final Answers answers;
    private final Marks changes;
    private final Marks operations;
    private final IntList queue = new IntList();

    /** By change, the later change from which the search reached it. */
    private final int[] reachedFrom;

    /** By change, the read through which the search reached it, if any. */
    private final int[] throughRead;

    private long work;

    /**
     * Marks the operations that were visited in this round, each with the object of that search, or
     * {@code SEVERAL}.
     */
    private static final class Marks {
        private static final int SEVERAL = -1;

        private final int[] markedIn;
        private final int[] objects;
        private int round = 1;

        Marks(int size) {
            markedIn = new int[size];
            objects = new int[size];
        }

        /**
         * Marks a visit, and returns whether it is new. Visits for two objects are enough, since a
         * search skips only its own object.
         */
        boolean visit(int operation, int object) {
            boolean first = markedIn[operation] != round;
            if (!first && (objects[operation] == object || objects[operation] == SEVERAL)) {
                return false;
            }
            markedIn[operation] = round;
            objects[operation] = first ? object : SEVERAL;
            return true;
        }
    }

    Predecessors(Dependencies deps, PredecessorRule rule, Answers answers) {
        this.deps = deps;
        this.rule = rule;
        this.answers = answers;
        this.changes = new Marks(deps.size());
        this.operations = new Marks(deps.size());
        this.reachedFrom = new int[deps.size()];
        this.throughRead = new int[deps.size()];
    }

    /** Starts again, for another session. */
    void forget() {
        changes.round++;
        operations.round++;
    }

    /**
     * The read through which a search last reached a change; {@link Dependencies#NONE} for none.
     */
    int through(int change) {
        return throughRead[change];
    }

    /** The number of visits so far. */
    long work() {
        return work;
    }

    /**
     * Reports the predecessors of a change on other objects, except some that were reported before.
     */
    void search(int seen, IntConsumer found) {
        int object = deps.object(seen);
        queue.cut(0);
        reach(seen, seen, Dependencies.NONE, object);
        for (int at = 0; at < queue.size(); at++) {
            int change = queue.get(at);
            if (deps.object(change) != object) {
                found.accept(change);
            }
            follow(change, change, object);
            for (int current = deps.clientOrder().lastBefore(change);
                    current >= 0 && operations.visit(current, object);
                    current = deps.clientOrder().previousAnswer(current)) {
                work++;
                follow(current, change, object);
            }
            for (int included : answers.includedIn(change)) {
                reach(included, change, Dependencies.NONE, object);
            }
        }
    }

    /**
     * Reaches the predecessors that a change has by itself, or by an earlier operation of its
     * client.
     */
    private void follow(int operation, int change, int object) {
        if (rule == PredecessorRule.READ_CHANGES) {
            for (int source : answers.saw(operation)) {
                reach(source, change, operation, object);
            }
        } else if (operation != change && deps.isChange(operation)) {
            reach(operation, change, Dependencies.NONE, object);
        }
    }

    private void reach(int reached, int from, int read, int object) {
        work++;
        if (changes.visit(reached, object)) {
            reachedFrom[reached] = from;
            throughRead[reached] = read;
            queue.add(reached);
        }
    }

    /**
     * The steps from a predecessor to the change that was seen. This ends the session's searches.
     */
    List<PathStep> path(int predecessor, int seen) {
        forget();
        search(seen, _ -> {});
        List<PathStep> steps = new ArrayList<>();
        int current = predecessor;
        while (current != seen) {
            int next = reachedFrom[current];
            if (throughRead[current] >= 0 && throughRead[current] != next) {
                steps.add(new PathStep(current, throughRead[current], ShortestCycle.SESSION));
                current = throughRead[current];
            } else {
                // many changes of one counter or set in the store's order are one step
                while (next != seen
                        && included(current, next)
                        && included(next, reachedFrom[next])) {
                    next = reachedFrom[next];
                }
            }
            steps.add(new PathStep(current, next, ShortestCycle.SESSION));
            current = next;
        }
        return steps;
    }

    private boolean included(int change, int in) {
        return deps.knowledge().byStore()
                && throughRead[change] < 0
                && deps.object(change) == deps.object(in)
                && !deps.isRegister(deps.object(in));
    }
}
