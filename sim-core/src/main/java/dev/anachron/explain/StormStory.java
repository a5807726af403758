package dev.anachron.explain;

import dev.anachron.trace.Storm;

import java.util.List;
import java.util.Objects;

/** The story of a storm: the faults before it, what its busiest node did last, and whether clients were still served. */
final class StormStory {

    private StormStory() {}

    static List<Claim> of(StoryBuilder story) {
        Storm storm = Objects.requireNonNull(story.trace().aftermath().storm());
        story.stateLastFacts(storm.node(), storm.fromNanos() - 1);
        long served = story.part.history().operations().stream()
                .filter(one -> one.ok() && one.invokedNanos() >= storm.fromNanos())
                .count();
        return story.end(
                0, storm.untilNanos(), new Conclusion.Stormed(storm.untilNanos(), storm, served));
    }
}
