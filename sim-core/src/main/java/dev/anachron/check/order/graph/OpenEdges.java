package dev.anachron.check.order.graph;

import dev.anachron.check.IntList;

import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * For a search that places operations one by one: how many predecessors each is still waiting for.
 */
public final class OpenEdges {
    private final Order order;
    private final Incidence out;
    private final int[] waitingFor;
    private final IntList toVisit = new IntList();

    /** Counts the edges that start at the members of a search. */
    public OpenEdges(Order order, IntPredicate members) {
        this.order = order;
        this.out = order.byStart();
        this.waitingFor = new int[order.size()];
        for (int edge = 0; edge < order.edges(); edge++) {
            int from = order.from(edge);
            waitingFor[order.to(edge)] += order.isJunction(from) || members.test(from) ? 1 : 0;
        }
        for (int node = 0; node < waitingFor.length; node++) {
            waitingFor[node] += order.previous(node) >= 0 ? 1 : 0;
        }
    }

    public boolean isFree(int operation) {
        return waitingFor[operation] == 0;
    }

    /** The number of edges that start at an operation. */
    public int from(int operation) {
        return out.end(operation) - out.begin(operation);
    }

    public void place(int operation, IntConsumer changed) {
        count(operation, -1, changed);
    }

    public void takeBack(int operation, IntConsumer changed) {
        count(operation, 1, changed);
    }

    /**
     * Adds {@code delta} to the count of each successor. A junction, a node that is no operation,
     * is placed once it waits for nothing.
     */
    private void count(int operation, int delta, IntConsumer changed) {
        if (order.next(operation) >= 0) {
            waitingFor[order.next(operation)] += delta;
            changed.accept(order.next(operation));
        }
        toVisit.add(operation);
        while (toVisit.size() > 0) {
            int node = toVisit.removeLast();
            for (int at = out.begin(node); at < out.end(node); at++) {
                int later = order.to(out.edge(at));
                waitingFor[later] += delta;
                if (!order.isJunction(later)) {
                    changed.accept(later);
                } else if (waitingFor[later] == Math.max(delta, 0)) {
                    toVisit.add(later);
                }
            }
        }
    }
}
