package dev.anachron.cli.terminal;

import dev.anachron.base.SimTime;

import java.util.concurrent.TimeUnit;

/**
 * Shows on a terminal what a command is doing and for how long, once that takes over a second. It
 * has a thread of its own, since judging and writing cannot tell how far they are.
 */
public final class WorkLine implements AutoCloseable {

    private final Terminal terminal;
    private final long startNanos = System.nanoTime();
    private String activity;
    private boolean shown;
    private boolean closed;

    private WorkLine(Terminal terminal, String activity) {
        this.terminal = terminal;
        this.activity = activity;
    }

    /** Work that prints nothing. */
    public interface Work<T, E extends Exception> {
        T run() throws E;
    }

    /** Does the work, and shows its line if there is a terminal. */
    public static <T, E extends Exception> T during(
            Terminal terminal, String activity, Work<T, E> work) throws E {
        WorkLine line = onTerminal(terminal, activity);
        try {
            return work.run();
        } finally {
            line.close();
        }
    }

    static WorkLine onTerminal(Terminal terminal, String activity) {
        return terminal.colours()
                ? start(terminal, activity, ProgressLine.FIRST_NANOS, SimTime.SECOND)
                : new WorkLine(terminal, activity);
    }

    static WorkLine start(Terminal terminal, String activity, long firstNanos, long everyNanos) {
        WorkLine line = new WorkLine(terminal, activity);
        Thread thread = new Thread(() -> line.showUntilClosed(firstNanos, everyNanos), "progress");
        thread.setDaemon(true);
        thread.start();
        return line;
    }

    /**
     * Changes the text. The seconds are not reset, so that several short steps do not add up to a
     * long silence.
     */
    synchronized void next(String step) {
        activity = step;
    }

    private synchronized void showUntilClosed(long firstNanos, long everyNanos) {
        long dueNanos = firstNanos;
        try {
            while (!closed) {
                long elapsedNanos = System.nanoTime() - startNanos;
                if (elapsedNanos >= dueNanos) {
                    terminal.progress(activity + " … " + elapsedNanos / SimTime.SECOND + " s");
                    shown = true;
                    dueNanos = elapsedNanos + everyNanos;
                }
                TimeUnit.NANOSECONDS.timedWait(this, dueNanos - elapsedNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the line before other output. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        if (shown) {
            terminal.progress("");
        }
    }
}
