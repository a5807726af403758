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

/** The remaining tasks of a sweep as numbered batches for a crew, and the resulting lines. */
final class Batches implements InOrder.Work<List<Task>, List<List<RunLine>>> {
    private final Plan plan;
    private final Design design;
    private final SweepFolder folder;
    private final Engine.Crew<Task, List<Ending>> crew;
    private final int choices;
    private final long from;
    private final long until;
    private final int size;

    Batches(Plan plan, SweepFolder folder, Engine.Crew<Task, List<Ending>> crew) {
        this.plan = plan;
        this.design = plan.design();
        this.folder = folder;
        this.crew = crew;
        this.choices = design.choices();
        this.from = folder.seeds() * choices;
        this.until = design.seeds() * choices;
        this.size = crew.batch(until - from);
    }

    long count() {
        return (until - from + size - 1) / size;
    }

    @Override
    public List<List<RunLine>> result(List<Task> tasks) {
        List<Task> unknown = tasks.stream().filter(task -> known(task) == null).toList();
        List<List<Ending>> endings = unknown.isEmpty() ? List.of() : crew.run(unknown);
        return lines(tasks, task -> endings.get(unknown.indexOf(task)));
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
        long first = from + batch * size;
        for (long task = first; task < Math.min(first + size, until); task++) {
            tasks.add(new Task((int) (task % choices), design.seed(task / choices)));
        }
        return tasks;
    }

    private List<List<RunLine>> lines(List<Task> tasks, Function<Task, List<Ending>> endings) {
        List<List<RunLine>> lines = new ArrayList<>();
        for (Task task : tasks) {
            List<RunLine> known = known(task);
            lines.add(known == null ? plan.lines(task, endings.apply(task)) : known);
        }
        return lines;
    }

    /**
     * The runs of a task that an interrupted sweep had finished before an earlier task; null for
     * none.
     */
    private @Nullable List<RunLine> known(Task task) {
        int variants = design.cells().size() / choices;
        int first = task.choice() * variants;
        List<RunLine> runs = design.cells().subList(first, first + variants).stream()
                .flatMap(cell -> folder.early(cell, task.seed()).stream())
                .toList();
        return runs.size() == variants ? runs : null;
    }
}
