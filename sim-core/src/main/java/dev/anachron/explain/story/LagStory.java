package dev.anachron.explain.story;

import dev.anachron.check.measure.BehindFor;
import dev.anachron.explain.Claim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.AppliedEntries;

import java.util.List;

/** The story of a node that stayed behind to the end of the run. */
final class LagStory {
    private static final int PATHS_AT_MOST = 2;

    private LagStory() {}

    static List<Claim> of(StoryBuilder story) {
        AppliedEntries.Behind behind = BehindFor.entries(story.trace()).behind();
        if (behind == null) {
            return List.of();
        }
        long endNanos = story.trace().endNanos();
        new MessageEnds(story, endNanos)
                .tellEndsByFaults(
                        sent -> sent.to().equals(behind.node())
                                && sent.atNanos() >= behind.sinceNanos(),
                        PATHS_AT_MOST);
        long calmNanos = story.trace().lastEffectiveFaultNanos().orElse(0);
        story.facts
                .refusals(Math.max(behind.sinceNanos(), calmNanos), endNanos)
                .filter(reason ->
                        reason.node().equals(behind.node()) && story.facts.isNode(reason.party()))
                .reduce((_, later) -> later)
                .ifPresent(reason -> story.add(new NodeClaim.Refusal(reason.atNanos(), reason)));
        story.add(new NodeClaim.Lagging(
                endNanos, behind.node(), behind.entry(), behind.sinceNanos()));
        return story.end(behind.sinceNanos(), endNanos, null);
    }
}
