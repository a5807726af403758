package dev.anachron.protocol.primarybackup;

import org.jspecify.annotations.Nullable;

/** A backup's attempts to reach its primary after a crash (PostgreSQL's wal_retrieve_retry_interval). */
final class Reconnection {
    private final long everyNanos;
    private @Nullable Incarnation latest;

    /** When the backup last heard its primary, which is the moment of the crash within a heartbeat. */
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
        if (latest == null || !latest.node().equals(sender.node())) {
            latest = sender;
            nextAttemptNanos = Long.MIN_VALUE;
        } else if (latest.precedes(sender)) {
            latest = sender;
            nextAttemptNanos = nowNanos + everyNanos - (nowNanos - heardNanos) % everyNanos;
        }
        if (nowNanos < nextAttemptNanos) {
            return false;
        }
        heardNanos = nowNanos;
        return true;
    }
}
