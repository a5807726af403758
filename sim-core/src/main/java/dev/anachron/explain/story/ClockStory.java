package dev.anachron.explain.story;

import dev.anachron.explain.Claim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * Builds the story of two events whose logical times do not fit the happened-before relation, with
 * the last events of both nodes.
 */
public final class ClockStory {
    private static final int EVENTS_PER_NODE = 3;

    private ClockStory() {}

    static List<Claim> of(Noted first, Noted second, StoryBuilder story) {
        for (Noted last : List.of(first, second)) {
            List<Noted> events = story.facts
                    .upTo(last.atNanos())
                    .filter(noted ->
                            noted.node().equals(last.node()) && noted.fact() instanceof Fact.Event)
                    .toList();
            StoryBuilder.last(events, EVENTS_PER_NODE).forEach(story::state);
        }
        NodeClaim.Misordered.Relation relation =
                event(first).time().isBefore(event(second).time())
                        ? NodeClaim.Misordered.Relation.CONCURRENT
                        : first.node().equals(second.node())
                                ? NodeClaim.Misordered.Relation.SAME_NODE
                                : NodeClaim.Misordered.Relation.MESSAGE;
        long endNanos = Math.max(first.atNanos(), second.atNanos());
        story.add(new NodeClaim.Misordered(endNanos, first, second, relation));
        story.goBackFrom(second);
        return story.end(first.atNanos(), endNanos, null);
    }

    public static Fact.Event event(Noted noted) {
        return (Fact.Event) noted.fact();
    }
}
