package dev.anachron.host;

import dev.anachron.base.Description;
import dev.anachron.rewrite.Environment;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The executor of a hosted library: one thread in virtual time, made of a node's timers. An
 * exception of a {@link Runnable} counts as a failure of the node, since libraries rarely look into
 * its future. That of a {@link Callable} stays in its future.
 */
final class Scheduler extends AbstractExecutorService implements ScheduledExecutorService {
    private static final Timer NEXT_TASK = new Due("NextTask", 0);

    /** Libraries say "never" with the largest number, which would overflow a moment. */
    private static final long LONGEST_NANOS = TimeUnit.DAYS.toNanos(3650);

    private final Outbox out;
    private final LocalClock clock;
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final Map<Timer, Task<?>> waiting = new LinkedHashMap<>();
    private long taskCount;
    private boolean shutDown;

    private record Due(String name, long number) implements Timer {
        @Override
        public void describe(Description to) {
            to.word(name);
        }
    }

    Scheduler(Outbox out, LocalClock clock) {
        this.out = out;
        this.clock = clock;
    }

    void onTimer(Timer timer) {
        Task<?> task = waiting.remove(timer);
        if (task != null) {
            ready.add(task);
        }
    }

    void runNext() {
        Runnable task = ready.poll();
        if (task != null) {
            task.run();
        }
        if (!ready.isEmpty()) {
            out.setTimer(NEXT_TASK, 0);
        }
    }

    private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
        private final Timer timer;

        /**
         * Computes the next due time of a periodic task from the last one; null if the task runs
         * once.
         */
        private final @Nullable LongUnaryOperator nextDue;

        private final boolean hasResult;
        private long dueNanos;

        Task(Object code, Callable<V> callable, @Nullable LongUnaryOperator nextDue) {
            super(callable);
            // The name of a lambda's class differs between processes.
            Class<?> type = code.getClass();
            boolean named = !type.isSynthetic() && !type.isAnonymousClass();
            this.timer = new Due(named ? type.getSimpleName() : "Task", ++taskCount);
            this.nextDue = nextDue;
            this.hasResult = code.equals(callable);
        }

        Task<V> at(long nanos) {
            waitUntil(nanos);
            return this;
        }

        private void waitUntil(long nanos) {
            dueNanos = nanos;
            waiting.put(timer, this);
            out.setTimer(timer, Math.max(0, nanos - clock.nowNanos()));
        }

        @Override
        public void run() {
            if (nextDue == null) {
                super.run();
            } else if (runAndReset() && !shutDown) {
                waitUntil(nextDue.applyAsLong(dueNanos));
            }
        }

        @Override
        protected void setException(Throwable thrown) {
            super.setException(thrown);
            if (thrown instanceof Error error) {
                throw error;
            } else if (!hasResult && thrown instanceof RuntimeException exception) {
                throw exception;
            }
            Environment.log("warn", () -> "A task has left an exception in its future", thrown);
        }

        @Override
        public boolean cancel(boolean interrupt) {
            if (waiting.remove(timer) != null) {
                out.cancelTimer(timer);
            }
            return super.cancel(false); // the thread is that of the simulation
        }

        @Override
        public V get() throws InterruptedException, ExecutionException {
            if (!isDone()) {
                throw blocked();
            }
            return super.get();
        }

        @Override
        public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
            return get();
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - clock.nowNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(
                    getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    private static IllegalStateException blocked() {
        return new IllegalStateException(
                "it waits for a task that can only run on the same thread");
    }

    private long dueAfter(long delay, TimeUnit unit) {
        rejectIfShutDown();
        return clock.nowNanos() + nanos(Math.max(0, delay), unit);
    }

    private static long nanos(long time, TimeUnit unit) {
        return Math.min(unit.toNanos(time), LONGEST_NANOS);
    }

    private static long periodNanos(long period, TimeUnit unit) {
        if (period <= 0) {
            throw new IllegalArgumentException(
                    "the period is " + period + "; expected more than 0");
        }
        return nanos(period, unit);
    }

    private void rejectIfShutDown() {
        if (shutDown) {
            throw new RejectedExecutionException("the executor was shut down");
        }
    }

    @Override
    public void execute(Runnable task) {
        rejectIfShutDown();
        ready.add(task);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Runnable task, T result) {
        return new Task<>(task, Executors.callable(task, result), null);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new Task<>(task, task, null);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return new Task<>(task, Executors.callable(task), null).at(dueAfter(delay, unit));
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        return new Task<>(task, task, null).at(dueAfter(delay, unit));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
            Runnable task, long first, long period, TimeUnit unit) {
        long periodNanos = periodNanos(period, unit);
        return new Task<>(task, Executors.callable(task), due -> due + periodNanos)
                .at(dueAfter(first, unit));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
            Runnable task, long first, long delay, TimeUnit unit) {
        long delayNanos = periodNanos(delay, unit);
        return new Task<>(task, Executors.callable(task), due -> clock.nowNanos() + delayNanos)
                .at(dueAfter(first, unit));
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> some) {
        throw blocked();
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> some, long timeout, TimeUnit unit) {
        throw blocked();
    }

    @Override
    public void shutdown() {
        shutDown = true;
        waiting.values().stream()
                .filter(task -> task.nextDue != null)
                .toList()
                .forEach(task -> task.cancel(false));
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutDown = true;
        waiting.keySet().forEach(out::cancelTimer);
        ready.addAll(waiting.values());
        List<Runnable> unstarted = List.copyOf(ready);
        ready.clear();
        waiting.clear();
        return unstarted;
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown && ready.isEmpty() && waiting.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isTerminated();
    }
}
