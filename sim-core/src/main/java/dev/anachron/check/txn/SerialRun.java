package dev.anachron.check.txn;

import static dev.anachron.check.txn.SerialStore.NONE;

import dev.anachron.base.RandomStream;
import dev.anachron.check.IntList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Searches for a serial order of all transactions that respects real time and explains every read,
 * by running them in a {@link SerialStore}. In a deadlock, each transaction of a cycle must run
 * before the next one. Then an earlier write was in the wrong place: the search backtracks to it
 * and remembers which transaction must precede it. So it finds the order of writes of a correct
 * store even if many transactions overlap.
 */
final class SerialRun {
    /** After this many backtracks without progress the search gives up. */
    private static final int MAX_BACKTRACKS = 100_000;

    private final Transactions txns;
    private final VersionChain versions;
    private final Span span;
    private final SerialStore store;

    private final IntList order = new IntList();
    /** By transaction, others that must precede it, as deadlocks have shown so far. */
    private final Map<Integer, Set<Integer>> mustPrecede = new TreeMap<>();

    private int longestOrder;
    /** The number of backtracks since the order last reached a new greatest length. */
    private int backtracks;

    private long steps;

    private SerialRun(
            Transactions txns, ValueWriters writers, VersionChain versions, ReadSources reads) {
        this.txns = txns;
        this.versions = versions;
        this.span = Span.of(txns, reads);
        this.store = new SerialStore(txns, writers, versions, reads, span);
    }

    /** All versions in the order in which they were written; empty if the search finds none. */
    static int[] chain(
            Transactions txns,
            ValueWriters writers,
            VersionChain versions,
            ReadSources reads,
            long budget) {
        SerialRun run = new SerialRun(txns, writers, versions, reads);
        return run.complete(budget) ? run.chain() : new int[0];
    }

    private int[] chain() {
        int[] chain = versions.chain().clone();
        int[] place = new int[versions.keys()];
        for (int key = 0; key < place.length; key++) {
            place[key] = versions.begin(key);
        }
        for (int at = 0; at < order.size(); at++) {
            for (int i = txns.first(order.get(at)); i < txns.end(order.get(at)); i++) {
                if (versions.place(i) != VersionChain.NONE) {
                    chain[place[txns.key(i)]++] = i;
                }
            }
        }
        return chain;
    }

    private boolean complete(long budget) {
        while (!store.left().isEnd(store.left().first(0))) {
            int urgent = urgent();
            int next = next(span.latest(urgent));
            if (next != NONE) {
                store.run(next);
                order.add(next);
                if (order.size() > longestOrder) {
                    longestOrder = order.size();
                    backtracks = 0;
                }
            } else if (steps + store.steps() > budget || !backtrack(urgent)) {
                return false;
            }
        }
        return true;
    }

    /** The transaction with the earliest deadline. */
    private int urgent() {
        Remaining pending = store.left();
        int urgent = pending.first(0);
        for (int i = urgent;
                !pending.isEnd(i) && txns.call(i) < span.latest(urgent);
                i = pending.after(i)) {
            urgent = span.latest(i) < span.latest(urgent) ? i : urgent;
        }
        return urgent;
    }

    /** A transaction that can run now, before a deadline. */
    private int next(int deadline) {
        Remaining pending = store.left();
        int best = NONE;
        for (int i = pending.first(0);
                !pending.isEnd(i) && txns.call(i) < deadline;
                i = pending.after(i)) {
            steps++;
            if (span.earliest(i) < deadline && blocker(i) == NONE) {
                if (store.onlyUpdates(i)) {
                    return i;
                }
                best = best == NONE || span.latest(i) < span.latest(best) ? i : best;
            }
        }
        return best;
    }

    private int blocker(int transaction) {
        for (int other : mustPrecede.getOrDefault(transaction, Collections.emptySet())) {
            if (!store.hasRun(other)) {
                return other;
            }
        }
        return store.blocker(transaction);
    }

    /** Resolves a deadlock; false if no other order of writes could do that. */
    private boolean backtrack(int urgent) {
        List<Integer> blocked = new ArrayList<>();
        Set<Integer> visited = new TreeSet<>();
        int waiting = urgent;
        while (visited.add(waiting)) {
            blocked.add(waiting);
            int other = blocker(waiting);
            waiting = other == NONE ? urgent : other; // it can run only after the deadline
        }
        List<Integer> cycle = blocked.subList(blocked.indexOf(waiting), blocked.size());
        List<Runnable> repairs = new ArrayList<>();
        for (int i = 0; i < cycle.size(); i++) {
            int late = cycle.get(i);
            int early = store.misplaced(late);
            if (early != NONE) {
                repairs.add(() -> swap(late, early));
            }
            int before = cycle.get((i + 1) % cycle.size());
            Set<Integer> others = mustPrecede.getOrDefault(late, Collections.emptySet());
            if (others.contains(before)) {
                repairs.add(() -> others.remove(before));
            }
        }
        if (repairs.isEmpty() || ++backtracks > MAX_BACKTRACKS) {
            return false;
        }
        // With a fixed choice, the search could repeat the same few repairs for ever.
        long choice = Long.remainderUnsigned(RandomStream.splitMix(backtracks), repairs.size());
        repairs.get((int) choice).run();
        return true;
    }

    private void swap(int late, int early) {
        while (store.hasRun(early)) {
            store.undo(order.removeLast());
        }
        mustPrecede.computeIfAbsent(early, _ -> new TreeSet<>()).add(late);
    }
}
