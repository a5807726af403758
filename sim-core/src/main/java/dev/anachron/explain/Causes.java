package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.check.Measurement;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Subject;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;

/**
 * The results of repeating a run with some faults left out, which show the faults that a broken
 * promise needs. Reports print them after the story.
 *
 * @param measure the number that is compared; {@link Subject#NONE} for none
 */
public record Causes(Subject measure, List<Rerun> reruns) {
    /** No other run was made. */
    public static final Causes UNKNOWN = new Causes(Subject.NONE, List.of());

    /**
     * The result of one repetition, without these faults (each named by the event that began it)
     * and with correct clocks on these nodes.
     */
    public record Rerun(
            List<FaultChanged> faults, List<NodeId> clocks, Status status, Measurement result) {}
}
