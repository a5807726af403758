package dev.anachron.sweep;

import dev.anachron.check.SubjectNames;
import dev.anachron.scenario.Expectation.Written;
import dev.anachron.subject.Subject;

import java.util.List;

/**
 * A way to run every seed of a sweep: a variant with one combination of the grid's values.
 *
 * @param variant the variant's name
 * @param sets the combination, each as {@code path=value}, in the order of the options; empty
 *     without a grid
 * @param expectations the variant's expectations
 */
public record Cell(String variant, List<String> sets, List<Expected> expectations) {
    public Cell {
        sets = List.copyOf(sets);
        expectations = List.copyOf(expectations);
    }

    /**
     * An expectation.
     *
     * @param written as in the scenario, for example {@code linearizable: violated}
     * @param sometimes whether it is enough that some seeds meet it
     */
    public record Expected(Written written, boolean sometimes) {
        public Subject subject() {
            return SubjectNames.parse(written.subject());
        }

        public String text() {
            return written.text();
        }
    }

    /** The variant's name, with the combination if there is a grid. */
    public String title() {
        return sets.isEmpty() ? variant : variant + ", " + String.join(", ", sets);
    }

    /** Whether a run belongs to this cell. */
    public boolean has(RunLine run) {
        return run.variant().equals(variant) && run.sets().equals(sets);
    }
}
