package dev.anachron.sweep;

import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.report.Subject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A number that a sweep reports for each cell.
 *
 * @param name as a scenario has it
 * @param measure null for the chance that the promise of this name breaks
 * @param label the quantity's name in tables and on axes
 */
public record Quantity(String name, @Nullable Measure measure, String label) {
    public Subject subject() {
        return Subject.named(name());
    }

    public static Quantity of(String name) {
        return new Quantity(name, Measures.named(name).orElse(null), "");
    }

    Quantity labelled(String words) {
        return new Quantity(name, measure, words);
    }

    public Optional<OperationLatency> latency() {
        return OperationLatency.named(name);
    }

    /** The client, group or region that it is about; empty for all. */
    public String clients() {
        return SelectedMeasure.clientsOf(name);
    }

    public boolean countsFailures() {
        return measure != null && measure.countsFailures();
    }

    public boolean moreIsBetter() {
        return measure != null && measure.moreIsBetter();
    }

    public boolean isChance() {
        return measure == null;
    }

    public String unit() {
        return measure == null || measure.most() == 1 ? "%" : measure.unit();
    }

    /** The run's value in {@link #unit}, or NaN if it has none. For a promise, it is 100 if the run broke it, and otherwise 0. */
    double in(RunLine.Ran run, Tally cell) {
        if (measure == null) {
            return run.violated().contains(name)
                    ? 100
                    : run.undecided().contains(name) || !cell.tested(name) ? Double.NaN : 0;
        }
        return run.number(name) * (measure.most() == 1 ? 100 : 1);
    }

    boolean isLowerBoundIn(RunLine.Ran run) {
        return measure != null && run.isLowerBound(name);
    }
}
