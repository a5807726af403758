package dev.anachron.search.hunt;

import dev.anachron.program.DaemonThreads;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Stops waiting for a run before the hunt if a handler never returns. The hunt itself then reports that. */
final class Watchdog {
    static final int PATIENCE_SECONDS = 15;

    private Watchdog() {}

    /** The result of a task that calls its argument before each event; empty if it was given up. */
    static <T> Optional<T> over(Function<LongConsumer, T> task) {
        AtomicInteger idleSeconds = new AtomicInteger();
        FutureTask<T> future = new FutureTask<>(() -> task.apply(events -> idleSeconds.lazySet(0)));
        new DaemonThreads("calm run").newThread(future).start();
        while (idleSeconds.get() < PATIENCE_SECONDS && !Thread.currentThread().isInterrupted()) {
            try {
                return Optional.of(future.get(1, TimeUnit.SECONDS));
            } catch (TimeoutException e) {
                idleSeconds.incrementAndGet();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (RuntimeException) Objects.requireNonNull(e.getCause());
            }
        }
        return Optional.empty();
    }
}
