package dev.anachron.comparison;

import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.trace.FaultType;

import java.io.Serializable;
import java.util.List;

/**
 * What one run adds to the {@link ComparisonTable}.
 *
 * @param faults the faults that divide the run into phases
 * @param transactions whether its writes are transactions
 * @param knowsLosses whether lost writes can be counted
 */
public record RunCounts(
        List<InPhase> phases, List<FaultType> faults, boolean transactions, boolean knowsLosses)
        implements Serializable {
    /** The waits of the requests of one kind that were sent, except pending ones. */
    public record Waits(Durations answered, Durations refused, Durations unanswered)
            implements Serializable {}

    /**
     * The requests of some clients in one phase.
     *
     * @param clients a client, group or region; empty for all
     * @param judgedReads the reads of which it is known whether they were stale
     * @param staleness of the stale ones
     * @param lostWrites the lost writes that were acknowledged in this phase, even before the
     *     measuring window
     */
    public record InPhase(
            String clients,
            Phase phase,
            Waits reads,
            Waits writes,
            Waits locks,
            long judgedReads,
            Durations staleness,
            long unsent,
            long pending,
            long lostWrites)
            implements Serializable {}

    /**
     * @param clients the names of the rows, from {@link Pooling}
     * @param rivals all variants of the scenario, which decide the phases
     */
    public static RunCounts of(Judged judged, List<String> clients, List<Variant> rivals) {
        return new RunCounter(judged, rivals, false).count(clients);
    }

    /** The counts with exact percentiles, for a run that is pooled with no other. */
    static RunCounts exact(Judged judged, List<String> clients, List<Variant> rivals) {
        return new RunCounter(judged, rivals, true).count(clients);
    }
}
