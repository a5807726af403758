package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A participant's lock table: grants locks in the order of their requests, queues the transactions
 * that must wait, and finds deadlocks. A lock is on one object, or on all objects whose names have
 * a common beginning, including those that do not exist yet (predicate locks: Eswaran, Gray, Lorie
 * and Traiger, 1976).
 */
final class Locks {
    private final List<Lock> held = new ArrayList<>();
    /** The requested locks in order; each transaction waits for at most one. */
    private final List<Lock> waiting = new ArrayList<>();

    /** Which other locks a lock keeps out. */
    enum Mode {
        /** Of a read: keeps out exclusive locks. */
        SHARED,
        /** Of a write that snapshots do not see yet: keeps out other writers, but no readers. */
        UPDATE,
        /** Keeps out all others. */
        EXCLUSIVE;

        boolean conflicts(Mode other) {
            return this == EXCLUSIVE || other == EXCLUSIVE || (this == UPDATE && other == UPDATE);
        }
    }

    /**
     * A lock.
     *
     * @param owner the transaction that has it
     * @param target an object, or the beginning of names
     * @param all whether it is on all objects whose names begin like this
     */
    record Lock(TransactionKey owner, String target, boolean all, Mode mode) {
        /** The target as in statements: {@code x}, or {@code account*}. */
        String pattern() {
            return all ? target + "*" : target;
        }

        boolean writes() {
            return mode != Mode.SHARED;
        }

        boolean conflicts(Lock other) {
            return mode.conflicts(other.mode) && overlaps(other) && !owner.equals(other.owner);
        }

        private boolean overlaps(Lock other) {
            return target.equals(other.target)
                    || (all && other.target.startsWith(target))
                    || (other.all && target.startsWith(other.target));
        }

        private boolean covers(Lock other) {
            return owner.equals(other.owner)
                    && (mode == Mode.EXCLUSIVE || mode == other.mode)
                    && all == other.all
                    && target.equals(other.target);
        }
    }

    /** Takes a lock if it is free; otherwise its owner waits for it. */
    boolean take(Lock wanted) {
        if (held.stream().anyMatch(lock -> lock.covers(wanted))) {
            return true;
        }
        if (!isBlocked(wanted)) {
            held.add(wanted);
            return true;
        }
        waiting.add(wanted);
        return false;
    }

    /** Takes a lock if it is free, and does not wait. */
    boolean takeAtOnce(Lock wanted) {
        boolean free = held.stream().noneMatch(wanted::conflicts);
        if (free) {
            held.add(wanted);
        }
        return free;
    }

    /**
     * The transactions for which this lock has to wait: the owners of conflicting locks, held or
     * requested earlier. A transaction that has already locked the object does not wait behind
     * others that only request it.
     */
    private SortedSet<TransactionKey> blockers(Lock wanted) {
        SortedSet<TransactionKey> blockers = new TreeSet<>();
        held.stream().filter(wanted::conflicts).forEach(lock -> blockers.add(lock.owner));
        if (!upgrades(wanted, held)) {
            earlier(wanted).filter(wanted::conflicts).forEach(lock -> blockers.add(lock.owner));
        }
        return blockers;
    }

    private boolean isBlocked(Lock wanted) {
        return held.stream().anyMatch(wanted::conflicts)
                || (!upgrades(wanted, held) && earlier(wanted).anyMatch(wanted::conflicts));
    }

    /** Whether the owner of a request holds one of these locks on its object. */
    static boolean upgrades(Lock wanted, List<Lock> held) {
        return held.stream()
                .anyMatch(lock -> lock.owner.equals(wanted.owner) && lock.overlaps(wanted));
    }

    private Stream<Lock> earlier(Lock wanted) {
        return waiting.stream().takeWhile(lock -> !lock.equals(wanted));
    }

    /**
     * The shortest cycle of the waits-for graph through this transaction; empty if there is none.
     */
    List<TransactionKey> deadlock(TransactionKey waiter) {
        if (!mayBlock(waiter)) {
            return List.of();
        }
        Search search = new Search(waiter);
        Map<TransactionKey, TransactionKey> reachedFrom = new LinkedHashMap<>();
        Deque<TransactionKey> toVisit = new ArrayDeque<>();
        toVisit.add(waiter);
        while (!toVisit.isEmpty()) {
            TransactionKey last = toVisit.remove();
            for (TransactionKey next : search.furtherBlockers(last)) {
                if (next.equals(waiter)) {
                    List<TransactionKey> cycle = new ArrayList<>();
                    for (TransactionKey member = last;
                            member != null;
                            member = reachedFrom.get(member)) {
                        cycle.addFirst(member);
                    }
                    return Collections.unmodifiableList(cycle);
                }
                if (reachedFrom.putIfAbsent(next, last) == null) {
                    toVisit.add(next);
                }
            }
        }
        return List.of();
    }

    /**
     * Whether another transaction could be waiting for this one. None waits for the last in the
     * queue if it holds no lock, which spares most searches.
     */
    private boolean mayBlock(TransactionKey waiter) {
        return waiting.isEmpty()
                || !waiting.getLast().owner.equals(waiter)
                || held.stream().anyMatch(lock -> lock.owner.equals(waiter));
    }

    private record Kind(String target, boolean all, Mode mode) {
        static Kind of(Lock lock) {
            return new Kind(lock.target, lock.all, lock.mode);
        }
    }

    /**
     * A short stand-in for a long list of locks. It keeps two owners per kind of lock: if any such
     * lock blocks a request, one of those two does.
     */
    private static final class Sample {
        private final Map<Kind, List<Lock>> byKind = new LinkedHashMap<>();
        private final List<Lock> locks = new ArrayList<>();

        void add(Lock lock) {
            List<Lock> alike = byKind.computeIfAbsent(Kind.of(lock), _ -> new ArrayList<>());
            if (alike.size() < 2 && !alike.contains(lock)) {
                alike.add(lock);
                locks.add(lock);
            }
        }

        boolean blocks(Lock wanted) {
            return locks.stream().anyMatch(wanted::conflicts);
        }
    }

    /**
     * One search for a deadlock. Requests of one kind conflict with the same locks, so the search
     * reads the queue once for all of them.
     */
    private final class Search {
        private final TransactionKey start;
        private final Map<TransactionKey, Integer> queuePlaces = new LinkedHashMap<>();

        /** By kind of request, how many of the waiting locks were read. */
        private final Map<Kind, Integer> scannedByKind = new LinkedHashMap<>();

        Search(TransactionKey start) {
            this.start = start;
            for (int i = 0; i < waiting.size(); i++) {
                queuePlaces.put(waiting.get(i).owner, i);
            }
        }

        /**
         * The transactions that block this waiter, without some that this search has returned
         * before.
         */
        SortedSet<TransactionKey> furtherBlockers(TransactionKey waiter) {
            SortedSet<TransactionKey> blockers = new TreeSet<>();
            Integer place = queuePlaces.get(waiter);
            if (place == null) {
                return blockers;
            }
            Lock wanted = waiting.get(place);
            if (waiter.equals(start)) {
                // The start skips its own locks, which the others must find.
                return blockers(wanted);
            }
            Kind kind = Kind.of(wanted);
            if (scannedByKind.putIfAbsent(kind, 0) == null) {
                held.stream().filter(wanted::conflicts).forEach(lock -> blockers.add(lock.owner));
            }
            int from = scannedByKind.getOrDefault(kind, 0);
            if (from < place && !upgrades(wanted, held)) {
                scannedByKind.put(kind, place);
                waiting.subList(from, place).stream()
                        .filter(wanted::conflicts)
                        .forEach(lock -> blockers.add(lock.owner));
            }
            return blockers;
        }
    }

    /** The transactions for which a transaction waits. */
    SortedSet<TransactionKey> blockersOf(TransactionKey waiter) {
        SortedSet<TransactionKey> blockers = new TreeSet<>();
        waiting.stream()
                .filter(lock -> lock.owner.equals(waiter))
                .forEach(lock -> blockers.addAll(blockers(lock)));
        return blockers;
    }

    /** Releases all locks of a transaction, and returns the transactions that can continue. */
    List<TransactionKey> release(TransactionKey owner) {
        held.removeIf(lock -> lock.owner.equals(owner));
        waiting.removeIf(lock -> lock.owner.equals(owner));
        return grant();
    }

    /** Releases the read locks of a transaction, and returns the transactions that can continue. */
    List<TransactionKey> releaseReads(TransactionKey owner) {
        held.removeIf(lock -> lock.owner.equals(owner) && !lock.writes());
        return grant();
    }

    /**
     * Replaces a transaction's lock on all objects with a common beginning by locks on the objects
     * that it found, and returns the transactions that can continue.
     */
    List<TransactionKey> releaseCondition(TransactionKey owner, List<Action> found) {
        held.removeIf(lock -> lock.owner.equals(owner) && lock.all);
        found.stream()
                .filter(action -> action.kind() == Action.Kind.FOUND)
                .forEach(action -> held.add(new Lock(owner, action.key(), false, Mode.SHARED)));
        return grant();
    }

    private List<TransactionKey> grant() {
        List<TransactionKey> unblocked = new ArrayList<>();
        if (waiting.isEmpty()) {
            return unblocked;
        }
        Sample granted = new Sample();
        Map<TransactionKey, List<Lock>> byOwner = new LinkedHashMap<>();
        for (Lock lock : held) {
            granted.add(lock);
            byOwner.computeIfAbsent(lock.owner, _ -> new ArrayList<>()).add(lock);
        }
        Sample stillWaiting = new Sample();
        List<Lock> queue = List.copyOf(waiting);
        waiting.clear();
        for (Lock lock : queue) {
            if (granted.blocks(lock)
                    || (stillWaiting.blocks(lock)
                            && !upgrades(lock, byOwner.getOrDefault(lock.owner, List.of())))) {
                waiting.add(lock);
                stillWaiting.add(lock);
            } else {
                held.add(lock);
                granted.add(lock);
                unblocked.add(lock.owner);
            }
        }
        return unblocked;
    }

    List<Lock> held() {
        return List.copyOf(held);
    }

    List<Lock> waiting() {
        return List.copyOf(waiting);
    }
}
