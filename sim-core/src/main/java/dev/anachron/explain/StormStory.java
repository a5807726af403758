package dev.anachron.explain;

import dev.anachron.trace.Storm;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Objects;

/** The story of a storm: the faults before it, what its busiest node did last, and whether clients were still served. */
final class StormStory {
    private static final int FACTS_AT_MOST = 3;

    private StormStory() {}

    static List<Claim> of(StoryBuilder story) {
        Storm storm = Objects.requireNonNull(story.trace().aftermath().storm());
        List<Noted> before = story.trace()
                .of(Noted.class)
                .filter(noted ->
                        noted.node().equals(storm.node()) && noted.atNanos() < storm.fromNanos())
                .toList();
        StoryBuilder.last(before, FACTS_AT_MOST).forEach(story::state);
        long served = story.part.history().operations().stream()
                .filter(one -> one.ok() && one.invokedNanos() >= storm.fromNanos())
                .count();
        return story.end(
                0, storm.untilNanos(), new Conclusion.Stormed(storm.untilNanos(), storm, served));
    }
}
