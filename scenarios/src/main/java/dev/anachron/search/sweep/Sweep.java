package dev.anachron.search.sweep;

import dev.anachron.picture.render.Pictures;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.ShutdownHook;
import dev.anachron.result.SweepFolder;
import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.EngineException;
import dev.anachron.search.parallel.InOrder;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.RunLine.Ending;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Variables;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Executes the runs of a sweep, and writes them to its folder. */
public final class Sweep {
    private final Plan plan;
    private final Design design;
    private final SweepFolder folder;
    private final List<Tally> tallies;

    /** The finished runs of the first unfinished seed. */
    private final List<RunLine> pendingRuns = new ArrayList<>();

    private boolean interrupted;

    /** Receives the progress of a sweep. */
    @FunctionalInterface
    public interface Watcher {
        /**
         * A seed is finished.
         *
         * @param seeds the number of finished seeds, including earlier ones
         */
        void done(long seeds, List<Tally> tallies);

        /** This many runs of the seed after the finished ones have ended. */
        default void partlyDone(long seeds, int runs) {}

        /**
         * The sweep was interrupted, and this folder has the page and the charts of its seeds so
         * far.
         */
        default void previewed(Summary summary, Path folder) {}
    }

    /** Continues after the runs that the folder already has. */
    public Sweep(Plan plan, SweepFolder folder) {
        this.plan = plan;
        this.design = plan.design();
        this.folder = folder;
        this.tallies = design.cells().stream().map(Tally::new).toList();
    }

    /**
     * Executes the missing runs.
     *
     * @throws EngineException if the crew fails; finished runs are kept
     */
    public void run(Engine.Crew<Task, List<Ending>> crew, StoppingRule stopping, Watcher watcher)
            throws CannotWriteException, IOException, InterruptedException {
        tallySavedRuns(folder, tallies);
        if (folder.seeds() > 0 && stopping.reached(folder.seeds(), plan.variables(), tallies)) {
            return;
        }
        Batches batches = new Batches(plan, folder, crew);
        InOrder<List<Task>, List<List<RunLine>>> workers =
                new InOrder<>(crew.jobs(), batches::tasks, batches);
        Pictures.canPaint(); // fonts cannot be loaded any more while Java ends
        ShutdownHook onInterrupt = ShutdownHook.add(() -> saveOnInterrupt(workers, watcher));
        try {
            workers.run(
                    0,
                    batches.count(),
                    (batch, tasks) -> tasks.stream().allMatch(runs -> {
                        if (!addRuns(runs)) {
                            watcher.partlyDone(folder.seeds(), pendingRuns.size());
                            return true;
                        }
                        watcher.done(folder.seeds(), tallies);
                        return !stopping.reached(folder.seeds(), plan.variables(), tallies);
                    }));
        } catch (UncheckedIOException e) {
            throw new CannotWriteException("cannot write " + folder.named() + ": "
                    + Objects.requireNonNull(e.getCause()).getMessage()
                    + ". The finished runs are kept; go on with the same command and --resume");
        } finally {
            if (!onInterrupt.remove()) {
                // Blocks until Java ends, so that only the hooks print after an interruption.
                Thread.currentThread().join();
            }
        }
    }

    /** Counts the runs that a folder already has. */
    private static void tallySavedRuns(SweepFolder folder, List<Tally> tallies) {
        for (Tally tally : tallies) {
            try (Stream<RunLine> lines = folder.lines(tally.cell())) {
                lines.forEach(tally::add);
            }
        }
    }

    /**
     * Collects finished runs. Once they complete a seed, it saves and tallies them, and returns
     * true.
     */
    private synchronized boolean addRuns(List<RunLine> runs) {
        pendingRuns.addAll(runs);
        if (interrupted || pendingRuns.size() < design.cells().size()) {
            return false;
        }
        folder.take(pendingRuns);
        for (int cell = 0; cell < pendingRuns.size(); cell++) {
            tallies.get(cell).add(pendingRuns.get(cell));
        }
        pendingRuns.clear();
        return true;
    }

    /** Keeps all finished runs when the program is interrupted, and draws the finished seeds. */
    private synchronized void saveOnInterrupt(
            InOrder<List<Task>, List<List<RunLine>>> workers, Watcher watcher) {
        interrupted = true;
        try {
            folder.keep(Stream.concat(
                            pendingRuns.stream(),
                            workers.beyond().stream().flatMap(List::stream).flatMap(List::stream))
                    .toList());
            if (folder.seeds() > 0) {
                Summary summary = summary();
                watcher.previewed(summary, folder.preview(SweepFiles.forReaders(summary, folder)));
            }
        } catch (IOException | UncheckedIOException | CannotWriteException e) {
            // Runs that could not be saved are repeated when the sweep continues.
        }
    }

    /** The summary of the finished runs. */
    public Summary summary() {
        return Summary.of(design, plan.variables(), tallies, folder::lines);
    }

    /** The summary of a complete folder. */
    static Summary summary(Design design, Variables variables, SweepFolder folder) {
        List<Tally> tallies = design.cells().stream().map(Tally::new).toList();
        tallySavedRuns(folder, tallies);
        return Summary.of(design, variables, tallies, folder::lines);
    }
}
