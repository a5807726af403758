package dev.anachron.cli.search;

import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.ShutdownHook;
import dev.anachron.result.WholeFile;
import dev.anachron.search.shrink.Shrink;

import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Shows the progress of a search for a smaller scenario as a bar. If the search is interrupted, it
 * writes the smallest scenario so far to a file.
 */
final class ShrinkProgress implements Shrink.Watcher, AutoCloseable {
    private final Terminal terminal;
    private final int budget;
    private final Path file;
    private final ProgressLine line;
    private final ShutdownHook onInterrupt;
    private volatile Supplier<String> smallest = () -> "";

    /** @param file the file for the smallest scenario so far, after an interruption */
    ShrinkProgress(Terminal terminal, int budget, Path file) {
        this.terminal = terminal;
        this.budget = budget;
        this.file = file;
        this.line = new ProgressLine(terminal);
        this.onInterrupt = ShutdownHook.add(this::saveSmallest);
    }

    @Override
    public void tried(int runs, Supplier<String> found) {
        smallest = found;
        line.update(
                runs,
                budget,
                () -> runs
                        + " scenarios tried of at most " + budget + ", the smallest has "
                        + found.get().lines().count() + " lines");
    }

    private void saveSmallest() {
        String yaml = smallest.get();
        if (!yaml.isEmpty()) {
            try {

                terminal.remark(
                        "\nThe smallest scenario so far: " + WholeFile.add(file, Content.of(yaml)));
            } catch (CannotWriteException e) {
                terminal.remark("\n" + e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        if (onInterrupt.remove()) {
            line.erase();
        }
    }
}
