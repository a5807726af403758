package dev.anachron.cli.search;

import dev.anachron.base.Counts;
import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.RunSize;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.cli.terminal.WorkLine;
import dev.anachron.result.ShutdownHook;
import dev.anachron.result.SweepFolder;
import dev.anachron.scenario.Setup;
import dev.anachron.search.sweep.Sweep;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;

import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

/**
 * Shows the progress of a sweep: a bar with its rate and the remaining time on a terminal,
 * otherwise a line now and then.
 */
final class SweepProgress implements Sweep.Watcher, AutoCloseable {
    /** From this many cells (combinations of settings) on, writing the results takes seconds. */
    private static final int MANY_CELLS = 100;

    private final Terminal terminal;
    private final Design design;
    private final ProgressLine line;
    private final ShutdownHook onInterrupt;
    private long resumedSeeds = -1; // finished by an earlier command; -1 until known
    private long doneSeeds;
    private boolean interrupted;

    SweepProgress(Terminal terminal, Design design) {
        this.terminal = terminal;
        this.design = design;
        this.line = new ProgressLine(terminal);
        this.onInterrupt = ShutdownHook.add(this::sayHowToGoOn);
    }

    /**
     * Writes the results after the last run. A terminal counts the seconds; a log gets a line if
     * the sweep is large.
     */
    static <E extends Exception> Summary writing(
            Terminal terminal, Design design, WorkLine.Work<Summary, E> work) throws E {
        String what = "writing the results of " + Counts.of(design.cells().size(), "setting");
        if (!terminal.colours() && design.cells().size() >= MANY_CELLS) {
            terminal.remark(what);
        }
        return WorkLine.during(terminal, what, work);
    }

    /** Says how much is left to run. */
    void begins(List<Setup> cells, long finishedSeeds, boolean mayStopEarly) {
        long seeds = design.seeds() - finishedSeeds;
        DoubleSummaryStatistics requests =
                cells.stream().mapToDouble(RunSize::requests).summaryStatistics();
        if (seeds > 0) {
            terminal.remark("sweeping " + (mayStopEarly ? "up to " : "") + Counts.of(seeds, "seed")
                    + " with " + Counts.of(cells.size(), "run") + " each"
                    + (requests.getSum() > 1
                            ? ", " + RunSize.text(requests.getSum() * (double) seeds) + " in all"
                            : ""));
            RunSize.warn(requests.getMax(), terminal);
        }
    }

    @Override
    public synchronized void partlyDone(long seeds, int runs) {
        if (!interrupted && doneSeeds == 0) {
            line.update(
                    seeds,
                    design.seeds(),
                    () -> runs + "/" + design.cells().size() + " runs of the first seed");
        }
    }

    @Override
    public synchronized void done(long seeds, List<Tally> tallies) {
        resumedSeeds = resumedSeeds < 0 ? seeds - 1 : resumedSeeds;
        doneSeeds = seeds;
        if (!interrupted) {
            line.update(doneSeeds, design.seeds(), () -> text(tallies));
        }
    }

    @Override
    public void previewed(Summary summary, Path folder) {
        terminal.remark("After " + Counts.of(summary.seeds(), "seed") + ". Report so far: "
                + folder.resolve(SweepFolder.PAGE));
    }

    private String text(List<Tally> tallies) {
        long unmet = tallies.stream()
                .flatMap(tally -> tally.expectations().stream())
                .filter(result -> !result.expected().sometimes())
                .mapToLong(result -> result.unmet().count())
                .sum();
        long failed = tallies.stream()
                .mapToLong(tally -> tally.runs() - tally.ended())
                .sum();
        double secondsLeft = (design.seeds() - doneSeeds) / Math.max(1e-9, seedsPerSecond());
        return doneSeeds + "/" + design.seeds()
                + " seeds, " + rate() + ", unmet " + unmet
                + (failed > 0 ? ", failed " + failed : "") + ", " + clock(secondsLeft) + " left";
    }

    private double seedsPerSecond() {
        return line.perSecond(doneSeeds - Math.max(0, resumedSeeds));
    }

    private String rate() {
        double runs = seedsPerSecond() * design.cells().size();
        return String.format(Locale.ROOT, runs < 10 ? "%.1f" : "%.0f", runs) + " runs a second";
    }

    private static String clock(double seconds) {
        long whole = (long) Math.min(seconds, 359_999);
        return whole < 3_600
                ? String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60)
                : String.format(Locale.ROOT, "%d:%02d h", whole / 3_600, whole / 60 % 60);
    }

    private synchronized void sayHowToGoOn() {
        interrupted = true;
        terminal.remark((terminal.colours() ? "\n" : "")
                + "Interrupted. What is finished is kept: the same command with --resume"
                + " goes on.");
    }

    @Override
    public void close() {
        onInterrupt.remove();
        line.erase();
        if (doneSeeds > 0) {
            terminal.remark("ran "
                    + (doneSeeds - Math.max(0, resumedSeeds)) * design.cells().size() + " runs ("
                    + rate() + ")");
        }
    }
}
