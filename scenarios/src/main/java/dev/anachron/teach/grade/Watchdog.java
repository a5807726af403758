package dev.anachron.teach.grade;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Gives up a run if a handler never returns. The limit is a thousand times the usual duration. */
final class Watchdog {
    private static final long SECONDS = 120;

    private Watchdog() {}

    static <T> T of(Supplier<T> work) {
        FutureTask<T> task = new FutureTask<>(work::get);
        Thread thread = new Thread(task, "graded run");
        thread.setDaemon(true); // a thread cannot be stopped; this one ends with the program
        thread.start();
        try {
            return task.get(SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new NoEndException("a handler of the protocol does not return");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoEndException("the grading was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        }
    }
}
