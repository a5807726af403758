package dev.anachron.check.order.inference;

import dev.anachron.check.IntList;
import dev.anachron.check.order.dependency.ChangesByChain;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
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
 * The edges of the reads determine everything: if they form no cycle, a view exists, and no search
 * is needed.
 */
public final class ReadsOfGrowingObjects {
    /**
     * If a read shows changes of more chains, its edges meet in a junction, since an edge for each
     * pair would take too much memory.
     */
    private static final int MAX_DIRECT_CHAINS = 4;

    private final Order order;
    private final Dependencies deps;
    private final ChangesByChain writers;

    /** By change, 1 + the number of the last marked read that shows it; 0 if none does. */
    private final int[] shownBy;

    private ReadsOfGrowingObjects(Order order) {
        this.order = order;
        this.deps = order.dependencies();
        this.writers = deps.writers();
        this.shownBy = new int[deps.size()];
    }

    /** The reads of all sessions that show several changes. */
    public static int[] reads(Dependencies deps) {
        return deps.select(deps::shows);
    }

    /**
     * Puts each read before the changes that it lacks. The order must already have each read after
     * the changes that it shows.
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
        ReadsOfGrowingObjects edges = new ReadsOfGrowingObjects(order);
        edges.beforeLacking(reads, clocks);
        for (int client = 0; client < edges.deps.clientOrder().clients(); client++) {
            edges.onlyAtTheEnd(client);
        }
    }

    /**
     * Puts each read before the changes that it lacks; with clocks, only before those in its past.
     */
    private void beforeLacking(int[] reads, @Nullable Clocks clocks) {
        for (int read : reads) {
            markShown(read);
            for (int slot = firstSlot(read); slot < endSlot(read); slot++) {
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
        for (int step : deps.clientOrder().steps(client)) {
            int read = step < 0 ? ~step : step;
            if (!deps.shows(read) || !deps.inOrder(deps.object(read))) {
                continue;
            }
            List<Integer> known =
                    longest.computeIfAbsent(deps.object(read), _ -> new ArrayList<>());
            if (step >= 0) {
                known.forEach(before -> addedAtTheEnd(before, read));
            } else {
                known.removeIf(before -> deps.clientOrder().precedes(before, read)
                        || deps.showsPrefix(before, read));
                if (known.stream().noneMatch(other -> deps.showsPrefix(read, other))) {
                    known.add(read);
                }
            }
        }
    }

    private void addedAtTheEnd(int before, int read) {
        int[] old = deps.shown(before);
        if (!deps.showsPrefix(before, read)) {
            markShown(before);
            for (int change : deps.shown(read)) {
                if (shownBy[change] != before + 1) {
                    order.add(old[old.length - 1], change, before);
                }
            }
        }
    }

    /**
     * Puts the changes that each read shows before those that it lacks. This is for an order that
     * does not contain the reads.
     */
    public static void between(Order order, int[] reads) {
        ReadsOfGrowingObjects edges = new ReadsOfGrowingObjects(order);
        int[] last = new int[order.dependencies().chains().length];
        for (int read : edges.inOrder(reads)) {
            edges.markShown(read);
            int[] latest = edges.latestShown(read, last);
            if (latest.length > MAX_DIRECT_CHAINS) {
                int junction = order.junction();
                for (int latestChange : latest) {
                    order.add(latestChange, junction, read);
                }
                latest = new int[] {junction};
            }
            for (int slot = edges.firstSlot(read); slot < edges.endSlot(read); slot++) {
                int lacking = edges.firstLacking(read, slot);
                for (int latestChange : lacking < 0 ? new int[0] : latest) {
                    order.add(latestChange, lacking, read);
                }
            }
        }
    }

    /** The order of changes that lists and texts show; empty if they contradict each other. */
    public static Order listed(Dependencies deps, int[] reads) {
        Order order = Order.empty(deps);
        new ReadsOfGrowingObjects(order).inOrder(reads);
        return order.sorted() == null ? Order.empty(deps) : order;
    }

    private int firstSlot(int read) {
        return writers.begin(deps.object(read));
    }

    private int endSlot(int read) {
        return writers.end(deps.object(read));
    }

    private void markShown(int read) {
        for (int change : deps.shown(read)) {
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
    private int[] latestShown(int read, int[] last) {
        int[] all = deps.shown(read);
        if (all.length == 0) {
            return all;
        }
        if (deps.inOrder(deps.object(read))) {
            return new int[] {all[all.length - 1]};
        }
        IntList chains = new IntList();
        for (int change : all) {
            int chain = deps.chain(change);
            if (last[chain] == 0) {
                chains.add(chain);
            }
            last[chain] = Math.max(last[chain], deps.place(change));
        }
        int[] latest = new int[chains.size()];
        for (int i = 0; i < latest.length; i++) {
            int chain = chains.get(i);
            latest[i] = deps.chains()[chain][last[chain] - 1];
            last[chain] = 0;
        }
        return latest;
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
                .sorted(Comparator.comparingInt(read -> -deps.shown(read).length))
                .toList();
        int[] longest = new int[deps.objects()];
        IntList telling = new IntList();
        for (int read : longestFirst) {
            int object = deps.object(read);
            if (!deps.inOrder(object)) {
                if (longest[object] == 0 || !showSame(read, longest[object] - 1)) {
                    telling.add(read);
                    longest[object] = read + 1;
                }
            } else if (longest[object] == 0 || !deps.showsPrefix(read, longest[object] - 1)) {
                telling.add(read);
                order.addPath(deps.shown(read), read);
                longest[object] = longest[object] == 0 ? read + 1 : longest[object];
            }
        }
        return telling.toArray();
    }

    private boolean showSame(int read, int other) {
        return deps.shown(read).length == deps.shown(other).length && deps.showsPrefix(read, other);
    }
}
