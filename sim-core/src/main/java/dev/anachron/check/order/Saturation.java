package dev.anachron.check.order;

import dev.anachron.base.BinarySearch;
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
     * With more slots of an object, edges that follow from others are left out. That saves quadratic
     * memory if thousands of changes have an unknown outcome, but may lengthen a witness.
     */
    private static final int FEW_SLOTS = 64;

    private final Order order;
    private final Dependencies on;
    private final Writers writers;
    private final int[] reads;
    private final boolean bothWays;

    /** By read, the last one of its object that its client had the answer to; empty if all slots are few. */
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
        this.on = order.dependencies();
        this.writers = on.writers();
        this.reads = reads;
        this.bothWays = bothWays;
        this.lastRead = new int[writers.slots() > FEW_SLOTS ? on.size() : 0];
        for (int client = 0; lastRead.length > 0 && client < on.clientOrder().clients(); client++) {
            findLastReads(client);
        }
    }

    private void findLastReads(int client) {
        Map<Integer, Integer> byObject = new LinkedHashMap<>();
        for (int step : on.clientOrder().steps(client)) {
            if (step >= 0) {
                lastRead[step] = byObject.getOrDefault(on.object(step), Dependencies.NONE);
            } else if (on.binds(~step)) {
                byObject.put(on.object(~step), ~step);
            }
        }
    }

    private boolean hasManySlots(int read) {
        return writers.end(on.object(read)) - writers.begin(on.object(read)) > FEW_SLOTS;
    }

    /**
     * Applies the rules until nothing new follows.
     *
     * @param rounds how many passes over the reads there may be
     * @param edges how many edges the order may have before the last pass
     */
    public Outcome run(int rounds, int edges) {
        for (int read : reads) {
            if (on.source(read) == Source.INITIAL) {
                beforeAll(read);
            }
        }
        for (int round = 0; round < rounds && order.edges() <= edges; round++) {
            int[] sorted = order.sorted();
            if (sorted == null) {
                return Outcome.CIRCULAR;
            }
            Clocks now = Clocks.of(order, sorted);
            clocks = now;
            int before = order.edges();
            for (int read : reads) {
                if (on.source(read) >= 0) {
                    overwritten(read, now);
                    if (bothWays) {
                        overwriting(read, now);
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
    public void once(Clocks now) {
        for (int read : reads) {
            overwritten(read, now);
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
        int object = on.object(read);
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
    private void overwritten(int read, Clocks now) {
        int source = on.source(read);
        int earlier = hasManySlots(read) ? lastRead[read] : Dependencies.NONE;
        int object = on.object(read);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int last = writers.lastUpTo(slot, now.before(read, writers.chain(slot)));
            if (last < 0
                    || (earlier >= 0
                            && last != on.source(earlier)
                            && now.precedes(last, earlier))) {
                continue;
            }
            if (source == Source.INITIAL) {
                order.add(read, last, read);
            } else if (last != source && !now.precedes(last, source)) {
                order.add(last, source, read);
            }
        }
    }

    /** The second rule: changes after the one that the read saw came after the read. */
    private void overwriting(int read, Clocks now) {
        int source = on.source(read);
        int earliest = Dependencies.NONE;
        int object = on.object(read);
        for (int slot = writers.begin(object); slot < writers.end(object); slot++) {
            int[] all = writers.changes(slot);
            if (!now.precedes(source, all[all.length - 1])) {
                continue;
            }
            int first = BinarySearch.first(0, all.length, i -> now.precedes(source, all[i]));
            int at = all[first] == read ? first + 1 : first;
            if (at == all.length
                    || now.precedes(read, all[at])
                    || (earliest >= 0 && now.precedes(earliest, all[at]))) {
                continue;
            }
            order.add(read, all[at], read);
            if (hasManySlots(read) && (earliest < 0 || now.precedes(all[at], earliest))) {
                earliest = all[at];
            }
        }
    }
}
