package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.spi.Timer;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Records for a film each node's running timer: its name, when it was set, and for how long. */
final class TimeoutRows {
    private static final long NANOS_PER_MICRO = 1_000;

    private TimeoutRows() {}

    static List<NodeStates.Timeouts> of(
            States states, Tracks tracks, ToIntFunction<NodeId> partyNumber) {
        Map<NodeId, Track> byNode = new LinkedHashMap<>();
        for (States.Timeout timeout : states.timeouts()) {
            step(byNode.computeIfAbsent(timeout.node(), _ -> tracks.create(4)), timeout);
        }
        List<NodeStates.Timeouts> rows = new ArrayList<>();
        byNode.forEach((node, track) -> {
            track.end();
            rows.add(new NodeStates.Timeouts(
                    partyNumber.applyAsInt(node),
                    track.differences(),
                    track.numbers(0),
                    track.numbers(1),
                    track.numbers(2)));
        });
        return rows;
    }

    private static void step(Track track, States.Timeout timeout) {
        Timer timer = timeout.timer();
        if (timer == null) {
            track.nothing(timeout.atNanos());
            return;
        }
        // The last value is not written to the film. It only forces a new step if a timer is set
        // again for the same length.
        track.step(
                timeout.atNanos(),
                DescriptionParts.name(timer),
                (timeout.setNanos() - timeout.atNanos()) / NANOS_PER_MICRO,
                timeout.lengthNanos() / NANOS_PER_MICRO,
                timeout.setNanos());
    }
}
