package dev.anachron.sweep;

import dev.anachron.check.Measure;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.subject.Subject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A number that a sweep reports for each cell.
 *
 * @param subject a measure, or a promise for the chance that it breaks
 * @param label the quantity's name in tables and on axes
 */
public record Quantity(Subject subject, String label) {
    public static Quantity of(Subject subject) {
        return new Quantity(subject, "");
    }

    /** The name in scenarios and stored sweeps. */
    public String name() {
        return subject.key();
    }

    /** The measure; null for a chance. */
    public @Nullable Measure measure() {
        return subject instanceof Measure measure ? measure : null;
    }

    public Optional<OperationLatency> latency() {
        return OperationLatency.of(subject);
    }

    /** The client, group or region that it is about; empty for all. */
    public String clients() {
        return subject.clients();
    }

    public boolean countsFailures() {
        return subject instanceof Measure measure && measure.countsFailures();
    }

    public boolean moreIsBetter() {
        return subject instanceof Measure measure && measure.moreIsBetter();
    }

    public boolean isChance() {
        return !(subject instanceof Measure);
    }

    public String unit() {
        return subject instanceof Measure measure && measure.most() != 1 ? measure.unit() : "%";
    }

    /**
     * The run's value in {@link #unit}, or NaN if it has none. For a promise, it is 100 if the run
     * broke it, and otherwise 0.
     */
    double in(RunLine.Ran run, Tally cell) {
        if (!(subject instanceof Measure measure)) {
            return run.violated().contains(name())
                    ? 100
                    : run.undecided().contains(name()) || !cell.tested(subject) ? Double.NaN : 0;
        }
        return run.number(name()) * (measure.most() == 1 ? 100 : 1);
    }

    boolean isLowerBoundIn(RunLine.Ran run) {
        return !isChance() && run.isLowerBound(name());
    }
}
