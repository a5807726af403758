package dev.anachron.wasm;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs work on a thread of its own, but only while a caller waits in {@link #resume}. The work
 * hands control back with {@link #pause}, so the two threads never run at the same time.
 */
final class Coroutine {
    /** A large stack, for deeply recursive programs. */
    private static final long STACK_BYTES = 64L << 20;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Thread thread;
    private volatile boolean running;
    private volatile boolean ended;
    private volatile @Nullable Thread caller;

    /** Ends the work from within. */
    private static final class EndedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        EndedException() {
            super("the run is over", null, false, false);
        }
    }

    Coroutine(String name, Runnable work) {
        this.thread = new Thread(null, () -> run(work), name, STACK_BYTES);
        thread.setDaemon(true);
    }

    private void run(Runnable work) {
        try {
            work.run();
        } catch (EndedException e) {
            // end() was called
        } finally {
            wakeCaller();
        }
    }

    /**
     * Runs the work until it pauses or is done; false if it still runs after this much processor
     * time.
     */
    boolean resume(long patienceNanos) {
        long endNanos = usedNanos() + patienceNanos;
        caller = Thread.currentThread();
        running = true;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            LockSupport.unpark(thread);
        }
        while (running) {
            long leftNanos = endNanos - usedNanos();
            if (leftNanos <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(this, leftNanos);
        }
        return true;
    }

    /**
     * The work's processor time. The work cannot block, so this time reveals every hang, and does
     * not grow on a busy machine.
     */
    private long usedNanos() {
        return Math.max(0, THREADS.getThreadCpuTime(thread.threadId()));
    }

    /** Waits, as a part of the work, for the next {@link #resume}. */
    void pause() {
        wakeCaller();
        while (!running) {
            if (ended) {
                throw new EndedException();
            }
            LockSupport.park(this);
        }
    }

    private void wakeCaller() {
        running = false;
        LockSupport.unpark(caller);
    }

    /** Ends the work, whether it is running or paused. */
    void end() {
        ended = true;
        thread.interrupt();
    }
}
