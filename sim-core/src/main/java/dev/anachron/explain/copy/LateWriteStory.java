package dev.anachron.explain.copy;

import dev.anachron.base.SimTime;
import dev.anachron.check.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.ChangePaths.Absence;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the story of a write that took effect after its client had given up: one read missed it,
 * and a later read found it.
 */
public final class LateWriteStory {

    private LateWriteStory() {}

    public static List<Claim> of(
            Operation write, Operation missed, Operation found, StoryBuilder story) {
        story.add(EventClaim.Asked.of(write));
        story.add(new ReplicationClaim.GaveUp(write.returnedNanos(), write));
        Change change = new Change(found.version(), write.command(), null);
        ChangePaths paths = new ChangePaths(story, change, found.returnedNanos());
        Noted made = paths.copies.presence().made();
        if (made != null
                && made.fact() instanceof Fact.Written
                && made.atNanos() > missed.invokedNanos()) {
            Stamp late = Stamps.of(made, story.trace());
            VersionConflicts.tell(
                    late,
                    Stamps.of(missed.version(), made.atNanos(), story.trace()).orElse(late),
                    story);
        } else if (made != null) {
            paths.tellMade();
            if (paths.madeNanos(SimTime.NEVER) <= missed.invokedNanos()) {
                Absence absence = paths.tellHolders(missed.invokedNanos(), LossCause.UNKNOWN);
                paths.tellHints(absence.nodes(), missed.invokedNanos());
                paths.tellMessages(absence, missed.invokedNanos(), /* ignoredToo= */ false);
                Stream.of(missed, found)
                        .forEach(read -> new QuorumSets(story, change)
                                .tellHeard(read, Exchange.of(read, story.trace())));
            }
        }
        paths.copies.gains.values().stream()
                .min(Comparator.comparingLong(Noted::atNanos))
                .ifPresent(story::goBackFrom);
        story.add(EventClaim.Seen.of(missed));
        story.add(EventClaim.Seen.of(found));
        return story.end(
                write.invokedNanos(),
                found.returnedNanos(),
                new Conclusion.TookEffectLate(found.returnedNanos(), write, missed, found));
    }
}
