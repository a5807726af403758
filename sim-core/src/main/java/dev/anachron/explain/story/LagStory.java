package dev.anachron.explain.story;

import dev.anachron.check.measure.BehindFor;
import dev.anachron.explain.Claim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.trace.AppliedEntries;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Sent;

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
        MessageEnds messages = new MessageEnds(story, endNanos);
        for (TraceEvent event : story.trace().events()) {
            messages.take(event);
            if (event instanceof Sent sent
                    && sent.to().equals(behind.node())
                    && sent.atNanos() >= behind.sinceNanos()) {
                messages.follow(sent);
            }
        }
        messages.ends().stream()
                .filter(Path.Messages::byFault)
                .limit(PATHS_AT_MOST)
                .forEach(story::add);
        Reasons.between(
                        story.trace(),
                        Math.max(
                                behind.sinceNanos(),
                                story.trace().lastEffectiveFaultNanos().orElse(0)),
                        endNanos)
                .stream()
                .filter(reason -> reason.kind() == Reason.Kind.REFUSES
                        && reason.node().equals(behind.node())
                        && story.part.shard().nodes().contains(reason.party()))
                .reduce((_, later) -> later)
                .ifPresent(reason -> story.add(new NodeClaim.Refusal(reason.atNanos(), reason)));
        story.add(new NodeClaim.Lagging(
                endNanos, behind.node(), behind.entry(), behind.sinceNanos()));
        return story.end(behind.sinceNanos(), endNanos, null);
    }
}
