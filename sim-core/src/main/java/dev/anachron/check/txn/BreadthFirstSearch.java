package dev.anachron.check.txn;

import dev.anachron.check.IntList;
import dev.anachron.check.txn.DependencyCycle.Step;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The queue and the paths of a search for a short cycle; the caller follows the edges. It visits
 * <i>places</i>: pairs of a transaction and a state of an automaton, numbered {@code transaction *
 * states + state}.
 */
final class BreadthFirstSearch {
    private static final int NONE = -1;

    private final Graph graph;
    private final int states;
    private final int[] depth;
    private final int[] reachedFrom;
    private final int[] reachedBy;
    private final IntList queue = new IntList();

    BreadthFirstSearch(Graph graph, int states) {
        this.graph = graph;
        this.states = states;
        this.depth = new int[graph.size() * states];
        this.reachedFrom = new int[depth.length];
        this.reachedBy = new int[depth.length];
        Arrays.fill(depth, NONE);
    }

    /**
     * The first cycle that a short enough path from a place closes; null if there is none.
     *
     * @param spread follows the edges of a place with {@link #reach}, until one closes a cycle
     */
    @Nullable
    DependencyCycle from(
            int start, int shorterThan, IntFunction<@Nullable DependencyCycle> spread) {
        queue.cut(0);
        queue.add(start);
        depth[start] = 0;
        DependencyCycle found = null;
        for (int at = 0; at < queue.size() && found == null; at++) {
            int place = queue.get(at);
            if (depth[place] + 1 < shorterThan) {
                found = spread.apply(place);
            }
        }
        for (int at = 0; at < queue.size(); at++) {
            depth[queue.get(at)] = NONE;
        }
        return found;
    }

    void reach(int place, int edge, int next) {
        if (depth[next] == NONE) {
            depth[next] = depth[place] + 1;
            reachedFrom[next] = place;
            reachedBy[next] = edge;
            queue.add(next);
        }
    }

    /** The steps from the start to a place, and along one of its edges. */
    Deque<Step> path(int last, int edge) {
        Deque<Step> steps = new ArrayDeque<>();
        steps.add(graph.step(last / states, edge));
        for (int place = last; depth[place] > 0; place = reachedFrom[place]) {
            steps.addFirst(graph.step(reachedFrom[place] / states, reachedBy[place]));
        }
        return steps;
    }
}
