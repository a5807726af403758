package dev.anachron.search.sweep;

import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.RunLine.Ending;
import dev.anachron.sweep.Variables;

import java.util.ArrayList;
import java.util.List;

/**
 * All that a {@link Sweep} needs to execute its runs. A cell is one variant with one combination of
 * settings.
 *
 * @param design the sweep's seeds and cells
 * @param trials executes the sweep's runs
 * @param commands creates the command that repeats a run
 */
public record Plan(Design design, Variables variables, Trials trials, Commands commands) {
    /** Creates the command that repeats a run. */
    @FunctionalInterface
    public interface Commands {
        String run(Cell cell, long seed);
    }

    /** Turns the endings of a task's runs, one per variant, into lines of the sweep's file. */
    List<RunLine> lines(Task task, List<Ending> endings) {
        List<RunLine> lines = new ArrayList<>();
        for (int variant = 0; variant < endings.size(); variant++) {
            Cell cell = design.cells().get(task.choice() * endings.size() + variant);
            lines.add(new RunLine(
                    cell.variant(),
                    cell.sets(),
                    task.seed(),
                    endings.get(variant),
                    commands.run(cell, task.seed())));
        }
        return lines;
    }
}
