package dev.anachron.rewrite;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Replaces Java's blocking calls in a rewritten library. A call goes through if it need not wait,
 * and is refused if it would block the simulation.
 */
public final class BlockingCalls {
    private static final long LOCK_SECONDS = 5;

    private BlockingCalls() {}

    static String blocks(String call) {
        return "blocks in " + call
                + ", and nothing else can run meanwhile; expected a later task for the node's executor()";
    }

    private static void refuseIf(boolean waits, String call) {
        if (waits) {
            Environment.refuse(blocks(call));
        }
    }

    /**
     * Whether a future of Java's would block. A library's own future blocks by some other call,
     * which is rewritten, too.
     */
    private static boolean waits(Future<?> future) {
        return (future instanceof CompletableFuture
                        || future instanceof FutureTask
                        || future instanceof ForkJoinTask)
                && !future.isDone();
    }

    @InsteadOf(Future.class)
    public static <T> T get(Future<T> future) throws InterruptedException, ExecutionException {
        refuseIf(waits(future), "Future.get");
        return future.get();
    }

    @InsteadOf(Future.class)
    public static <T> T get(Future<T> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        refuseIf(timeout > 0 && waits(future), "Future.get");
        return future.get(timeout, unit);
    }

    @InsteadOf(CompletableFuture.class)
    public static <T> T join(CompletableFuture<T> future) {
        refuseIf(waits(future), "CompletableFuture.join");
        return future.join();
    }

    @InsteadOf(CountDownLatch.class)
    public static void await(CountDownLatch latch) throws InterruptedException {
        refuseIf(latch.getCount() > 0, "CountDownLatch.await");
        latch.await();
    }

    @InsteadOf(CountDownLatch.class)
    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit)
            throws InterruptedException {
        refuseIf(timeout > 0 && latch.getCount() > 0, "CountDownLatch.await");
        return latch.await(timeout, unit);
    }

    @InsteadOf(BlockingQueue.class)
    public static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
        refuseIf(queue.isEmpty(), "BlockingQueue.take");
        return queue.take();
    }

    @InsteadOf(BlockingQueue.class)
    public static <T> @Nullable T poll(BlockingQueue<T> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        refuseIf(timeout > 0 && queue.isEmpty(), "BlockingQueue.poll");
        return queue.poll(timeout, unit);
    }

    @InsteadOf(BlockingQueue.class)
    public static <T> void put(BlockingQueue<T> queue, T item) throws InterruptedException {
        refuseIf(queue.remainingCapacity() == 0, "BlockingQueue.put");
        queue.put(item);
    }

    /**
     * Another run of this process may hold a static lock for a moment, so only a long wait is
     * refused.
     */
    @InsteadOf(Lock.class)
    @SuppressWarnings("LockNotBeforeTry") // its caller unlocks
    public static void lock(Lock lock) {
        try {
            if (lock.tryLock() || lock.tryLock(LOCK_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
            Environment.refuse(blocks("Lock.lock"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (UnsupportedOperationException e) {
            // Such a lock of the library itself waits by a call that is rewritten, too.
        }
        lock.lock();
    }

    @InsteadOf(Semaphore.class)
    public static void acquire(Semaphore semaphore) throws InterruptedException {
        acquire(semaphore, 1);
    }

    @InsteadOf(Semaphore.class)
    public static void acquire(Semaphore semaphore, int permits) throws InterruptedException {
        refuseIf(semaphore.availablePermits() < permits, "Semaphore.acquire");
        semaphore.acquire(permits);
    }

    @InsteadOf(Semaphore.class)
    public static void acquireUninterruptibly(Semaphore semaphore) {
        refuseIf(semaphore.availablePermits() < 1, "Semaphore.acquire");
        semaphore.acquireUninterruptibly();
    }
}
