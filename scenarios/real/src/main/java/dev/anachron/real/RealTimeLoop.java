package dev.anachron.real;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.SteppedRun;
import dev.anachron.spi.Message;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Advances a run by the machine's clock, and lets other threads add events. An event never happens
 * before its time, so the recorded interval of an operation contains the real one, however busy the
 * machine is.
 */
final class RealTimeLoop {
    private static final long TICK_NANOS = SimTime.micros(200);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition added = lock.newCondition();
    private final SteppedRun run;
    private long originNanos = System.nanoTime();
    private boolean stopped;
    private long lateNanos;
    private @Nullable Throwable failure;

    /** What servers send each other, as the network's rules see it. */
    private record Bytes() implements Message {
        @Override
        public void describe(Description to) {
            to.word("Bytes");
        }
    }

    RealTimeLoop(SteppedRun run) {
        this.run = run;
    }

    Run run() throws ExecutionException, InterruptedException {
        lock.lock();
        try {
            originNanos = System.nanoTime();
            while (!run.isOver()) {
                lateNanos = Math.max(lateNanos, nowNanos() - run.nowNanos());
                run.advanceTo(nowNanos());
                added.awaitNanos(TICK_NANOS);
                if (failure != null) {
                    throw new ExecutionException(failure);
                }
            }
            return run.finish();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the run without a result, after an error of our own on another thread. */
    void fail(Throwable error) {
        atomically(() -> failure = failure == null ? error : failure);
    }

    /** The longest time for which the run was behind the machine's clock. */
    long lateNanos() {
        return lateNanos;
    }

    private long nowNanos() {
        return stopped ? run.nowNanos() : Math.max(run.nowNanos(), System.nanoTime() - originNanos);
    }

    /** Schedules an action on the loop's thread. */
    void after(long nanos, Runnable action) {
        atomically(() -> run.at(SimTime.plus(nowNanos(), nanos), action));
    }

    /** Does something on the calling thread while no event happens. */
    void atomically(Runnable step) {
        lock.lock();
        try {
            step.run();
            added.signal();
        } finally {
            lock.unlock();
        }
    }

    void deliver(NodeId node, Message message) {
        after(0, () -> run.deliver(node, message));
    }

    long transitNanos(NodeId from, NodeId to) {
        lock.lock();
        try {
            return from.equals(to) ? 0 : run.transitNanos(from, to, new Bytes());
        } finally {
            lock.unlock();
        }
    }

    /** Stops the clock within an event, until a condition holds. */
    void stopUntil(BooleanSupplier done) {
        stopped = true;
        try {
            while (!done.getAsBoolean()) {
                added.awaitNanos(SimTime.MILLI);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            originNanos = System.nanoTime() - run.nowNanos();
            stopped = false;
        }
    }
}
