package dev.anachron.run.sweep;

import java.io.Serializable;
import java.util.List;

/**
 * The data that another machine needs for the runs of a sweep.
 *
 * @param choices for each combination of the grid, the scenario's YAML, which needs no other files
 * @param limits the limits of each run
 */
public record SweepJob(List<String> choices, Limits limits) implements Serializable {
    public SweepJob {
        choices = List.copyOf(choices);
    }
}
