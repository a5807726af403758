package dev.anachron.protocol.primarybackup;

import org.jspecify.annotations.Nullable;

/**
 * Makes a backup ignore its restarted primary until the backup's next periodic attempt to connect
 * (PostgreSQL's wal_retrieve_retry_interval).
 */
final class Reconnection {
    private final long everyNanos;
    private @Nullable Incarnation lastPrimary;

    /**
     * When the backup last heard its primary, which is the moment of the crash within a heartbeat.
     */
    private long heardNanos;

    private long nextAttemptNanos = Long.MIN_VALUE;

    /** @param everyNanos 0 if the backup reconnects at once */
    Reconnection(long everyNanos) {
        this.everyNanos = everyNanos;
    }

    /** Whether the backup is connected to the sender of a message that arrives now. */
    boolean admits(Incarnation sender, long nowNanos) {
        if (everyNanos == 0) {
            return true;
        }
        if (lastPrimary == null || !lastPrimary.node().equals(sender.node())) {
            lastPrimary = sender;
            nextAttemptNanos = Long.MIN_VALUE;
        } else if (lastPrimary.precedes(sender)) {
            lastPrimary = sender;
            nextAttemptNanos = nowNanos + everyNanos - (nowNanos - heardNanos) % everyNanos;
        }
        if (nowNanos < nextAttemptNanos) {
            return false;
        }
        heardNanos = nowNanos;
        return true;
    }
}
