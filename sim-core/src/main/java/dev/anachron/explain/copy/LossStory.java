package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.EntryPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/** Builds the story of an acknowledged or committed change that was lost: who made it, which nodes had it, and how they lost it. */
public final class LossStory {
    private LossStory() {}

    public static List<Claim> of(Change change, StoryBuilder story) {
        ChangePaths paths = new ChangePaths(story, change, SimTime.NEVER);
        Operation write = change.operation();
        UnnotedLosses unnoted = new UnnotedLosses(story);
        // A sum does not show which addition it lacks, so the story is about the first merge that
        // lost one.
        boolean merged = write != null
                && write.command() instanceof Command.Add
                && unnoted.nodesNoteNothing()
                && unnoted.tellMergedAdditions(write.command().key(), SimTime.NEVER);
        if (!merged) {
            follow(change, paths, story);
        }
        FinalState state = story.trace().aftermath().finalState();
        Value remaining = state == null || write == null
                ? null
                : state.values(write.command().key()).getFirst();
        long lastStepNanos = story.latestNanos(write == null ? 0 : write.returnedNanos());
        // If no event shows the loss, the story goes on to the next fault.
        boolean lossShown = merged || paths.isExplained() || paths.copies.election != null;
        long atNanos = story.timeline().faults().stream()
                .mapToLong(Span::fromNanos)
                .filter(nanos -> !lossShown && nanos > lastStepNanos)
                .findFirst()
                .orElse(lastStepNanos);
        List<NodeId> keepers = remaining == null ? paths.copies.keepers() : List.of();

        return story.end(
                paths.madeNanos(0),
                atNanos,
                new Conclusion.Lost(atNanos, change, keepers, remaining));
    }

    private static void follow(Change change, ChangePaths paths, StoryBuilder story) {
        Copies copies = paths.copies;
        Operation write = change.operation();
        Noted made = copies.presence().made();
        Noted election = copies.election;
        paths.tellMade();
        boolean lossTold = paths.tellLosses(node -> true);
        paths.tellUsurper();
        if (write != null) {
            List<NodeId> lacking = paths.tellHolders(write.returnedNanos());
            paths.tellOlder(write.returnedNanos(), (node, version) -> true);
            long lostNanos = election != null
                    ? election.atNanos()
                    : story.latestNanos(write.returnedNanos());
            // No message could have saved a write that lost to an earlier one.
            if (story.steps()
                    .all(ReplicationClaim.Outnumbered.class)
                    .noneMatch(outnumbered -> outnumbered.winner().atNanos()
                            <= outnumbered.loser().atNanos())) {
                List<NodeId> unreached =
                        lacking.stream().filter(node -> !copies.got(node)).toList();
                long neededNanos = Math.max(lostNanos, write.returnedNanos());
                paths.tellHints(unreached, neededNanos);
                paths.tellMessages(unreached, neededNanos, /* ignoredToo= */ false);
            }
            paths.tellRuleOfWriter();
        }
        if (!lossTold
                && copies.presence() instanceof EntryPresence entry
                && entry.inPlace != null) {
            story.add(new ReplicationClaim.InPlace(entry.inPlace.atNanos(), change, entry.inPlace));
        }
        if (made != null && election != null && election.atNanos() <= made.atNanos()) {
            FormerLeader.tell(made.node(), made.atNanos(), story);
        }
    }
}
