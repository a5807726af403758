package dev.anachron.cli.search;

import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.WholeFile;
import dev.anachron.search.shrink.Shrink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Shows the progress of a search for a smaller scenario as a bar. If the search is interrupted, it
 * writes the smallest scenario so far to a file.
 */
final class ShrinkProgress implements Shrink.Watcher, AutoCloseable {
    private static final long NOW_AND_THEN_NANOS = 200_000_000;

    private final Terminal terminal;
    private final int budget;
    private final Path file;
    private final Thread keeper = new Thread(this::keep, "keep the smallest");
    private volatile Supplier<String> smallest = () -> "";
    private long shownNanos = System.nanoTime() - NOW_AND_THEN_NANOS;

    /**
     * Prepares the output.
     *
     * @param file the file for the smallest scenario so far, after an interruption
     */
    ShrinkProgress(Terminal terminal, int budget, Path file) {
        this.terminal = terminal;
        this.budget = budget;
        this.file = file;
        Runtime.getRuntime().addShutdownHook(keeper);
    }

    @Override
    public void tried(int runs, Supplier<String> found) {
        smallest = found;
        long nowNanos = System.nanoTime();
        if (terminal.colours() && nowNanos - shownNanos > NOW_AND_THEN_NANOS) {
            shownNanos = nowNanos;
            terminal.progress(ProgressLine.bar(runs, budget) + " " + runs
                    + " scenarios tried of at most " + budget + ", the smallest has "
                    + found.get().lines().count() + " lines");
        }
    }

    private void keep() {
        String yaml = smallest.get();
        if (!yaml.isEmpty()) {
            try {
                Files.createDirectories(
                        Objects.requireNonNull(file.toAbsolutePath().getParent()));
                WholeFile.at(file).write(Content.of(yaml));
                terminal.err().println("\nThe smallest scenario so far: " + file);
                terminal.err().flush();
            } catch (CannotWriteException | IOException e) {
                terminal.err().println("\n" + e.getMessage());
                terminal.err().flush();
            }
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(keeper);
        if (terminal.colours()) {
            terminal.progress("");
        }
    }
}
