package dev.anachron.explain.copy;

import dev.anachron.base.NodeId;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells of versions that nodes had written, but not flushed, when they lost their buffers. */
final class PowerLosses {
    private record Moment(long atNanos, boolean powerCut) {}

    private PowerLosses() {}

    static void tell(ReplicationClaim.Gone gone, Copies copies, StoryBuilder story) {
        boolean soundDisks = story.timeline().faults().stream()
                .noneMatch(strike -> strike.began().description().type() == FaultType.DISK);
        if (!soundDisks || !(gone.event() instanceof ProcessChanged)) {
            return;
        }
        Map<Moment, List<NodeId>> byMoment = new TreeMap<>(
                Comparator.comparingLong(Moment::atNanos).thenComparing(Moment::powerCut));
        copies.gains.values().stream()
                .filter(gain -> gone.nodes().contains(gain.node())
                        && copies.got(gain.node())
                        && isSaved(gain, story.trace()))
                .forEach(gain -> story.timeline()
                        .crashes(gain.node(), gain.atNanos())
                        .findFirst()
                        .map(Span::began)
                        .map(crash -> new Moment(
                                crash.atNanos(), isPowerCut(story.faults().strike(crash.fault()))))
                        .filter(moment ->
                                moment.powerCut || story.trace().aftermath().crashesLoseWrites())
                        .ifPresent(
                                moment -> byMoment.computeIfAbsent(moment, _ -> new ArrayList<>())
                                        .add(gain.node())));
        byMoment.forEach((moment, nodes) -> story.add(new ReplicationClaim.Unflushed(
                moment.atNanos, gone.change(), nodes, moment.powerCut)));
    }

    private static boolean isPowerCut(@Nullable FaultChanged strike) {
        return strike != null && strike.description().type() == FaultType.POWER_CUT;
    }

    private static boolean isSaved(Noted gain, Trace trace) {
        return trace.of(TraceEvent.Saved.class)
                .takeWhile(saved -> saved.atNanos() <= gain.atNanos())
                .anyMatch(saved ->
                        saved.node().equals(gain.node()) && saved.atNanos() == gain.atNanos());
    }
}
