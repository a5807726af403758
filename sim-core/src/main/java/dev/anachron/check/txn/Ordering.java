package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;

import org.jspecify.annotations.Nullable;

/**
 * Finds the cycles that an isolation level forbids in the graph of a history, for one fixed order
 * of its writes.
 */
final class Ordering {
    /** The default number of steps of a search for a cycle. */
    static final long BUDGET = 200_000_000;

    private final Transactions txns;
    private final ReadSources reads;
    private final Graph graph;
    private final Components tangles;
    private boolean exhausted;

    Ordering(Transactions txns, ReadSources reads, Graph graph) {
        this.txns = txns;
        this.reads = reads;
        this.graph = graph;
        this.tangles = Components.of(graph, CycleAutomaton.ALL, null);
    }

    Graph graph() {
        return graph;
    }

    /** The components of the whole graph. Each cycle lies within one of them. */
    Components tangles() {
        return tangles;
    }

    /**
     * Whether a level needs the search of {@link MissedWrites}: it forbids some cycles with one
     * missed write.
     */
    static boolean searches(Forbids forbids) {
        return switch (forbids) {
            case VANISHING, LOST_UPDATES, FRACTURED, CHAINS, ONE_MISSED -> true;
            default -> false;
        };
    }

    /** The components of the edges that the level considers. */
    Components components(Isolation level) {
        return Components.of(graph, CycleAutomaton.of(level.forbids(), level.time()), tangles);
    }

    /** Whether the components alone show that the level is satisfied. */
    boolean free(Isolation level) {
        return !tangles.any()
                || (!searches(level.forbids()) && !components(level).any());
    }

    /**
     * A shortest cycle that a level forbids; null if there is none, or if none was found within the
     * budget.
     */
    @Nullable
    DependencyCycle forbidden(Isolation level, long budget) {
        exhausted = false;
        if (!tangles.any()) {
            return null;
        }
        Components cycles = components(level);
        if (cycles.any()) {
            return smaller(Cycles.shortest(graph, cycles), level);
        }
        if (!searches(level.forbids())) {
            return null;
        }
        MissedWrites search =
                new MissedWrites(txns, reads, graph, tangles(level.time()), level, budget);
        DependencyCycle cycle = search.shortest();
        exhausted = cycle == null && search.exhausted();
        return cycle == null || level.forbids() != Forbids.ONE_MISSED
                ? cycle
                : smaller(cycle, level);
    }

    /**
     * The components without the edges that a level does not consider: they are far smaller without
     * time.
     */
    private Components tangles(Time time) {
        return time == Time.REAL
                ? tangles
                : Components.of(graph, CycleAutomaton.of(Forbids.ALL, time), tangles);
    }

    /**
     * Shortens a cycle by direct edges of time and sessions, which the graph has only between
     * neighbours.
     */
    private DependencyCycle smaller(DependencyCycle cycle, Isolation level) {
        DependencyCycle smallest = cycle;
        if (level.time() == Time.REAL) {
            smallest = smallest.closed(Edge.TIME, graph::returnedBefore);
        }
        if (level.time() != Time.NONE) {
            smallest = smallest.closed(Edge.SESSION, txns::precedesInSession);
        }
        return smallest;
    }

    /** Whether the last search ran out of budget. */
    boolean exhausted() {
        return exhausted;
    }
}
