package dev.anachron.cli.search;

import dev.anachron.base.SimTime;
import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.WholeFile;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.HuntStatistics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Shows the progress of a hunt. If it is interrupted, it writes the scenario of each finding, as small as it is by then. */
final class HuntProgress implements Hunt.Watcher, AutoCloseable {

    private static final long ON_TERMINAL_NANOS = 200_000_000;
    private static final long IN_LOG_NANOS = SimTime.seconds(10);

    private final Terminal terminal;
    private final Hunt.Budget budget;
    private final Path folder;
    private final Thread keeper = new Thread(this::keep, "keep the findings");
    private final long begunNanos = System.nanoTime();

    /** The findings that are in no result yet. */
    private final Map<FailedRun, Supplier<String>> unwritten = new LinkedHashMap<>();

    private long shownNanos = begunNanos;
    private long started;
    private long counted;
    private int states;
    private int findings;
    private boolean searches = true;

    /**
     * Prepares the output.
     *
     * @param folder the result; after an interruption, the scenarios are beside it
     */
    HuntProgress(Terminal terminal, Hunt.Budget budget, Path folder) {
        this.terminal = terminal;
        this.budget = budget;
        this.folder = folder.toAbsolutePath().normalize();
        Runtime.getRuntime().addShutdownHook(keeper);
    }

    @Override
    public synchronized boolean goesOn() {
        started++;
        showSearch();
        return true;
    }

    @Override
    public synchronized void seen(FailedRun failedRun) {
        if (searches && unwritten.keySet().stream().noneMatch(failedRun::sharesCauseWith)) {
            unwritten.put(failedRun, failedRun::yaml);
        }
    }

    @Override
    public synchronized void counted(HuntStatistics statistics, List<FailedRun> found) {
        counted = statistics.runs();
        states = statistics.states();
        findings = found.size();
        found.forEach(this::seen);
        showSearch();
    }

    private void showSearch() {
        long runs = Math.max(started, counted);
        double share = Math.max(
                (double) runs * budget.part().of() / budget.runs(),
                (double) (System.nanoTime() - begunNanos) / budget.nanos());
        if (searches) {
            show(
                    share,
                    () -> runs + " runs, " + states + " states"
                            + (findings == 0 ? "" : ", findings: " + findings));
        }
    }

    private void show(double share, Supplier<String> text) {
        long nowNanos = System.nanoTime();
        if (nowNanos - shownNanos < (terminal.colours() ? ON_TERMINAL_NANOS : IN_LOG_NANOS)) {
            return;
        }
        shownNanos = nowNanos;
        if (terminal.colours()) {
            terminal.progress(ProgressLine.bar(Math.round(1_000 * Math.min(1, share)), 1_000) + " "
                    + text.get());
        } else {
            terminal.err().println("hunting: " + text.get());
            terminal.err().flush();
        }
    }

    /** The search has ended with these findings. */
    synchronized void found(List<FailedRun> failedRuns) {
        searches = false;
        unwritten.clear();
        failedRuns.forEach(failedRun -> unwritten.put(failedRun, failedRun::yaml));
        erase();
    }

    synchronized void shrunk(FailedRun failedRun, int runs, Supplier<String> yaml) {
        unwritten.put(failedRun, yaml);
        show(
                1,
                () -> runs + " smaller scenarios tried, the smallest has "
                        + yaml.get().lines().count() + " lines");
    }

    synchronized void written(FailedRun failedRun) {
        unwritten.remove(failedRun);
        erase();
    }

    private void erase() {
        if (terminal.colours()) {
            terminal.progress("");
        }
    }

    private synchronized void keep() {
        searches = false;
        erase();
        terminal.err()
                .println("Interrupted after " + Math.max(started, counted) + " runs"
                        + (budget.part().of() > 1 ? " of this part" : "")
                        + (unwritten.isEmpty() ? ", with no finding to keep." : "."));
        int number = 0;
        for (Map.Entry<FailedRun, Supplier<String>> finding : unwritten.entrySet()) {
            Path file = folder.resolveSibling(
                    folder.getFileName() + (++number == 1 ? "" : "-" + number) + ".yaml");
            try {
                write(file, finding.getValue().get());
                terminal.err().println(finding.getKey().symptom().title() + " in " + file);
            } catch (CannotWriteException e) {
                terminal.err().println(e.getMessage());
            }
        }
        terminal.err().flush();
    }

    static void write(Path file, String yaml) throws CannotWriteException {
        try {
            Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            WholeFile.at(file).write(Content.of(yaml));
        } catch (IOException e) {
            throw new CannotWriteException("cannot write " + file + ": " + e.getMessage());
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(keeper);
            erase();
        } catch (IllegalStateException e) {
            // Java is ending, and the keeper is at work.
        }
    }
}
