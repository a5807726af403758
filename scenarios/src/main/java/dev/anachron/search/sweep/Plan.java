package dev.anachron.search.sweep;

import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.RunLine.Ending;
import dev.anachron.sweep.Variables;

import java.util.ArrayList;
import java.util.List;

/**
 * The plan of a sweep.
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

    /** The lines of a task's runs. */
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
