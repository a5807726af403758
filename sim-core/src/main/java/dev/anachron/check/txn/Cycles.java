package dev.anachron.check.txn;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds a shortest cycle within components, by a breadth-first search from each place. */
final class Cycles {
    /** After a first cycle, the search for a shorter one may take this many steps. */
    private static final long STEPS = 20_000_000;

    private static final int NONE = -1;

    private final Graph graph;
    private final Components within;
    private final CycleAutomaton walk;
    private final BreadthFirstSearch paths;
    private long steps;

    private Cycles(Graph graph, Components within) {
        this.graph = graph;
        this.within = within;
        this.walk = within.walk();
        this.paths = new BreadthFirstSearch(graph, walk.states());
    }

    /**
     * A shortest cycle of a graph whose components have one. In a very large component it may be
     * longer.
     */
    static Cycle shortest(Graph graph, Components within) {
        return new Cycles(graph, within).search();
    }

    private Cycle search() {
        Cycle best = null;
        int shortest = Integer.MAX_VALUE;
        for (int start = 0; start < graph.size() * walk.states() && shortest > 2; start++) {
            if (within.size(within.at(start)) > 1 && (best == null || steps < STEPS)) {
                Cycle found = from(start, shortest);
                if (found != null) {
                    best = found;
                    shortest = found.size();
                }
            }
        }
        if (best == null) {
            throw new IllegalArgumentException("the components hold no cycle");
        }
        return best;
    }

    private @Nullable Cycle from(int start, int shorterThan) {
        return paths.from(start, shorterThan, place -> spread(place, start));
    }

    private @Nullable Cycle spread(int place, int start) {
        int from = place / walk.states();
        for (int edge = 0; edge < graph.edges(from); edge++) {
            steps++;
            int state = walk.next(place % walk.states(), graph.label(from, edge));
            int next = state == CycleAutomaton.NO
                    ? NONE
                    : graph.to(from, edge) * walk.states() + state;
            if (next == NONE || within.at(next) != within.at(place)) {
                continue;
            }
            if (next == start) {
                return new Cycle(List.copyOf(paths.path(place, edge)));
            }
            paths.reach(place, edge, next);
        }
        return null;
    }
}
