package dev.anachron.check.txn;

import dev.anachron.check.IntList;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Computes which paths exist among the transactions of a {@link VersionOrderProblem}, using only
 * the sequences of edges that a {@link CycleAutomaton} accepts. A <i>place</i> is a transaction
 * with a state: {@code transaction * states + state}.
 */
final class Reach {
    private static final int NONE = -1;

    private final int states;
    private final BitSet[] reachable;
    /** By place, the number of places after it in a topological order. */
    private final int[] rank;

    private final boolean cyclic;
    private long steps;

    /**
     * Finds all paths.
     *
     * @param edges start, end and label of each edge
     */
    Reach(int transactions, CycleAutomaton automaton, List<int[]> edges) {
        this.states = automaton.states();
        int places = transactions * states;
        this.steps = 10L * edges.size();
        List<IntList> next = new ArrayList<>(places);
        for (int i = 0; i < places; i++) {
            next.add(new IntList());
        }
        for (int[] edge : edges) {
            for (int state = 0; state < states; state++) {
                int after = edge[0] == edge[1] ? CycleAutomaton.NO : automaton.next(state, edge[2]);
                if (after != CycleAutomaton.NO) {
                    next.get(edge[0] * states + state).add(edge[1] * states + after);
                }
            }
        }
        this.reachable = new BitSet[places];
        this.rank = new int[places];
        Arrays.fill(rank, NONE);
        this.cyclic = !visit(next);
    }

    /**
     * Fills {@link #reachable} and {@link #rank} by a depth-first search; false if there is a
     * cycle.
     */
    private boolean visit(List<IntList> next) {
        int[] edge = new int[reachable.length];
        int[] path = new int[reachable.length];
        int ended = 0;
        for (int root = 0; root < reachable.length; root++) {
            int depth = 0;
            if (reachable[root] == null) {
                reachable[root] = new BitSet();
                path[depth++] = root;
            }
            while (depth > 0) {
                int place = path[depth - 1];
                IntList targets = next.get(place);
                if (edge[place] == targets.size()) {
                    rank[place] = ended++;
                    depth--;
                    for (int i = 0; i < targets.size(); i++) {
                        steps += 1 + reachable.length / 64;
                        reachable[place].or(reachable[targets.get(i)]);
                        reachable[place].set(targets.get(i));
                    }
                    continue;
                }
                int target = targets.get(edge[place]++);
                if (reachable[target] == null) {
                    reachable[target] = new BitSet();
                    path[depth++] = target;
                } else if (rank[target] == NONE) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether there is a cycle. Then the other answers are meaningless. */
    boolean cyclic() {
        return cyclic;
    }

    /** Whether a path leads from one place to another. */
    boolean leads(int transaction, int state, int other, int otherState) {
        int place = transaction * states + state;
        int target = other * states + otherState;
        return place == target || reachable[place].get(target);
    }

    /** The rank of a transaction; those that come first in a topological order have higher ones. */
    int rank(int transaction) {
        return rank[transaction * states + states - 1];
    }

    /** The number of steps so far. */
    long steps() {
        return steps;
    }
}
