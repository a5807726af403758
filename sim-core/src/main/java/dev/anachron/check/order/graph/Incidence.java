package dev.anachron.check.order.graph;

import dev.anachron.check.IntList;

/**
 * The adjacency lists of a graph, packed into one array: for each operation, either its outgoing or
 * its incoming edges. They are {@code edge(at)} for each {@code at} from {@code begin(operation)}
 * up to {@code end(operation)}, exclusive.
 */
public final class Incidence {
    private final int[] begin;
    private final int[] edges;

    Incidence(int size, IntList ends) {
        begin = new int[size + 1];
        for (int edge = 0; edge < ends.size(); edge++) {
            begin[ends.get(edge) + 1]++;
        }
        for (int i = 0; i < size; i++) {
            begin[i + 1] += begin[i];
        }
        int[] free = begin.clone();
        edges = new int[ends.size()];
        for (int edge = 0; edge < edges.length; edge++) {
            edges[free[ends.get(edge)]++] = edge;
        }
    }

    public int begin(int operation) {
        return begin[operation];
    }

    public int end(int operation) {
        return begin[operation + 1];
    }

    public int edge(int at) {
        return edges[at];
    }
}
