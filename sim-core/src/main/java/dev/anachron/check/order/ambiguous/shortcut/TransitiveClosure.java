package dev.anachron.check.order.ambiguous.shortcut;

import dev.anachron.check.IntList;
import dev.anachron.check.order.ambiguous.search.WorkBudget;

import java.util.Arrays;

/**
 * The transitive closure of a graph without cycles, to which edges are added (Italiano, "Amortized
 * efficiency of a path retrieval data structure", 1986). A new edge visits only the nodes that gain
 * a successor.
 */
final class TransitiveClosure {
    private static final int NONE = -1;
    private static final long[] NOTHING = {};

    private final int words;
    private final WorkBudget work;

    /** By node, a bit for each node that comes after it. */
    private final long[][] successors;

    /** By node, the last edge that ends there; and by edge, the one before it with the same end. */
    private final int[] lastEdge;

    private final IntList previousEdge = new IntList();
    private final IntList start = new IntList();
    private final IntList waiting = new IntList();
    private final IntList gainedWords = new IntList();

    TransitiveClosure(int size, WorkBudget work) {
        this.words = (size + Long.SIZE - 1) / Long.SIZE;
        this.work = work;
        this.successors = new long[size][];
        this.lastEdge = new int[size];
        Arrays.fill(successors, NOTHING);
        Arrays.fill(lastEdge, NONE);
        work.spend(size);
    }

    boolean before(int from, int to) {
        return successors[from].length > 0 && (successors[from][to / Long.SIZE] & 1L << to) != 0;
    }

    /** Adds an edge that closes no cycle. This is quickest if no edge ends at {@code from} yet. */
    void add(int from, int to) {
        if (before(from, to)) {
            return;
        }
        findGains(from, to);
        extend(from, to);
        while (waiting.size() > 0) {
            int node = waiting.removeLast();
            for (int edge = lastEdge[node]; edge != NONE; edge = previousEdge.get(edge)) {
                work.spend(1);
                if (!before(start.get(edge), to)) {
                    extend(start.get(edge), to);
                }
            }
        }
        previousEdge.add(lastEdge[to]);
        lastEdge[to] = start.size();
        start.add(from);
    }

    /**
     * Finds the 64-bit words of its row in which {@code from} gains successors. Its predecessors
     * can gain no others.
     */
    private void findGains(int from, int to) {
        gainedWords.cut(0);
        long[] known = row(from);
        long[] more = successors[to];
        for (int word = 0; word < more.length; word++) {
            if ((more[word] & ~known[word]) != 0) {
                gainedWords.add(word);
            }
        }
        work.spend(more.length);
    }

    private void extend(int node, int other) {
        long[] row = row(node);
        for (int at = 0; at < gainedWords.size(); at++) {
            row[gainedWords.get(at)] |= successors[other][gainedWords.get(at)];
        }
        row[other / Long.SIZE] |= 1L << other;
        work.spend(1 + gainedWords.size());
        waiting.add(node);
    }

    private long[] row(int node) {
        if (successors[node].length == 0) {
            successors[node] = new long[words];
        }
        return successors[node];
    }
}
