package dev.anachron.search.sweep;

import dev.anachron.result.CannotWriteException;
import dev.anachron.result.ShutdownHook;
import dev.anachron.result.StoredSweep;
import dev.anachron.result.SweepFolder;
import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.EngineException;
import dev.anachron.search.parallel.InOrder;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.Paired;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.RunLine.Ending;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Executes the runs of a sweep, and writes them to its folder. */
public final class Sweep {
    private final Plan plan;
    private final Design design;
    private final SweepFolder folder;
    private final List<Tally> tallies;

    /** Receives the progress of a sweep. */
    @FunctionalInterface
    public interface Watcher {
        /**
         * A seed is finished.
         *
         * @param seeds the number of finished seeds, including earlier ones
         */
        void done(long seeds, List<Tally> tallies);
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
    public void run(Engine.Crew<Task, List<Ending>> crew, StoppingRule enough, Watcher watcher)
            throws CannotWriteException, IOException, InterruptedException {
        count(folder, tallies);
        if (folder.seeds() > 0 && enough.reached(folder.seeds(), tallies)) {
            return;
        }
        Batches batches = new Batches(plan, folder, crew);
        InOrder<List<Task>, List<List<RunLine>>> workers =
                new InOrder<>(crew.jobs(), batches::tasks, batches);
        ShutdownHook keeper = ShutdownHook.add(() -> keep(workers));
        List<RunLine> seed = new ArrayList<>();
        try {
            workers.run(
                    0,
                    batches.count(),
                    (batch, tasks) -> tasks.stream().allMatch(runs -> {
                        seed.addAll(runs);
                        if (seed.size() < design.cells().size()) {
                            return true;
                        }
                        take(seed);
                        seed.clear();
                        watcher.done(folder.seeds(), tallies);
                        return !enough.reached(folder.seeds(), tallies);
                    }));
        } catch (UncheckedIOException e) {
            throw new CannotWriteException("cannot keep what is finished: "
                    + Objects.requireNonNull(e.getCause()).getMessage());
        } finally {
            if (!keeper.remove()) {
                // Blocks until Java ends, so that only the hooks print after an interruption.
                Thread.currentThread().join();
            }
        }
    }

    /** Counts the runs in a folder that an interrupted sweep left. */
    private static void count(SweepFolder folder, List<Tally> tallies)
            throws CannotWriteException, IOException {
        for (Tally tally : tallies) {
            try (StoredSweep.Lines lines = folder.lines(tally.cell())) {
                lines.forEachRemaining(tally::add);
            }
        }
    }

    private synchronized void take(List<RunLine> seed) {
        folder.take(seed);
        for (int cell = 0; cell < seed.size(); cell++) {
            tallies.get(cell).add(seed.get(cell));
        }
    }

    /** Keeps all finished seeds when the program is interrupted. */
    private synchronized void keep(InOrder<List<Task>, List<List<RunLine>>> workers) {
        try {
            List<List<RunLine>> tasks =
                    workers.beyond().stream().flatMap(List::stream).toList();
            folder.keep(Early.whole(tasks, design));
        } catch (IOException e) {
            // These runs will be repeated.
        }
    }

    /** The summary of the finished runs. */
    public Summary summary() throws CannotWriteException, IOException {
        return new Summary(design, folder.seeds(), tallies, pairs(design, folder));
    }

    /** The summary of a complete folder. */
    static Summary summary(Design design, SweepFolder folder)
            throws CannotWriteException, IOException {
        List<Tally> tallies = design.cells().stream().map(Tally::new).toList();
        count(folder, tallies);
        return new Summary(design, tallies.get(0).runs(), tallies, pairs(design, folder));
    }

    private static List<Paired> pairs(Design design, SweepFolder folder)
            throws CannotWriteException, IOException {
        List<Paired> pairs = new ArrayList<>();
        Cell base = design.cells().get(0);
        for (Cell cell : design.cells()) {
            if (!cell.sets().equals(base.sets())) {
                base = cell;
            }
            if (!cell.equals(base)) {
                try (StoredSweep.Lines first = folder.lines(base);
                        StoredSweep.Lines second = folder.lines(cell)) {
                    pairs.add(Paired.of(base, first, cell, second));
                }
            }
        }
        return pairs;
    }
}
