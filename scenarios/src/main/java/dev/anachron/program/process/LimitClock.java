package dev.anachron.program.process;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The clock of the limits that stop hanging code. It follows real time, but slows down while other
 * processes take the processors, so that a busy machine makes no correct code hang. Only Linux
 * shows that.
 *
 * <p>Rejected: processor time, since code that sleeps or deadlocks would never reach its limit.
 */
public final class LimitClock {
    /** The clock counts ticks, so a suspended machine adds no time. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static volatile long nanos;

    static {
        new DaemonThreads("clock of limits").newThread(LimitClock::tick).start();
    }

    private LimitClock() {}

    /**
     * The time since the clock's first use. It moves twice a second, so it suits only limits of
     * whole seconds.
     */
    public static long nanos() {
        return nanos;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only this thread writes
    private static void tick() {
        long java = ProcessHandle.current().pid();
        ProcessorShare share =
                new ProcessorShare(TICK_NANOS * Runtime.getRuntime().availableProcessors());
        while (true) {
            Thread.interrupted(); // a pending interrupt would end each pause at once
            LockSupport.parkNanos(TICK_NANOS);
            try {
                nanos += (long)
                        (TICK_NANOS * share.of(Threads.living(new ArrayList<>(List.of(java)))));
            } catch (OutOfMemoryError e) {
                nanos += TICK_NANOS; // hanging code may fill the memory, and must still be stopped
            }
        }
    }
}
