package dev.anachron.check.order;

import dev.anachron.check.order.Cycle.PathStep;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Finds the changes that a replica must have if it has a given change. Between two calls of {@link
 * #forget}, each operation is visited at most twice, so all searches of a session together take
 * linear time.
 */
final class Predecessors {
    private final Dependencies on;
    private final PredecessorRule rule;
    private final Answers answers;
    private final Marks changes;
    private final Marks operations;
    private final IntList queue = new IntList();

    /** By change, the later change from which the search reached it. */
    private final int[] later;

    /** By change, the read through which the search reached it, if any. */
    private final int[] through;

    private long work;

    /** Remembers for each operation the searches that visited it: for none, one or several objects. */
    private static final class Marks {
        private static final int SEVERAL = -1;

        private final int[] markedIn;
        private final int[] objects;
        private int round = 1;

        Marks(int size) {
            markedIn = new int[size];
            objects = new int[size];
        }

        /** Whether the visit is new. Two objects are enough: any third differs from one of them. */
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

    Predecessors(Dependencies on, PredecessorRule rule, Answers answers) {
        this.on = on;
        this.rule = rule;
        this.answers = answers;
        this.changes = new Marks(on.size());
        this.operations = new Marks(on.size());
        this.later = new int[on.size()];
        this.through = new int[on.size()];
    }

    /** Starts again, for another session. */
    void forget() {
        changes.round++;
        operations.round++;
    }

    /** The read through which a search last reached a change; {@link Dependencies#NONE} for none. */
    int through(int change) {
        return through[change];
    }

    /** The number of visits so far. */
    long work() {
        return work;
    }

    /** Reports the predecessors of a change on other objects, except some that were reported before. */
    void search(int seen, IntConsumer found) {
        int object = on.object(seen);
        queue.cut(0);
        reach(seen, seen, Dependencies.NONE, object);
        for (int at = 0; at < queue.size(); at++) {
            int change = queue.get(at);
            if (on.object(change) != object) {
                found.accept(change);
            }
            follow(change, change, object);
            for (int now = on.clientOrder().lastBefore(change);
                    now >= 0 && operations.visit(now, object);
                    now = on.clientOrder().previousAnswer(now)) {
                work++;
                follow(now, change, object);
            }
            for (int included : answers.includedIn(change)) {
                reach(included, change, Dependencies.NONE, object);
            }
        }
    }

    /** Reaches the predecessors that a change has by itself, or by an earlier operation of its client. */
    private void follow(int operation, int change, int object) {
        if (rule == PredecessorRule.READ_CHANGES) {
            for (int source : answers.saw(operation)) {
                reach(source, change, operation, object);
            }
        } else if (operation != change && on.isChange(operation)) {
            reach(operation, change, Dependencies.NONE, object);
        }
    }

    private void reach(int reached, int from, int read, int object) {
        work++;
        if (changes.visit(reached, object)) {
            later[reached] = from;
            through[reached] = read;
            queue.add(reached);
        }
    }

    /** The steps from a predecessor to the change that was seen. This ends the session's searches. */
    List<PathStep> path(int predecessor, int seen) {
        forget();
        search(seen, _ -> {});
        List<PathStep> steps = new ArrayList<>();
        int now = predecessor;
        while (now != seen) {
            int next = later[now];
            if (through[now] >= 0 && through[now] != next) {
                steps.add(new PathStep(now, through[now], Cycle.SESSION));
                now = through[now];
            } else {
                // many changes of one counter or set in the store's order are one step
                while (next != seen && included(now, next) && included(next, later[next])) {
                    next = later[next];
                }
            }
            steps.add(new PathStep(now, next, Cycle.SESSION));
            now = next;
        }
        return steps;
    }

    private boolean included(int change, int in) {
        return on.knowledge().byStore()
                && through[change] < 0
                && on.object(change) == on.object(in)
                && !on.isRegister(on.object(in));
    }
}
