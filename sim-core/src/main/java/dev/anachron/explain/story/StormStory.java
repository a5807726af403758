package dev.anachron.explain.story;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Timer;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.CausalGraph.Link;
import dev.anachron.trace.Storm;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the story of a storm, a flood of messages or timers that does not end: the faults before
 * it, its loop, and whether clients were served.
 */
public final class StormStory {

    /** The loop is sought this many events into the storm, when it has settled. */
    private static final int SETTLING_EVENTS = 100;

    private StormStory() {}

    static List<Claim> of(StoryBuilder story) {
        Storm storm = Objects.requireNonNull(story.trace().aftermath().storm());
        story.stateLastFacts(storm.node(), storm.fromNanos() - 1);
        loop(storm, story.trace()).ifPresent(story::add);
        long served = story.part.history().operations().stream()
                .filter(operation ->
                        operation.ok() && operation.invokedNanos() >= storm.fromNanos())
                .count();
        return story.end(
                0, storm.untilNanos(), new Conclusion.Stormed(storm.untilNanos(), storm, served));
    }

    /** Goes back from an event of the storm until a node handles the same type of input again. */
    private static Optional<Claim> loop(Storm storm, Trace trace) {
        String type = storm.kind() == Storm.Kind.TIMERS ? timer(storm, trace) : storm.type();
        List<TraceEvent> typical = trace.events().stream()
                .filter(event -> event.atNanos() >= storm.fromNanos())
                .filter(event -> storm.kind() == Storm.Kind.TIMERS
                        ? event instanceof TimerFired fired
                                && fired.node().equals(storm.node())
                                && type(fired).equals(type)
                        : event instanceof Sent sent && sent.message().type().equals(type))
                .limit(SETTLING_EVENTS)
                .toList();
        List<Input> inputs = new ArrayList<>();
        for (List<Link> links : CausalGraph.causes(trace.events(), StoryBuilder.last(typical, 1))
                .values()) {
            for (Link link : links) {
                Input last = links.getFirst().input();
                inputs.addFirst(link.input());
                if (inputs.size() > 1
                        && link.input().process().equals(last.process())
                        && type(link.input()).equals(type(last))) {
                    return Optional.of(new NodeClaim.Loop(last.atNanos(), List.copyOf(inputs)));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The name of the commonest timer. The storm names its class, which a trace on disk does not
     * keep.
     */
    private static String timer(Storm storm, Trace trace) {
        Map<String, Integer> counts = new TreeMap<>();
        trace.of(TimerFired.class)
                .filter(fired ->
                        fired.atNanos() >= storm.fromNanos() && fired.node().equals(storm.node()))
                .forEach(fired -> counts.merge(type(fired), 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(storm.type());
    }

    /** The type of a message, or the name with which a timer describes itself. */
    public static String type(Input input) {
        return switch (input) {
            case Delivered delivered -> delivered.message().type();
            case TimerFired fired -> Timer.nameOf(fired.timer());
        };
    }
}
