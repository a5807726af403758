package dev.anachron.check.txn;

import dev.anachron.base.BinarySearch;

import java.util.Arrays;

/**
 * The order of committed transactions, as a graph. Edges of real time are not stored. The
 * transactions that come directly after one that returned are neighbours in the order of calls, and
 * all later edges follow from these. So two numbers per transaction are enough, however many run at
 * the same time.
 */
final class Graph {
    /** A receiver of edges. */
    interface Sink {
        void edge(int from, int to, int label);
    }

    /** A source of edges, which returns the same ones each time. */
    interface Edges {
        void into(Sink sink);
    }

    private final int size;
    private final int[] first;
    private final int[] to;
    private final int[] label;
    private final int[] later;
    private final int[] laterEnd;

    Graph(Transactions on, boolean[] committed, Edges edges) {
        this.size = on.size();
        int[] place = new int[size + 1];
        edges.into((from, target, what) -> place[from + 1]++);
        for (int i = 0; i < size; i++) {
            place[i + 1] += place[i];
        }
        this.first = Arrays.copyOf(place, size + 1);
        this.to = new int[place[size]];
        this.label = new int[place[size]];
        edges.into((from, target, what) -> {
            to[place[from]] = target;
            label[place[from]++] = what;
        });
        this.later = new int[size];
        this.laterEnd = new int[size];
        time(on, committed);
    }

    private void time(Transactions on, boolean[] committed) {
        int[] firstReturn = new int[size + 1];
        firstReturn[size] = Transactions.NEVER;
        for (int i = size - 1; i >= 0; i--) {
            firstReturn[i] = committed[i]
                    ? Math.min(firstReturn[i + 1], on.returned(i))
                    : firstReturn[i + 1];
        }
        for (int i = 0; i < size; i++) {
            if (committed[i] && on.returned(i) != Transactions.NEVER) {
                later[i] = calledAfter(on, on.returned(i));
                laterEnd[i] = calledAfter(on, firstReturn[later[i]]);
            }
        }
    }

    private int calledAfter(Transactions on, int moment) {
        return BinarySearch.first(0, size, i -> on.call(i) > moment);
    }

    int size() {
        return size;
    }

    /** The number of edges that begin at a transaction. */
    int edges(int from) {
        return first[from + 1] - first[from] + laterEnd[from] - later[from];
    }

    /** The number of edges from a transaction that come from data or a session. */
    int dataEdges(int from) {
        return first[from + 1] - first[from];
    }

    /** The number of all edges that come from data or a session. */
    int dataEdges() {
        return to.length;
    }

    /** Whether one transaction returned before another was called. */
    boolean returnedBefore(int transaction, int other) {
        return laterEnd[transaction] > 0 && other >= later[transaction];
    }

    int to(int from, int edge) {
        int at = first[from] + edge;
        return at < first[from + 1] ? to[at] : later[from] + at - first[from + 1];
    }

    int label(int from, int edge) {
        int at = first[from] + edge;
        return at < first[from + 1] ? label[at] : Edge.TIME.label();
    }

    Cycle.Step step(int from, int edge) {
        return new Cycle.Step(from, to(from, edge), label(from, edge));
    }
}
