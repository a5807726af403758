package dev.anachron.program.process;

import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a run from going faster than the machine's clock, so that a program's own timers fire
 * before it is judged.
 */
public final class RealTime {
    /** How often a program is asked whether a timer has made it write something. */
    public static final long POLL_NANOS = 5_000_000;

    /**
     * A run that is further behind does not hurry to catch up, since its programs' timers would
     * then come late.
     */
    private static final long BEHIND_AT_MOST = 4 * POLL_NANOS;

    private long offsetNanos;

    /** Ties the run to real time from this moment on. */
    public RealTime(long nowNanos) {
        this.offsetNanos = System.nanoTime() - nowNanos;
    }

    /** Waits until this moment of the run has come. */
    public void await(long nowNanos) {
        long earlyNanos = nowNanos + offsetNanos - System.nanoTime();
        if (earlyNanos > 0) {
            LockSupport.parkNanos(Math.min(earlyNanos, POLL_NANOS));
        } else if (-earlyNanos > BEHIND_AT_MOST) {
            offsetNanos += -earlyNanos - BEHIND_AT_MOST;
        }
    }
}
