package dev.anachron.check.order.inference;

import dev.anachron.base.BinarySearch;
import dev.anachron.check.order.dependency.ChangesByChain;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the edges that follow from reads until no new ones follow. Take a read that returned the
 * value of write w, and another write v to the same object:
 *
 * <ul>
 *   <li>If v came before the read, v came before w. Otherwise the read would have returned v.
 *   <li>If v came after w, v came after the read, for the same reason.
 * </ul>
 *
 * An example that is not sequentially consistent, with time from left to right:
 *
 * <pre>
 *   c1   write x=1    write x=2
 *   c2                             read x → 2    read x → 1
 *
 *   c2's second read returned 1. Write x=2 came before this read, since c2 had seen it.
 *   So write x=2 came before write x=1. But c1 wrote 1 first: a cycle.
 * </pre>
 *
 * A cycle is a breach. Without one, the reads do not contradict each other in any way that these
 * rules show.
 */
public final class Saturation {
    /**
     * A slot has the changes of one object by one chain. If an object has more slots than this,
     * edges that follow from others are left out. That saves quadratic memory if thousands of
     * changes have an unknown outcome, but may lengthen a witness.
     */
    private static final int MAX_PLAIN_SLOTS = 64;

    private final Order order;
    private final Dependencies deps;
    private final ChangesByChain writers;
    private final int[] reads;
    private final boolean bothWays;

    /**
     * By read, the client's last read of the same object that was answered before it began; empty
     * if there are few slots.
     */
    private final int[] lastRead;

    /** The result of {@link #run}. */
    public enum Outcome {
        /** No new edges follow, and there is no cycle. */
        SETTLED,
        /** The order has a cycle. */
        CIRCULAR,
        /** The limits were reached first. */
        OPEN
    }

    private @Nullable Clocks clocks;

    /**
     * Prepares a saturation; {@link #run} adds the edges.
     *
     * @param order gets the new edges
     * @param reads the reads of which it is certain which change they saw, if any
     * @param bothWays whether to apply the second rule, too. Without it, only reads that found the
     *     initial state are put before later changes
     */
    public Saturation(Order order, int[] reads, boolean bothWays) {
        this.order = order;
        this.deps = order.dependencies();
        this.writers = deps.writers();
        this.reads = reads;
        this.bothWays = bothWays;
        this.lastRead = new int[writers.slots() > MAX_PLAIN_SLOTS ? deps.size() : 0];
        for (int client = 0;
                lastRead.length > 0 && client < deps.clientOrder().clients();
                client++) {
            findLastReads(client);
        }
    }

    private void findLastReads(int client) {
        Map<Integer, Integer> byObject = new LinkedHashMap<>();
        for (int step : deps.clientOrder().steps(client)) {
            if (step >= 0) {
                lastRead[step] = byObject.getOrDefault(deps.object(step), Dependencies.NONE);
            } else if (deps.binds(~step)) {
                byObject.put(deps.object(~step), ~step);
            }
        }
    }

    private boolean hasManySlots(int read) {
        return writers.end(deps.object(read)) - writers.begin(deps.object(read)) > MAX_PLAIN_SLOTS;
    }

    /**
     * Applies the rules until nothing new follows.
     *
     * @param rounds how many passes over the reads there may be
     * @param edges how many edges the order may have before the last pass
     */
    public Outcome run(int rounds, int edges) {
        for (int read : reads) {
            if (deps.source(read) == Source.INITIAL) {
                beforeAll(read);
            }
        }
        for (int round = 0; round < rounds && order.edges() <= edges; round++) {
            int[] sorted = order.sorted();
            if (sorted == null) {
                return Outcome.CIRCULAR;
            }
            Clocks current = Clocks.of(order, sorted);
            clocks = current;
            int before = order.edges();
            for (int read : reads) {
                if (deps.source(read) >= 0) {
                    applyFirstRule(read, current);
                    if (bothWays) {
                        applySecondRule(read, current);
                    }
                }
            }
            if (order.edges() == before) {
                return Outcome.SETTLED;
            }
        }
        return Outcome.OPEN;
    }

    /** Applies the first rule once to each read, by the clocks of another order. */
    public void once(Clocks current) {
        for (int read : reads) {
            applyFirstRule(read, current);
        }
    }

    /** The vector clocks of the order, after {@link Outcome#SETTLED}. */
    public Clocks clocks() {
        if (clocks == null) {
            throw new IllegalStateException("run() comes first");
        }
        return clocks;
    }

    /** A read that found the initial state came before all changes of its object. */
    private void beforeAll(int read) {
        int object = deps.object(read);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int first = writers.changes(slot)[0];
            if (first != read) {
                order.add(read, first, read);
            } else if (writers.changes(slot).length > 1) {
                order.add(read, writers.changes(slot)[1], read);
            }
        }
    }

    /** The first rule: other changes before the read came before the change that it saw. */
    private void applyFirstRule(int read, Clocks current) {
        int source = deps.source(read);
        int earlier = hasManySlots(read) ? lastRead[read] : Dependencies.NONE;
        int object = deps.object(read);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int last = writers.lastUpTo(slot, current.before(read, writers.chain(slot)));
            if (last < 0
                    || (earlier >= 0
                            && last != deps.source(earlier)
                            && current.precedes(last, earlier))) {
                continue;
            }
            if (source == Source.INITIAL) {
                order.add(read, last, read);
            } else if (last != source && !current.precedes(last, source)) {
                order.add(last, source, read);
            }
        }
    }

    /** The second rule: changes after the one that the read saw came after the read. */
    private void applySecondRule(int read, Clocks current) {
        int source = deps.source(read);
        int earliest = Dependencies.NONE;
        int object = deps.object(read);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int[] all = writers.changes(slot);
            if (!current.precedes(source, all[all.length - 1])) {
                continue;
            }
            int first = BinarySearch.first(0, all.length, i -> current.precedes(source, all[i]));
            int at = all[first] == read ? first + 1 : first;
            if (at == all.length
                    || current.precedes(read, all[at])
                    || (earliest >= 0 && current.precedes(earliest, all[at]))) {
                continue;
            }
            order.add(read, all[at], read);
            if (hasManySlots(read) && (earliest < 0 || current.precedes(all[at], earliest))) {
                earliest = all[at];
            }
        }
    }
}
