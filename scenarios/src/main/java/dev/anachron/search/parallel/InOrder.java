package dev.anachron.search.parallel;

import dev.anachron.program.process.DaemonThreads;
import dev.anachron.program.process.LimitClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes numbered tasks on several threads, and passes their results on in the order of the
 * numbers. Only a few tasks may be ahead of the slowest one, so memory does not grow with their
 * number. A task that takes too long is given up, with its thread.
 *
 * @param <T> a task
 * @param <R> the result of a task
 */
public final class InOrder<T, R> {
    /** The number of tasks by which a thread may be ahead. */
    private static final int AHEAD = 8;

    private static final long POLL_MILLIS = 200;

    private final LongFunction<T> tasks;
    private final Work<T, R> work;
    private final int jobs;
    private final SortedMap<Long, R> finished = new TreeMap<>();
    private final SortedMap<Long, Long> startNanos = new TreeMap<>();
    private long next;
    private long nextToPass;
    private long end;
    private @Nullable Throwable failure;

    /** Executes tasks. Several threads may use it. */
    public interface Work<T, R> {
        R result(T task);

        /** The result for a task that was given up. */
        R givenUp(T task);

        /** The time on the {@link LimitClock} that a task may take. */
        long patienceNanos();

        /**
         * Whether a task has made progress since this was last asked. Then it gets that time again.
         */
        default boolean progresses(T task) {
            return false;
        }
    }

    /** Receives the results in order. */
    @FunctionalInterface
    public interface Sink<R> {
        /** Receives a result; returns whether to continue. */
        boolean take(long task, R result);
    }

    /** Prepares the work on the tasks that a function gives for their numbers. */
    public InOrder(int jobs, LongFunction<T> tasks, Work<T, R> work) {
        this.tasks = tasks;
        this.jobs = jobs;
        this.work = work;
    }

    /**
     * Executes the tasks from one number to before another one, or until the sink needs no more.
     */
    public void run(long from, long until, Sink<R> sink) throws InterruptedException {
        synchronized (this) {
            next = from;
            nextToPass = from;
            end = until;
        }
        for (int i = 0; i < jobs; i++) {
            startWorker();
        }
        boolean more = true;
        for (long task = from; task < until && more; task++) {
            more = sink.take(task, await(task));
        }
        synchronized (this) {
            end = 0;
            notifyAll();
        }
    }

    /** The finished results that were not passed on yet, in order. */
    public synchronized List<R> beyond() {
        return new ArrayList<>(finished.values());
    }

    private void startWorker() {
        new DaemonThreads("sweep").newThread(this::workLoop).start();
    }

    private void workLoop() {
        try {
            for (long task = claim(); task >= 0; task = claim()) {
                if (!complete(task, work.result(tasks.apply(task)))) {
                    return; // it was given up, and another thread has replaced it
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            synchronized (this) {
                failure = e;
                notifyAll();
            }
        }
    }

    private synchronized long claim() throws InterruptedException {
        while (next < end && next >= nextToPass + (long) AHEAD * jobs) {
            wait();
        }
        if (next >= end) {
            return -1;
        }
        startNanos.put(next, LimitClock.nanos());
        return next++;
    }

    private synchronized boolean complete(long task, R result) {
        if (startNanos.remove(task) == null) {
            return false;
        }
        finished.put(task, result);
        notifyAll();
        return true;
    }

    private synchronized R await(long task) throws InterruptedException {
        while (!finished.containsKey(task)) {
            if (failure != null) {
                throw failure instanceof EngineException engineError
                        ? engineError
                        : new IllegalStateException("a worker died", failure);
            }
            wait(POLL_MILLIS);
            giveUp();
        }
        R result = finished.remove(task);
        nextToPass = task + 1;
        notifyAll();
        return Objects.requireNonNull(result);
    }

    /**
     * Gives up tasks that take too long. Simulations end themselves before that, so this limit is a
     * little higher.
     */
    private void giveUp() {
        long deadline = LimitClock.nanos() - work.patienceNanos();
        List<Long> late = startNanos.entrySet().stream()
                .filter(begun -> begun.getValue() - deadline < 0)
                .map(Map.Entry::getKey)
                .toList();
        for (long task : late) {
            if (work.progresses(tasks.apply(task))) {
                startNanos.put(task, LimitClock.nanos());
            } else {
                complete(task, work.givenUp(tasks.apply(task)));
                startWorker();
            }
        }
    }
}
