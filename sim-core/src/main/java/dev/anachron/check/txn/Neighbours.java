package dev.anachron.check.txn;

import dev.anachron.check.IntList;
import dev.anachron.check.txn.Isolation.Time;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Selects the transactions that are examined together when a forbidden cycle may come from a wrong
 * order of writes.
 */
final class Neighbours {
    /** At most this many transactions are examined together. */
    static final int MOST = 600;

    private final Transactions txns;
    private final ReadSources reads;
    private final VersionChain versions;
    private final Ordering ordering;
    private final int[] committed;

    /** Selects from a history with the best order of writes so far. */
    Neighbours(
            Transactions txns,
            ValueWriters writers,
            ReadSources reads,
            VersionChain versions,
            Ordering ordering) {
        this.txns = txns;
        this.reads = reads;
        this.versions = versions;
        this.ordering = ordering;
        this.committed =
                IntStream.range(0, txns.size()).filter(writers::committed).toArray();
    }

    /** Whether all transactions can be examined together, which decides for certain. */
    boolean areAtMost(int most) {
        return committed.length <= most;
    }

    /**
     * Transactions that wrote what these read, or read what these wrote. Another order of writes
     * must fit them, too.
     */
    BitSet around(int[] some) {
        BitSet around = new BitSet();
        if (some.length == committed.length) {
            return around;
        }
        for (int transaction : some) {
            neighbours(transaction, Edge.WR::equals).forEach(around::set);
        }
        for (int transaction : some) {
            around.clear(transaction);
        }
        if (around.cardinality() > MOST) {
            around.clear();
        }
        return around;
    }

    /**
     * The transactions of a cycle, those from which they read, and for each missed key its last
     * writer that certainly came before.
     */
    int[] few(Isolation level, DependencyCycle cycle) {
        BitSet few = new BitSet();
        for (DependencyCycle.Step step : cycle.steps()) {
            few.set(step.from());
            neighbours(step.from(), _ -> false).forEach(few::set);
            if (step.why().missed() && level.time() != Time.NONE) {
                lastBefore(step.from(), step.key(), level).ifPresent(few::set);
            }
        }
        return few.stream().toArray();
    }

    /** The last writer of a key that came before a transaction by time, or in its session. */
    private OptionalInt lastBefore(int transaction, int key, Isolation level) {
        return IntStream.range(versions.begin(key), versions.end(key))
                .map(place -> versions.begin(key) + versions.end(key) - 1 - place)
                .map(versions::owner)
                .filter(writer -> level.time() == Time.REAL
                        ? ordering.graph().returnedBefore(writer, transaction)
                        : txns.precedesInSession(writer, transaction))
                .findFirst();
    }

    /**
     * The transactions from which one read, and those to which edges of these kinds lead from it.
     */
    private IntStream neighbours(int transaction, Predicate<Edge> kinds) {
        Graph graph = ordering.graph();
        return IntStream.concat(
                txns.operationsOf(transaction)
                        .map(reads::source)
                        .filter(source -> source != ReadSources.NONE),
                IntStream.range(0, graph.dataEdges(transaction))
                        .filter(edge -> kinds.test(Edge.of(graph.label(transaction, edge))))
                        .map(edge -> graph.to(transaction, edge)));
    }

    /**
     * The groups to examine: all transactions together, if wanted; otherwise connected ones, or
     * those near a cycle.
     */
    List<int[]> groups(Isolation level, DependencyCycle cycle, boolean together) {
        if (together) {
            return List.of(committed);
        }
        Components components = ordering.components(level);
        if (!components.any()) {
            components = ordering.tangles();
        }
        int states = components.walk().states();
        Map<Integer, IntList> byComponent = new TreeMap<>();
        for (int i = 0; i < txns.size(); i++) {
            for (int state = 0; state < states; state++) {
                int component = components.at(i * states + state);
                if (components.size(component) > 1) {
                    IntList some = byComponent.computeIfAbsent(component, _ -> new IntList());
                    if (some.size() == 0 || some.last() != i) {
                        some.add(i);
                    }
                }
            }
        }
        if (byComponent.values().stream().allMatch(some -> some.size() <= MOST)) {
            return byComponent.values().stream().map(IntList::toArray).toList();
        }
        return List.of(near(cycle));
    }

    /** The transactions of a cycle, and those around them. */
    private int[] near(DependencyCycle cycle) {
        BitSet near = new BitSet();
        IntList queue = new IntList();
        IntConsumer join = transaction -> {
            if (!near.get(transaction)) {
                near.set(transaction);
                queue.add(transaction);
            }
        };
        cycle.steps().forEach(step -> join.accept(step.from()));
        for (int at = 0; at < queue.size() && queue.size() < MOST; at++) {
            neighbours(queue.get(at), _ -> true).forEach(join);
        }
        return near.stream().toArray();
    }
}
