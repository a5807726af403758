package dev.anachron.check.txn;

import dev.anachron.check.txn.DependencyCycle.Step;
import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds cycles with one missed write: a transaction read a version, another one wrote the next
 * version, and still comes before the first. Only transactions that lie between the two in a
 * topological order can be on the way. This order is close to the order of calls, so they are few.
 */
final class MissedWrites {
    private static final int NONE = -1;

    private final Transactions txns;
    private final ReadSources reads;
    private final Graph graph;
    private final Components components;
    private final Isolation level;
    /** Accepts all edges except missed writes. */
    private final CycleAutomaton automaton;

    private final int[] position;
    private final BreadthFirstSearch paths;
    private long budget;

    /**
     * Prepares a search, which can run once.
     *
     * @param components the components of the whole graph
     * @param budget the number of steps that it may take
     */
    MissedWrites(
            Transactions txns,
            ReadSources reads,
            Graph graph,
            Components components,
            Isolation level,
            long budget) {
        this.txns = txns;
        this.reads = reads;
        this.graph = graph;
        this.components = components;
        this.level = level;
        this.automaton = CycleAutomaton.of(Forbids.WRITES_AND_READS, level.time());
        this.budget = budget;
        this.position = positions();
        this.paths = new BreadthFirstSearch(graph, 2);
    }

    /**
     * A topological order of the transactions on cycles, without missed writes. If several can come
     * next, the one that was called first does.
     */
    private int[] positions() {
        int[] waitingFor = new int[txns.size()];
        BitSet ready = new BitSet();
        for (int i = 0; i < txns.size(); i++) {
            for (int edge = 0; edge < graph.edges(i); edge++) {
                waitingFor[graph.to(i, edge)] += follows(i, edge) ? 1 : 0;
            }
        }
        for (int i = 0; i < txns.size(); i++) {
            ready.set(i, components.entangled(i) && waitingFor[i] == 0);
        }
        int[] found = new int[txns.size()];
        int count = 0;
        int next = ready.nextSetBit(0);
        while (next >= 0) {
            ready.clear(next);
            found[next] = count++;
            int lowest = next;
            for (int edge = 0; edge < graph.edges(next); edge++) {
                int to = graph.to(next, edge);
                if (follows(next, edge) && --waitingFor[to] == 0) {
                    ready.set(to);
                    lowest = Math.min(lowest, to);
                }
            }
            next = ready.nextSetBit(lowest);
        }
        return found;
    }

    private boolean follows(int from, int edge) {
        return automaton.next(0, graph.label(from, edge)) != CycleAutomaton.NO
                && components.at(from) == components.at(graph.to(from, edge));
    }

    /** Whether the search ran out of budget. */
    boolean exhausted() {
        return budget < 0;
    }

    /** A shortest cycle; null if there is none. */
    @Nullable
    DependencyCycle shortest() {
        DependencyCycle best = null;
        for (int reader = 0; reader < txns.size(); reader++) {
            for (int edge = 0;
                    components.entangled(reader) && edge < graph.dataEdges(reader);
                    edge++) {
                int shorterThan = best == null ? Integer.MAX_VALUE : best.size();
                if (budget < 0 || shorterThan == 2) {
                    return best;
                }
                DependencyCycle found =
                        isMissedWrite(reader, edge) ? cycleFrom(reader, edge, shorterThan) : null;
                best = found == null ? best : found;
            }
        }
        return best;
    }

    private boolean isMissedWrite(int reader, int edge) {
        Edge why = Edge.of(graph.label(reader, edge));
        int writer = graph.to(reader, edge);
        boolean counts = why == Edge.RW
                || (why == Edge.CONDITION
                        && level.forbids() != Forbids.VANISHING
                        && level.forbids() != Forbids.LOST_UPDATES);
        return counts
                && components.at(reader) == components.at(writer)
                && position[writer] < position[reader];
    }

    private @Nullable DependencyCycle cycleFrom(int reader, int edge, int shorterThan) {
        int key = Edge.key(graph.label(reader, edge));
        int start = 2 * graph.to(reader, edge);
        // The missed write is one step of the cycle already.
        return paths.from(start, shorterThan - 1, place -> spread(place, reader, edge, key));
    }

    private @Nullable DependencyCycle spread(int place, int reader, int missed, int key) {
        int from = place / 2;
        int edges = level.time() == Time.REAL ? graph.edges(from) : graph.dataEdges(from);
        for (int edge = 0; edge < edges; edge++) {
            budget--;
            int to = graph.to(from, edge);
            int state = follows(from, edge)
                    ? nextState(place % 2, graph.label(from, edge), key, to == reader)
                    : NONE;
            if (state == NONE || position[to] > position[reader]) {
                continue;
            }
            if (to != reader) {
                paths.reach(place, edge, 2 * to + state);
            } else if (closes(state, from, edge, reader, missed)) {
                Deque<Step> steps = paths.path(place, edge);
                steps.addFirst(graph.step(reader, missed));
                return new DependencyCycle(List.copyOf(steps));
            }
        }
        return null;
    }

    /**
     * The search has two states, and visits places {@code 2 * transaction + state}. State 0 follows
     * later versions of the missed key. State 1 follows transactions that read from their writers,
     * or came after them.
     */
    private int nextState(int state, int label, int key, boolean last) {
        Edge why = Edge.of(label);
        boolean later = state == 0 && why == Edge.WW && Edge.key(label) == key;
        if (level.forbids() == Forbids.ONE_MISSED || later) {
            return 0;
        }
        return switch (why) {
            case SESSION, TIME -> level.forbids() == Forbids.LOST_UPDATES ? NONE : 1;
            case WR ->
                level.forbids() == Forbids.CHAINS
                                || (level.forbids() != Forbids.LOST_UPDATES && state == 0 && last)
                        ? 1
                        : NONE;
            default -> NONE;
        };
    }

    private boolean closes(int state, int from, int edge, int reader, int missed) {
        return switch (level.forbids()) {
            case ONE_MISSED, LOST_UPDATES -> true;
            case VANISHING -> state == 1 && sawBefore(from, edge, reader, missed);
            default -> state == 1;
        };
    }

    /** Whether the reader had seen the other transaction before it missed the write. */
    private boolean sawBefore(int other, int edge, int reader, int missed) {
        if (Edge.of(graph.label(other, edge)) != Edge.WR) {
            return true;
        }
        int key = Edge.key(graph.label(reader, missed));
        int writer = graph.to(reader, missed);
        boolean saw = false;
        for (int i = txns.first(reader); i < txns.end(reader); i++) {
            if (reads.saw(i) != ReadSources.NONE) {
                if (saw && txns.key(i) == key && isBefore(i, writer)) {
                    return true;
                }
                saw |= reads.source(i) == other;
            }
        }
        return false;
    }

    /** Whether a read returned a version before one of that transaction. */
    private boolean isBefore(int read, int writer) {
        return reads.saw(read) == ReadSources.INITIAL
                || comesBefore(reads.source(read), writer, txns.key(read));
    }

    /** Whether one transaction wrote an earlier version of a key than the other. */
    private boolean comesBefore(int earlier, int later, int key) {
        int from = earlier;
        for (int steps = 0; from != NONE && from != later && steps < txns.size(); steps++) {
            int next = NONE;
            for (int edge = 0; edge < graph.dataEdges(from); edge++) {
                int label = graph.label(from, edge);
                if (Edge.of(label) == Edge.WW && Edge.key(label) == key) {
                    if (graph.to(from, edge) == later) {
                        return true;
                    }
                    next = next == NONE ? graph.to(from, edge) : next;
                }
            }
            from = next;
        }
        return false;
    }
}
