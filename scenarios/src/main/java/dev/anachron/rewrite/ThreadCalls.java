package dev.anachron.rewrite;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a rewritten library from starting threads. A pool is refused only at its first task, since
 * libraries often make one that they never use.
 */
public final class ThreadCalls {
    private ThreadCalls() {}

    static String starts(String call) {
        return "starts a thread (" + call + "); expected a task for the node's executor()";
    }

    @InsteadOf(Thread.class)
    public static void start(Thread thread) {
        Environment.refuse(starts("Thread.start"));
        thread.start();
    }

    private static ThreadFactory refusing(ThreadFactory factory) {
        return task -> {
            Environment.refuse(starts("in a pool"));
            return factory.newThread(task);
        };
    }

    /**
     * Stands for a new pool from {@link Executors}, most of which hide their factories of threads.
     */
    public static ScheduledExecutorService pool(ExecutorService unused) {
        unused.shutdown();
        return new ScheduledPool(1);
    }

    /** Stands for {@link ThreadPoolExecutor}. */
    public static class Pool extends ThreadPoolExecutor {
        public Pool(int core, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue) {
            this(core, most, idle, unit, queue, new AbortPolicy());
        }

        public Pool(
                int core,
                int most,
                long idle,
                TimeUnit unit,
                BlockingQueue<Runnable> queue,
                ThreadFactory factory) {
            this(core, most, idle, unit, queue, factory, new AbortPolicy());
        }

        public Pool(
                int core,
                int most,
                long idle,
                TimeUnit unit,
                BlockingQueue<Runnable> queue,
                RejectedExecutionHandler handler) {
            this(core, most, idle, unit, queue, Executors.defaultThreadFactory(), handler);
        }

        public Pool(
                int core,
                int most,
                long idle,
                TimeUnit unit,
                BlockingQueue<Runnable> queue,
                ThreadFactory factory,
                RejectedExecutionHandler handler) {
            super(core, most, idle, unit, queue, refusing(factory), handler);
        }
    }

    /** Stands for {@link ScheduledThreadPoolExecutor}. */
    public static class ScheduledPool extends ScheduledThreadPoolExecutor {
        public ScheduledPool(int core) {
            this(core, new AbortPolicy());
        }

        public ScheduledPool(int core, ThreadFactory factory) {
            this(core, factory, new AbortPolicy());
        }

        public ScheduledPool(int core, RejectedExecutionHandler handler) {
            this(core, Executors.defaultThreadFactory(), handler);
        }

        public ScheduledPool(int core, ThreadFactory factory, RejectedExecutionHandler handler) {
            super(core, refusing(factory), handler);
        }
    }
}
