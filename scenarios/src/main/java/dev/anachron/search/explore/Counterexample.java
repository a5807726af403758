package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.spi.Timer;
import dev.anachron.subject.Promise;

import java.util.ArrayList;
import java.util.List;

/**
 * The steps by which the state search broke a promise. It words them as sentences, and writes a
 * scenario that replays exactly these steps.
 */
public final class Counterexample {
    private final Promise promise;
    private final Frame frame;
    private final Prologue prologue;
    private final List<Transition> path;
    private final Space space;

    Counterexample(
            Promise promise, Frame frame, Prologue prologue, List<Transition> path, Space space) {
        this.promise = promise;
        this.frame = frame;
        this.prologue = prologue;
        this.path = List.copyOf(path);
        this.space = space;
    }

    /** The promise that is broken, by the name of its checker. */
    public Promise promise() {
        return promise;
    }

    /** The steps in order. */
    public List<String> steps() {
        return path.stream().map(this::sentence).toList();
    }

    private String sentence(Transition step) {
        NodeId node = node(step);
        return switch (step.input) {
            case Input.Taken(Envelope envelope) ->
                node + " takes " + envelope.message().text() + " from "
                        + space.archive().sender(envelope);
            case Input.Fired(Timer timer) -> node + "'s " + timer.text() + " fires";
            case Input.Restarted _, Input.Started _ -> node + " crashes and starts again";
        };
    }

    private NodeId node(Transition step) {
        return space.party(step.next.party).id;
    }

    /**
     * The scenario with exactly these steps.
     *
     * @param stepNanos the time between two steps
     */
    public EditableScenario scenario(long stepNanos) {
        Flights flights = prologue.flights().copy();
        List<String> faults = new ArrayList<>(prologue.woken().faults());
        long atNanos = frame.endNanos();
        for (Transition step : path) {
            atNanos += stepNanos;
            NodeId node = node(step);
            if (step.input instanceof Input.Taken taken) {
                Envelope envelope = taken.envelope();
                flights.arrived(space.archive().sender(envelope), node, envelope.number(), atNanos);
            } else if (step.input instanceof Input.Fired fired) {
                faults.add("{ at: " + Quantities.durationText(atNanos) + ", timeout: "
                        + timeout(node, fired.timer()) + " }");
            } else {
                faults.add("{ at: " + Quantities.durationText(atNanos) + ", for: "
                        + Quantities.durationText(stepNanos / 2) + ", crash: " + node + " }");
            }
            long sent = step.input instanceof Input.Restarted ? atNanos + stepNanos / 2 : atNanos;
            for (Envelope envelope : step.sent) {
                flights.sent(node, space.party(envelope.to()).id, envelope.number(), sent);
            }
        }
        return frame.continued(flights.yaml(), faults, atNanos + stepNanos)
                .with("expect", "{ " + promise.key() + ": violated }");
    }

    private static String timeout(NodeId node, Timer timer) {
        return "{ on: " + node + ", timer: " + DescriptionParts.name(timer) + " }";
    }
}
