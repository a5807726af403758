package dev.anachron.run.bounded;

import dev.anachron.base.SimTime;
import dev.anachron.program.process.DaemonThreads;
import dev.anachron.program.process.LimitClock;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Stops waiting for work that makes no progress, such as a run in which a handler never returns.
 */
public final class Watchdog {
    public static final int PATIENCE_SECONDS = 15;
    public static final String STOOD_STILL = "virtual time has stood still for " + PATIENCE_SECONDS
            + " s of real time; does a handler loop for ever?";

    private static final long LOOK_MILLIS = 200;

    private Watchdog() {}

    /** The result of a task that calls its argument before each event; empty if it was given up. */
    public static <T> Optional<T> over(Function<LongConsumer, T> task) {
        return over(PATIENCE_SECONDS, task);
    }

    /**
     * Watches a task with a patience of so many seconds on the {@link LimitClock}; empty if the
     * task was given up.
     */
    public static <T> Optional<T> over(int seconds, Function<LongConsumer, T> task) {
        AtomicLong aliveAtNanos = new AtomicLong(LimitClock.nanos());
        FutureTask<T> future = new FutureTask<>(
                () -> task.apply(events -> aliveAtNanos.lazySet(LimitClock.nanos())));
        new DaemonThreads("watched").newThread(future).start();
        while (LimitClock.nanos() - aliveAtNanos.get() <= SimTime.seconds(seconds)
                && !Thread.currentThread().isInterrupted()) {
            try {
                return Optional.of(future.get(LOOK_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                // The loop decides whether to wait on.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (RuntimeException) Objects.requireNonNull(e.getCause());
            }
        }
        future.cancel(true);
        return Optional.empty();
    }
}
