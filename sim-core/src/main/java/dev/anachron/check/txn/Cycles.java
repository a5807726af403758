package dev.anachron.check.txn;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a shortest forbidden cycle in a graph's {@link Components}, by a breadth-first search from
 * each <i>place</i>: a transaction with a state of the automaton.
 */
final class Cycles {
    /** After a first cycle, the search for a shorter one may take this many steps. */
    private static final long MAX_STEPS = 20_000_000;

    private final Graph graph;
    private final Components within;
    private final CycleAutomaton automaton;
    private final BreadthFirstSearch paths;
    private long steps;

    private Cycles(Graph graph, Components within) {
        this.graph = graph;
        this.within = within;
        this.automaton = within.walk();
        this.paths = new BreadthFirstSearch(graph, automaton.states());
    }

    /**
     * A shortest cycle of a graph whose components have one. In a very large component it may be
     * longer.
     */
    static DependencyCycle shortest(Graph graph, Components within) {
        return new Cycles(graph, within).search();
    }

    private DependencyCycle search() {
        DependencyCycle best = null;
        int shortest = Integer.MAX_VALUE;
        for (int start = 0; start < graph.size() * automaton.states() && shortest > 2; start++) {
            if (within.size(within.at(start)) > 1 && (best == null || steps < MAX_STEPS)) {
                int origin = start;
                DependencyCycle found =
                        paths.from(origin, shortest, place -> spread(place, origin));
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

    private @Nullable DependencyCycle spread(int place, int start) {
        int from = place / automaton.states();
        for (int edge = 0; edge < graph.edges(from); edge++) {
            steps++;
            int next = within.target(place, edge, null);
            if (next == CycleAutomaton.NO || within.at(next) != within.at(place)) {
                continue;
            }
            if (next == start) {
                return new DependencyCycle(List.copyOf(paths.path(place, edge)));
            }
            paths.reach(place, edge, next);
        }
        return null;
    }
}
