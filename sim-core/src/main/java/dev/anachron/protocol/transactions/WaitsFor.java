package dev.anachron.protocol.transactions;

import dev.anachron.protocol.transactions.Locks.Lock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which transaction waits for which at one moment. {@link DeadlockDetector} compares two such
 * graphs to see whose wait has changed. The edges are not listed, since a long queue has one for
 * each pair.
 */
final class WaitsFor {
    private static final Owner ABSENT = new Owner();

    private final List<Lock> waiting;
    private final Map<TransactionKey, Owner> owners = new LinkedHashMap<>();

    private static final class Owner {
        final List<Lock> held = new ArrayList<>();

        @Nullable
        Lock wanted;

        int place;
    }

    WaitsFor(Locks locks) {
        this.waiting = locks.waiting();
        if (waiting.isEmpty()) {
            return;
        }
        locks.held().forEach(lock -> add(lock.owner()).held.add(lock));
        for (int i = 0; i < waiting.size(); i++) {
            Owner owner = add(waiting.get(i).owner());
            owner.wanted = waiting.get(i);
            owner.place = i;
        }
    }

    private Owner add(TransactionKey key) {
        return owners.computeIfAbsent(key, _ -> new Owner());
    }

    private Owner owner(TransactionKey key) {
        return owners.getOrDefault(key, ABSENT);
    }

    /** The transactions that wait no longer, in the order of their keys. */
    List<TransactionKey> endedSince(WaitsFor before) {
        return before.waiting.stream()
                .map(Lock::owner)
                .filter(key -> owner(key).wanted == null)
                .sorted()
                .toList();
    }

    /**
     * The transactions that have begun to wait, or wait for others than before, in the order of the
     * queue.
     */
    List<TransactionKey> changedSince(WaitsFor before) {
        Set<TransactionKey> all = new LinkedHashSet<>(owners.keySet());
        all.addAll(before.owners.keySet());
        Set<TransactionKey> moved = movedSince(before, all);
        return waiting.stream()
                .map(Lock::owner)
                .filter(waiter -> before.owner(waiter).wanted == null
                        || (moved.contains(waiter) ? all : moved)
                                .stream()
                                        .anyMatch(other -> waitsFor(waiter, other)
                                                != before.waitsFor(waiter, other)))
                .toList();
    }

    /**
     * The transactions that now have other locks, or are further back in the queue. The edges among
     * the rest are as before.
     */
    private Set<TransactionKey> movedSince(WaitsFor before, Set<TransactionKey> all) {
        Set<TransactionKey> moved = new LinkedHashSet<>();
        for (TransactionKey key : all) {
            Owner now = owner(key);
            Owner old = before.owner(key);
            if (!now.held.equals(old.held) || !Objects.equals(now.wanted, old.wanted)) {
                moved.add(key);
            }
        }
        int lastPlace = -1;
        for (Lock lock : waiting) {
            int place = before.owner(lock.owner()).place;
            if (place < lastPlace) {
                moved.add(lock.owner());
            } else if (!moved.contains(lock.owner())) {
                lastPlace = place;
            }
        }
        return moved;
    }

    private boolean waitsFor(TransactionKey waiter, TransactionKey other) {
        Owner waiterLocks = owner(waiter);
        Owner blocker = owner(other);
        Lock wanted = waiterLocks.wanted;
        return wanted != null
                && (blocker.held.stream().anyMatch(wanted::conflicts)
                        || (blocker.wanted != null
                                && blocker.place < waiterLocks.place
                                && wanted.conflicts(blocker.wanted)
                                && !Locks.upgrades(wanted, waiterLocks.held)));
    }
}
