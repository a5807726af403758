package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.player.NodeStates.Steps;
import dev.anachron.spi.NodeState.Meaning;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Records for a film how the fields that nodes report changed over time, and when their processes
 * crashed, paused or started again.
 */
final class StateRows {
    /** The field with the name of the last {@link ProcessChanged.Change}. */
    static final String PROCESS = "process";

    private final Tracks tracks;
    private final Map<Field, Row> fields = new LinkedHashMap<>();

    private record Field(NodeId node, String name) {}

    private record Row(Meaning meaning, Track track) {}

    StateRows(Tracks tracks) {
        this.tracks = tracks;
    }

    void take(TraceEvent event) {
        if (event instanceof ProcessChanged changed) {
            track(changed.node(), PROCESS, Meaning.NONE)
                    .step(changed.atNanos(), changed.change().name());
        }
    }

    void read(States states) {
        for (States.Change change : states.changes()) {
            track(change.node(), change.field(), change.meaning())
                    .step(change.atNanos(), change.value());
        }
    }

    private Track track(NodeId node, String name, Meaning meaning) {
        return fields.computeIfAbsent(
                        new Field(node, name), _ -> new Row(meaning, tracks.create(1)))
                .track();
    }

    /** The rows in the order in which their fields first appeared. */
    List<Steps> rows(ToIntFunction<NodeId> partyNumber) {
        List<Steps> rows = new ArrayList<>();
        fields.forEach((field, row) -> {
            Track track = row.track();
            track.end();
            if (!track.isEmpty() && !field.node().isConnection()) {
                rows.add(new Steps(
                        partyNumber.applyAsInt(field.node()),
                        field.name(),
                        row.meaning(),
                        track.differences(),
                        track.numbers(0)));
            }
        });
        return rows;
    }
}
