package dev.anachron.explain.story;

import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.NodeException;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * The story of an exception in a node: what the node did last, and the input that it could not
 * handle.
 */
final class ExceptionStory {

    private ExceptionStory() {}

    static List<Claim> of(NodeException thrown, StoryBuilder story) {
        long endNanos = thrown.atNanos();
        List<Noted> facts = story.stateLastFacts(thrown.node(), endNanos);
        story.trace()
                .of(Input.class)
                .filter(input ->
                        input.process().equals(thrown.node()) && input.atNanos() == endNanos)
                .reduce((_, later) -> later)
                .ifPresent(story::goBackFrom);
        story.add(new NodeClaim.Threw(endNanos, thrown));
        // The crash is also in the trace as a fault, with the same sentence.
        return story.end(facts.isEmpty() ? 0 : facts.getFirst().atNanos(), endNanos, null).stream()
                .filter(claim -> !(claim instanceof EventClaim.Fault fault
                        && fault.event().description().type() == FaultType.EXCEPTION))
                .toList();
    }
}
