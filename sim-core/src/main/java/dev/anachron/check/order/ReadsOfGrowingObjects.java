package dev.anachron.check.order;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the edges that follow from reads of lists, texts and sets that only grow. Such a read shows
 * every change before it. So the changes that it shows come before those that it lacks, and a list
 * or a text also shows their order:
 *
 * <pre>
 *   appended by three clients:   a, b, c
 *   c4   read l → [a, b]         a before b, b before c4's read, c4's read before c
 * </pre>
 *
 * The edges of the reads determine everything: if they form no cycle, a view exists, and no search is needed.
 */
public final class ReadsOfGrowingObjects {
    /** With more chains, an edge for each pair of them would take too much memory. */
    private static final int DIRECT_TOPS = 4;

    private final Order order;
    private final Dependencies on;
    private final Writers writers;

    /**
     * By change, one more than the number of the last read that was marked and shows it; 0 if none
     * does.
     */
    private final int[] shownBy;

    private ReadsOfGrowingObjects(Order order) {
        this.order = order;
        this.on = order.dependencies();
        this.writers = on.writers();
        this.shownBy = new int[on.size()];
    }

    /** The reads of all sessions that show several changes. */
    public static int[] reads(Dependencies on) {
        return on.select(on::shows);
    }

    /**
     * For an order that contains the reads, each after the changes that it shows: puts each read
     * before the changes that it lacks.
     */
    public static void around(Order order, int[] reads) {
        new ReadsOfGrowingObjects(order).beforeLacking(reads, null);
    }

    /**
     * For an order in which only the past of each read is known, as a vector clock. If a read lacks
     * a change from its past, that is a breach: the edge from the read to this change closes a
     * cycle.
     */
    public static void amongKnown(Order order, int[] reads, Clocks clocks) {
        ReadsOfGrowingObjects shown = new ReadsOfGrowingObjects(order);
        shown.beforeLacking(reads, clocks);
        for (int client = 0; client < shown.on.clientOrder().clients(); client++) {
            shown.onlyAtTheEnd(client);
        }
    }

    /** Puts each read before the changes that it lacks; with clocks, only before those in its past. */
    private void beforeLacking(int[] reads, @Nullable Clocks clocks) {
        for (int read : reads) {
            mark(read);
            for (int slot = begin(read); slot < end(read); slot++) {
                int lacking = firstLacking(read, slot);
                if (lacking >= 0 && (clocks == null || clocks.precedes(lacking, read))) {
                    order.add(read, lacking, read);
                }
            }
        }
        inOrder(reads);
    }

    /**
     * A list grows at its end, so changes that a later read of a session shows for the first time
     * come after those that an earlier read showed.
     */
    private void onlyAtTheEnd(int client) {
        // By object, the answered reads that are not the beginning of another one.
        Map<Integer, List<Integer>> longest = new LinkedHashMap<>();
        for (int step : on.clientOrder().steps(client)) {
            int read = step < 0 ? ~step : step;
            if (!on.shows(read) || !on.inOrder(on.object(read))) {
                continue;
            }
            List<Integer> known = longest.computeIfAbsent(on.object(read), _ -> new ArrayList<>());
            if (step >= 0) {
                known.forEach(before -> addedAtTheEnd(before, read));
            } else {
                known.removeIf(before ->
                        on.clientOrder().precedes(before, read) || on.showsPrefix(before, read));
                if (known.stream().noneMatch(other -> on.showsPrefix(read, other))) {
                    known.add(read);
                }
            }
        }
    }

    private void addedAtTheEnd(int before, int read) {
        int[] old = on.shown(before);
        if (!on.showsPrefix(before, read)) {
            mark(before);
            for (int change : on.shown(read)) {
                if (shownBy[change] != before + 1) {
                    order.add(old[old.length - 1], change, before);
                }
            }
        }
    }

    /**
     * For an order without the reads: puts the changes that each read shows before those that it
     * lacks.
     */
    public static void between(Order order, int[] reads) {
        ReadsOfGrowingObjects shown = new ReadsOfGrowingObjects(order);
        int[] last = new int[order.dependencies().chains().length];
        for (int read : shown.inOrder(reads)) {
            shown.mark(read);
            int[] tops = shown.tops(read, last);
            if (tops.length > DIRECT_TOPS) {
                int junction = order.junction();
                for (int top : tops) {
                    order.add(top, junction, read);
                }
                tops = new int[] {junction};
            }
            for (int slot = shown.begin(read); slot < shown.end(read); slot++) {
                int lacking = shown.firstLacking(read, slot);
                for (int top : lacking < 0 ? new int[0] : tops) {
                    order.add(top, lacking, read);
                }
            }
        }
    }

    /** The order of changes that lists and texts show; empty if they contradict each other. */
    static Order listed(Dependencies on, int[] reads) {
        Order order = Order.empty(on);
        new ReadsOfGrowingObjects(order).inOrder(reads);
        return order.sorted() == null ? Order.empty(on) : order;
    }

    private int begin(int read) {
        return writers.begin(on.object(read));
    }

    private int end(int read) {
        return writers.end(on.object(read));
    }

    private void mark(int read) {
        for (int change : on.shown(read)) {
            shownBy[change] = read + 1;
        }
    }

    private int firstLacking(int read, int slot) {
        for (int change : writers.changes(slot)) {
            if (shownBy[change] != read + 1) {
                return change;
            }
        }
        return Dependencies.NONE;
    }

    /**
     * The latest of the changes that a read shows: the last one of a list, and of a set the last
     * one of each chain. All others come before these.
     */
    private int[] tops(int read, int[] last) {
        int[] all = on.shown(read);
        if (all.length == 0) {
            return all;
        }
        if (on.inOrder(on.object(read))) {
            return new int[] {all[all.length - 1]};
        }
        IntList chains = new IntList();
        for (int change : all) {
            int chain = on.chain(change);
            if (last[chain] == 0) {
                chains.add(chain);
            }
            last[chain] = Math.max(last[chain], on.place(change));
        }
        int[] tops = new int[chains.size()];
        for (int i = 0; i < tops.length; i++) {
            int chain = chains.get(i);
            tops[i] = on.chains()[chain][last[chain] - 1];
            last[chain] = 0;
        }
        return tops;
    }

    /**
     * Adds the order of the changes that lists show. A list that is the beginning of a longer one
     * adds nothing.
     *
     * @return the reads that tell more than others do
     */
    private int[] inOrder(int[] reads) {
        List<Integer> longestFirst = Arrays.stream(reads)
                .boxed()
                .sorted(Comparator.comparingInt(read -> -on.shown(read).length))
                .toList();
        int[] longest = new int[on.objects()];
        IntList telling = new IntList();
        for (int read : longestFirst) {
            int object = on.object(read);
            if (!on.inOrder(object)) {
                if (longest[object] == 0 || !same(read, longest[object] - 1)) {
                    telling.add(read);
                    longest[object] = read + 1;
                }
            } else if (longest[object] == 0 || !on.showsPrefix(read, longest[object] - 1)) {
                telling.add(read);
                order.addPath(on.shown(read), read);
                longest[object] = longest[object] == 0 ? read + 1 : longest[object];
            }
        }
        return telling.toArray();
    }

    private boolean same(int read, int other) {
        return on.shown(read).length == on.shown(other).length && on.showsPrefix(read, other);
    }
}
