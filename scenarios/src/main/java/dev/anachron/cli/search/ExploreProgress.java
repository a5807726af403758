package dev.anachron.cli.search;

import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.search.explore.Explorer;

import java.util.Locale;

/**
 * Shows the progress of a search through all states as a bar. A full bar means that the search
 * gives up.
 */
final class ExploreProgress implements Explorer.Watcher, AutoCloseable {
    private static final long NOW_AND_THEN_NANOS = 200_000_000;
    private static final double NANOS_IN_SECOND = 1e9;

    private final Terminal terminal;
    private final int most;
    private final long begunNanos = System.nanoTime();
    private long shownNanos = begunNanos;

    ExploreProgress(Terminal terminal, int most) {
        this.terminal = terminal;
        this.most = most;
    }

    @Override
    public void met(int states, int open, int depth) {
        long nowNanos = System.nanoTime();
        if (terminal.colours() && nowNanos - shownNanos > NOW_AND_THEN_NANOS) {
            shownNanos = nowNanos;
            double rate = states * NANOS_IN_SECOND / (nowNanos - begunNanos);
            terminal.progress(ProgressLine.bar(states, most) + " "
                    + String.format(
                            Locale.ROOT,
                            "%d states, %.0f a second, %d steps deep, %d to go on from",
                            states,
                            rate,
                            depth,
                            open));
        }
    }

    @Override
    public void close() {
        new ProgressLine(terminal, 1).erase();
    }
}
