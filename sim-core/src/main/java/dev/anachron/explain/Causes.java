package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.check.Measurement;
import dev.anachron.check.Verdict.Status;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;

/**
 * What became of a broken promise in runs without some faults. No story depends on this: it is reported after the story.
 *
 * @param measure the number that is compared; empty for none
 */
public record Causes(String measure, List<Rerun> reruns) {
    /** No other run was made. */
    public static final Causes UNKNOWN = new Causes("", List.of());

    /** A run without these faults, each given by its first strike, and with these nodes' clocks set right. */
    public record Rerun(
            List<FaultChanged> faults, List<NodeId> clocks, Status status, Measurement result) {}
}
