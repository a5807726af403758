package dev.anachron.search.sweep;

import dev.anachron.run.bounded.RunLimits;
import dev.anachron.search.parallel.Tasks;
import dev.anachron.sweep.RunLine.Ending;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that another machine needs for the runs of a sweep.
 *
 * @param choices for each combination of the grid, the scenario's YAML, which needs no other files
 * @param limits the limits of each run
 * @param partial whether some variants of the scenario do not run, which the YAML no longer shows
 * @param whole the same with all variants; null if none is missing, or if they cannot be loaded
 */
public record SweepJob(
        List<String> choices,
        RunLimits limits,
        boolean partial,
        @Nullable SweepJob whole) implements Tasks.Errand<Task, List<Ending>> {
    public SweepJob {
        choices = List.copyOf(choices);
    }

    @Override
    public Trials open() {
        return Trials.of(this);
    }
}
