package dev.anachron.explain.builder;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.EventClaim;

import java.util.Comparator;
import java.util.List;

/** A hunt may need dozens of faults to set the stage for one wrong decision, and they must not bury it. */
final class MinorFaults {
    private static final int KEPT = 7;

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
                .skip(KEPT)
                .toList();
    }

    /** First what damaged disks or stopped the deciding nodes, then the beginnings of faults, then their ends. */
    private static int rank(Claim step, Claims story) {
        if (step instanceof EventClaim.Fault fault) {
            return !fault.event().began() ? 3 : fault.event().description().lies() ? 0 : 2;
        }
        EventClaim.Processes some = (EventClaim.Processes) step;
        return story.all(ConsensusClaim.Decision.class)
                        .anyMatch(decision -> some.nodes()
                                        .contains(decision.noted().node())
                                && (decision instanceof ConsensusClaim.Forgot forgot
                                        ? forgot.crashNanos() == some.atNanos()
                                        : some.atNanos() <= decision.noted().atNanos()))
                ? 1
                : 2;
    }
}
