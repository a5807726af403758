package dev.anachron.cli.terminal;

import dev.anachron.base.SimTime;

import java.util.function.Supplier;

/** Shows a bar on standard error, if there is a terminal and the work takes over a second. */
public final class ProgressLine {
    /** Shorter work shows no progress. */
    static final long FIRST_NANOS = SimTime.SECOND;

    private static final int WIDTH = 24;
    private static final long EVERY_NANOS = SimTime.millis(200);

    private final Terminal terminal;
    private final long startNanos;
    private long dueNanos = FIRST_NANOS;

    public ProgressLine(Terminal terminal) {
        this(terminal, System.nanoTime());
    }

    ProgressLine(Terminal terminal, long startNanos) {
        this.terminal = terminal;
        this.startNanos = startNanos;
    }

    public long elapsedNanos() {
        return Math.max(1, System.nanoTime() - startNanos);
    }

    public double perSecond(long count) {
        return count * 1e9 / elapsedNanos();
    }

    /** Shows a bar, unless the last one is recent. */
    public void update(long done, long all, Supplier<String> text) {
        if (terminal.colours() && elapsedNanos() > dueNanos) {
            dueNanos = elapsedNanos() + EVERY_NANOS;
            int full = (int) (WIDTH * done / Math.max(1, all));
            terminal.progress("█".repeat(full) + "░".repeat(WIDTH - full) + " " + text.get());
        }
    }

    /** The part with this index, from 0, begins. */
    public void starts(int index, int count, String name) {
        update(index, count, () -> (index + 1) + "/" + count + " " + name);
    }

    /** Removes the bar before other output. */
    public void erase() {
        if (dueNanos > FIRST_NANOS) {
            terminal.progress("");
        }
    }
}
