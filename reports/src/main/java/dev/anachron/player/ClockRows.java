package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.player.NodeStates.Clock;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.TraceEvent.ClockChanged;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Converts the changes of each node's clocks into the rows of a {@link Film}, so that the player
 * can show how wrong a clock was.
 */
final class ClockRows {
    private ClockRows() {}

    static List<Clock> of(Clocks clocks, ToIntFunction<NodeId> partyNumber) {
        List<Clock> rows = new ArrayList<>();
        clocks.changes().forEach((node, nodeChanges) -> {
            if (!node.isConnection()) {
                rows.add(clock(partyNumber.applyAsInt(node), nodeChanges));
            }
        });
        return rows;
    }

    private static Clock clock(int party, List<ClockChanged> changes) {
        // The five columns are the values of each step below, in the order of Clock's components.
        Track track = new Track(
                new RecordingWindows(List.of(RecordingWindows.ALWAYS)), new WordTable(), 5);
        changes.forEach(change -> track.step(
                change.atNanos(),
                change.monotonic().errorAt(change.atNanos()),
                change.monotonic().driftPpb(),
                change.wall().errorAt(change.atNanos()),
                change.wall().driftPpb(),
                change.uncertaintyNanos()));
        return new Clock(
                party,
                track.differences(),
                track.numbers(0),
                track.numbers(1),
                track.numbers(2),
                track.numbers(3),
                track.numbers(4));
    }

    /** The number with which a film expresses this instant; -1 for never. */
    static long orNever(long nanos) {
        return nanos == SimTime.NEVER ? -1 : nanos;
    }
}
