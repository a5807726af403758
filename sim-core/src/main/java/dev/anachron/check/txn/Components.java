package dev.anachron.check.txn;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the strongly connected components of a graph under a {@link CycleAutomaton}, in one pass
 * and without recursion (Tarjan 1972, as Pearce improved it in 2016). A <i>place</i> is a
 * transaction with a state of the automaton, numbered {@code transaction * states + state}. A
 * component of several places holds a forbidden cycle, and no other one does.
 */
final class Components {
    private final Graph graph;
    private final CycleAutomaton automaton;
    private final int states;
    /**
     * By place: first the earliest open place that it reaches, then its component; 0 for one that
     * was not visited.
     */
    private final int[] component;

    private final int[] sizes;
    private boolean any;

    private Components(Graph graph, CycleAutomaton automaton) {
        this.graph = graph;
        this.automaton = automaton;
        this.states = automaton.states();
        this.component = new int[graph.size() * states];
        this.sizes = new int[component.length + 1];
    }

    /**
     * Finds the components.
     *
     * @param within components of the same graph under an automaton with one state that allows more
     *     edges, since a cycle lies within one of these; null if they are not known
     */
    static Components of(Graph graph, CycleAutomaton automaton, @Nullable Components within) {
        Components found = new Components(graph, automaton);
        found.search(within);
        for (int component : found.component) {
            found.any |= component > 0 && ++found.sizes[component] > 1;
        }
        return found;
    }

    /** Whether there is a cycle. */
    boolean any() {
        return any;
    }

    CycleAutomaton walk() {
        return automaton;
    }

    /** The component of a place. Places that come first in every order have a lower one. */
    int at(int place) {
        return component[place];
    }

    /** The number of places in a component. */
    int size(int component) {
        return component == 0 ? 0 : sizes[component];
    }

    /** Whether a transaction is on a cycle. */
    boolean entangled(int transaction) {
        for (int place = transaction * states; place < (transaction + 1) * states; place++) {
            if (size(component[place]) > 1) {
                return true;
            }
        }
        return false;
    }

    private void search(@Nullable Components within) {
        int places = component.length;
        int[] edge = new int[places];
        int[] path = new int[places];
        int[] stack = new int[places];
        BitSet nonRoots = new BitSet();
        int stackSize = 0;
        int index = 1;
        int nextComponent = places;
        for (int root = 0; root < places; root++) {
            if (component[root] != 0 || (within != null && !within.entangled(root / states))) {
                continue;
            }
            int depth = 0;
            path[depth++] = root;
            component[root] = index++;
            while (depth > 0) {
                int place = path[depth - 1];
                int next = nextUnvisited(place, edge, within);
                if (next != CycleAutomaton.NO) {
                    path[depth++] = next;
                    component[next] = index++;
                    continue;
                }
                lowerToEarliest(place, nonRoots, within);
                depth--;
                if (nonRoots.get(place)) {
                    stack[stackSize++] = place;
                    continue;
                }
                index--;
                while (stackSize > 0 && component[place] <= component[stack[stackSize - 1]]) {
                    component[stack[--stackSize]] = nextComponent;
                    index--;
                }
                component[place] = nextComponent--;
            }
        }
    }

    /** The next place that was not visited; {@link CycleAutomaton#NO} after the last one. */
    private int nextUnvisited(int place, int[] edge, @Nullable Components within) {
        int from = place / states;
        int edges = graph.edges(from);
        while (edge[place] < edges) {
            int next = target(place, edge[place]++, within);
            if (next != CycleAutomaton.NO && component[next] == 0) {
                return next;
            }
        }
        return CycleAutomaton.NO;
    }

    /** Finds the earliest place that a place reaches, after all places behind it were visited. */
    private void lowerToEarliest(int place, BitSet nonRoots, @Nullable Components within) {
        int edges = graph.edges(place / states);
        for (int edge = 0; edge < edges; edge++) {
            int next = target(place, edge, within);
            if (next != CycleAutomaton.NO && component[next] < component[place]) {
                component[place] = component[next];
                nonRoots.set(place);
            }
        }
    }

    /**
     * Where an edge leads; {@link CycleAutomaton#NO} if the automaton does not allow it, or if it
     * leaves the component.
     */
    int target(int place, int edge, @Nullable Components within) {
        int from = place / states;
        int state = automaton.next(place % states, graph.label(from, edge));
        if (state == CycleAutomaton.NO) {
            return CycleAutomaton.NO;
        }
        int to = graph.to(from, edge);
        return within != null && within.component[from] != within.component[to]
                ? CycleAutomaton.NO
                : to * states + state;
    }
}
