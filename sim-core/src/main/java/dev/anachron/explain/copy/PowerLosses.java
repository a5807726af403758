package dev.anachron.explain.copy;

import dev.anachron.base.NodeId;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds to a story that nodes lost a version because they had written it but not yet flushed it when
 * they crashed or lost power.
 */
final class PowerLosses {
    private record Moment(long atNanos, boolean powerCut) {}

    private PowerLosses() {}

    static void tell(ReplicationClaim.Gone gone, Copies copies, StoryBuilder story) {
        if (!story.faults().areDisksSound() || !(gone.event() instanceof ProcessChanged)) {
            return;
        }
        Map<Moment, List<NodeId>> byMoment = new TreeMap<>(
                Comparator.comparingLong(Moment::atNanos).thenComparing(Moment::powerCut));
        copies.gains.values().stream()
                .filter(gain -> gone.nodes().contains(gain.node())
                        && copies.got(gain.node())
                        && isSaved(gain, story))
                .forEach(gain -> story.timeline()
                        .crashes(gain.node(), gain.atNanos())
                        .findFirst()
                        .map(Span::began)
                        .filter(story.faults()::losesBuffer)
                        .map(crash -> new Moment(crash.atNanos(), story.faults().isPowerCut(crash)))
                        .ifPresent(
                                moment -> byMoment.computeIfAbsent(moment, _ -> new ArrayList<>())
                                        .add(gain.node())));
        byMoment.forEach((moment, nodes) -> story.add(new ReplicationClaim.Unflushed(
                moment.atNanos, gone.change(), nodes, moment.powerCut)));
    }

    private static boolean isSaved(Noted gain, StoryBuilder story) {
        return story.facts
                .upTo(TraceEvent.Saved.class, gain.atNanos())
                .anyMatch(saved ->
                        saved.node().equals(gain.node()) && saved.atNanos() == gain.atNanos());
    }
}
