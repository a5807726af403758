package dev.anachron.explain.builder;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.EventClaim;

import java.util.Comparator;
import java.util.List;

/**
 * Finds the fault steps to drop from a story about a consensus decision. A run may have dozens of
 * faults; only the seven most important steps stay.
 */
final class MinorFaults {
    private static final int STEPS_KEPT = 7;

    private MinorFaults() {}

    /** The steps about faults that a story with a decision leaves out. */
    static List<Claim> of(Claims story) {
        if (!story.has(ConsensusClaim.class)) {
            return List.of();
        }
        return story.list().stream()
                .filter(step ->
                        step instanceof EventClaim.Fault || step instanceof EventClaim.Processes)
                .sorted(Comparator.comparingInt((Claim step) -> rank(step, story))
                        .thenComparingLong(step -> -step.atNanos()))
                .skip(STEPS_KEPT)
                .toList();
    }

    /**
     * The importance of a step, the lowest first: what damaged disks or stopped the deciding nodes,
     * then the beginnings of faults, then their ends.
     */
    private static int rank(Claim step, Claims story) {
        if (step instanceof EventClaim.Fault fault) {
            return !fault.event().began() ? 3 : fault.event().description().lies() ? 0 : 2;
        }
        EventClaim.Processes stop = (EventClaim.Processes) step;
        boolean hitDecision = story.all(ConsensusClaim.Decision.class)
                .filter(decision -> stop.nodes().contains(decision.noted().node()))
                .anyMatch(decision -> decision instanceof ConsensusClaim.Forgot forgot
                        ? forgot.crashNanos() == stop.atNanos()
                        : stop.atNanos() <= decision.noted().atNanos());
        return hitDecision ? 1 : 2;
    }
}
