package dev.anachron.protocol.transactions;

import dev.anachron.protocol.transactions.Locks.Lock;
import dev.anachron.protocol.transactions.TransactionTimer.DeadlockTimeout;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Settings;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides when a waiting transaction looks for a deadlock on its node, and which transaction is
 * aborted. One search per wait is enough, since the wait that closes a cycle has its search still
 * ahead.
 */
final class DeadlockDetector {
    private final long timeoutNanos;
    private final boolean abortsSmallest;
    /** The waits when the timers were last set. */
    private WaitsFor timedWaits = new WaitsFor(new Locks());

    DeadlockDetector(Settings settings) {
        this.timeoutNanos = settings.duration("deadlock-timeout", 0);
        this.abortsSmallest = settings.choice("deadlock-victim").equals("smallest");
    }

    boolean searchesAtOnce() {
        return timeoutNanos == 0;
    }

    /**
     * Restarts the timer of each transaction whose blockers have changed. PostgreSQL waits for a
     * transaction, not for a row. So a wait begins again when one ahead of it ends.
     */
    void updateTimers(Locks locks, Outbox out) {
        if (searchesAtOnce()) {
            return;
        }
        WaitsFor waits = new WaitsFor(locks);
        waits.changedSince(timedWaits)
                .forEach(key -> out.setTimer(new DeadlockTimeout(key), timeoutNanos));
        waits.endedSince(timedWaits).forEach(ended -> out.cancelTimer(new DeadlockTimeout(ended)));
        timedWaits = waits;
    }

    /**
     * The transaction to abort if this one is in a deadlock. Among equals it is the waiter itself.
     */
    Optional<Branch> victim(
            TransactionKey waiter, Locks locks, Map<TransactionKey, Branch> branches) {
        Branch victim = null;
        for (TransactionKey ticket : locks.deadlock(waiter)) {
            Branch branch = Objects.requireNonNull(branches.get(ticket));
            if (victim == null || (abortsSmallest && size(branch, locks) < size(victim, locks))) {
                victim = branch;
            }
        }
        return Optional.ofNullable(victim);
    }

    /**
     * InnoDB's TRX_WEIGHT counts writes and locks, and keeps the locks of one mode on a page as
     * one.
     */
    private static long size(Branch branch, Locks locks) {
        return branch.writes.size()
                + locks.held().stream()
                        .filter(lock -> lock.owner().equals(branch.ticket))
                        .map(Lock::mode)
                        .distinct()
                        .count();
    }
}
