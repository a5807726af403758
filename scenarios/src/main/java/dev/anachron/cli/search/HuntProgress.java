package dev.anachron.cli.search;

import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.ShutdownHook;
import dev.anachron.result.WholeFile;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.HuntStatistics;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Shows the progress of a hunt. If it is interrupted, it writes the scenario of each finding, as
 * small as it is by then.
 */
final class HuntProgress implements Hunt.Watcher, AutoCloseable {
    private final Terminal terminal;
    private final Hunt.Budget budget;
    private final Path folder;
    private final ProgressLine line;
    private final ShutdownHook onInterrupt;

    /**
     * The findings that are in no result yet, each with the YAML of its smallest scenario so far.
     */
    private final Map<FailedRun, Supplier<String>> unwritten = new LinkedHashMap<>();

    private long startedRuns;
    private long countedRuns;
    private int states;
    private int findings;
    private boolean searching = true;

    /** @param folder the result; after an interruption, the scenarios are beside it */
    HuntProgress(Terminal terminal, Hunt.Budget budget, Path folder) {
        this.terminal = terminal;
        this.budget = budget;
        this.folder = folder.toAbsolutePath().normalize();
        this.line = new ProgressLine(terminal);
        this.onInterrupt = ShutdownHook.add(this::saveUnwritten);
    }

    @Override
    public synchronized boolean goesOn() {
        startedRuns++;
        showSearch();
        return true;
    }

    @Override
    public synchronized void seen(FailedRun failedRun) {
        if (searching && unwritten.keySet().stream().noneMatch(failedRun::sharesCauseWith)) {
            unwritten.put(failedRun, failedRun::yaml);
        }
    }

    @Override
    public synchronized void counted(HuntStatistics statistics, List<FailedRun> found) {
        countedRuns = statistics.runs();
        states = statistics.states();
        findings = found.size();
        found.forEach(this::seen);
        showSearch();
    }

    private void showSearch() {
        long runs = Math.max(startedRuns, countedRuns);
        double share = Math.max(
                (double) runs * budget.part().of() / budget.runs(),
                (double) line.elapsedNanos() / budget.nanos());
        if (searching) {
            show(
                    share,
                    () -> runs + " runs, " + states + " states"
                            + (findings == 0 ? "" : ", findings: " + findings));
        }
    }

    private void show(double share, Supplier<String> text) {
        long done = Math.round(1_000 * Math.min(1, share));
        line.update(done, 1_000, text);
    }

    /** The search has ended with these findings. */
    synchronized void found(List<FailedRun> failedRuns) {
        searching = false;
        unwritten.clear();
        failedRuns.forEach(failedRun -> unwritten.put(failedRun, failedRun::yaml));
        line.erase();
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
        line.erase();
    }

    private synchronized void saveUnwritten() {
        searching = false;
        line.erase();
        terminal.remark("Interrupted after " + Math.max(startedRuns, countedRuns) + " runs"
                + (budget.part().of() > 1 ? " of this part" : "")
                + (unwritten.isEmpty() ? ", with no finding to keep." : "."));
        int number = 0;
        for (Map.Entry<FailedRun, Supplier<String>> finding : unwritten.entrySet()) {
            Path file = folder.resolveSibling(
                    folder.getFileName() + (++number == 1 ? "" : "-" + number) + ".yaml");
            try {

                terminal.remark(finding.getKey().symptom().title() + " in "
                        + WholeFile.add(file, Content.of(finding.getValue().get())));
            } catch (CannotWriteException e) {
                terminal.remark(String.valueOf(e.getMessage()));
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
