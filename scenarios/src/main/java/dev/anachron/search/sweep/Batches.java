package dev.anachron.search.sweep;

import dev.anachron.result.SweepFolder;
import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.InOrder;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.RunLine.Ending;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Splits the remaining tasks of a sweep into numbered batches, has the crew (the workers) run each
 * batch, and turns the results into lines of the sweep's file. Tasks are numbered seed by seed, and
 * within a seed by the combination of settings.
 */
final class Batches implements InOrder.Work<List<Task>, List<List<RunLine>>> {
    private final Plan plan;
    private final Design design;
    private final SweepFolder folder;
    private final Engine.Crew<Task, List<Ending>> crew;
    private final int combinations;
    private final long firstTask;
    private final long endTask;
    private final int batchSize;

    Batches(Plan plan, SweepFolder folder, Engine.Crew<Task, List<Ending>> crew) {
        this.plan = plan;
        this.design = plan.design();
        this.folder = folder;
        this.crew = crew;
        this.combinations = design.choices();
        this.firstTask = folder.seeds() * combinations;
        this.endTask = design.seeds() * combinations;
        this.batchSize = crew.batch(endTask - firstTask);
    }

    long count() {
        return (endTask - firstTask + batchSize - 1) / batchSize;
    }

    @Override
    public List<List<RunLine>> result(List<Task> tasks) {
        List<Task> toRun =
                tasks.stream().filter(task -> savedRuns(task) == null).toList();
        List<List<Ending>> endings = toRun.isEmpty() ? List.of() : crew.run(toRun);
        return lines(tasks, task -> endings.get(toRun.indexOf(task)));
    }

    @Override
    public List<List<RunLine>> givenUp(List<Task> tasks) {
        return lines(tasks, plan.trials()::givenUp);
    }

    @Override
    public long patienceNanos() {
        return crew.patienceNanos();
    }

    List<Task> tasks(long batch) {
        List<Task> tasks = new ArrayList<>();
        long first = firstTask + batch * batchSize;
        for (long task = first; task < Math.min(first + batchSize, endTask); task++) {
            tasks.add(new Task((int) (task % combinations), design.seed(task / combinations)));
        }
        return tasks;
    }

    private List<List<RunLine>> lines(List<Task> tasks, Function<Task, List<Ending>> endings) {
        List<List<RunLine>> lines = new ArrayList<>();
        for (Task task : tasks) {
            List<RunLine> savedRuns = savedRuns(task);
            lines.add(savedRuns == null ? plan.lines(task, endings.apply(task)) : savedRuns);
        }
        return lines;
    }

    /** The task's runs if an interrupted sweep has already saved them all; otherwise null. */
    private @Nullable List<RunLine> savedRuns(Task task) {
        int variants = design.cells().size() / combinations;
        int first = task.choice() * variants;
        List<RunLine> runs = design.cells().subList(first, first + variants).stream()
                .flatMap(cell -> folder.early(cell, task.seed()).stream())
                .toList();
        return runs.size() == variants ? runs : null;
    }
}
