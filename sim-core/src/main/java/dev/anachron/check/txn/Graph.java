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
    /** By transaction, where its stored edges begin in {@link #to} and {@link #label}. */
    private final int[] firstEdge;

    private final int[] to;
    private final int[] label;
    /** By transaction, the range of the transactions that directly follow it in real time. */
    private final int[] timeBegin;

    private final int[] timeEnd;

    Graph(Transactions txns, boolean[] committed, Edges edges) {
        this.size = txns.size();
        int[] place = new int[size + 1];
        edges.into((from, target, edgeLabel) -> place[from + 1]++);
        for (int i = 0; i < size; i++) {
            place[i + 1] += place[i];
        }
        this.firstEdge = Arrays.copyOf(place, size + 1);
        this.to = new int[place[size]];
        this.label = new int[place[size]];
        edges.into((from, target, edgeLabel) -> {
            to[place[from]] = target;
            label[place[from]++] = edgeLabel;
        });
        this.timeBegin = new int[size];
        this.timeEnd = new int[size];
        findTimeEdges(txns, committed);
    }

    private void findTimeEdges(Transactions txns, boolean[] committed) {
        int[] firstReturn = new int[size + 1];
        firstReturn[size] = Transactions.NEVER;
        for (int i = size - 1; i >= 0; i--) {
            firstReturn[i] = committed[i]
                    ? Math.min(firstReturn[i + 1], txns.returned(i))
                    : firstReturn[i + 1];
        }
        for (int i = 0; i < size; i++) {
            if (committed[i] && txns.returned(i) != Transactions.NEVER) {
                timeBegin[i] = calledAfter(txns, txns.returned(i));
                timeEnd[i] = calledAfter(txns, firstReturn[timeBegin[i]]);
            }
        }
    }

    private int calledAfter(Transactions txns, int moment) {
        return BinarySearch.first(0, size, i -> txns.call(i) > moment);
    }

    int size() {
        return size;
    }

    /** The number of edges that begin at a transaction. */
    int edges(int from) {
        return firstEdge[from + 1] - firstEdge[from] + timeEnd[from] - timeBegin[from];
    }

    /** The number of edges from a transaction that come from data or a session. */
    int dataEdges(int from) {
        return firstEdge[from + 1] - firstEdge[from];
    }

    /** The number of all edges that come from data or a session. */
    int dataEdges() {
        return to.length;
    }

    /** Whether one transaction returned before another was called. */
    boolean returnedBefore(int transaction, int other) {
        return timeEnd[transaction] > 0 && other >= timeBegin[transaction];
    }

    int to(int from, int edge) {
        int at = firstEdge[from] + edge;
        return at < firstEdge[from + 1] ? to[at] : timeBegin[from] + at - firstEdge[from + 1];
    }

    int label(int from, int edge) {
        int at = firstEdge[from] + edge;
        return at < firstEdge[from + 1] ? label[at] : Edge.TIME.label();
    }

    DependencyCycle.Step step(int from, int edge) {
        return new DependencyCycle.Step(from, to(from, edge), label(from, edge));
    }
}
