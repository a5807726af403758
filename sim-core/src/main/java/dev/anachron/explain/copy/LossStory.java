package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Step;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.EntryPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.List;

/** The story of a change that was acknowledged or committed, and then lost. */
public final class LossStory {
    private LossStory() {}

    public static List<Claim> of(Change change, StoryBuilder story) {
        ChangePaths paths = new ChangePaths(story, change, SimTime.NEVER);
        Operation told = change.operation();
        UnnotedLosses unnoted = new UnnotedLosses(story);
        // A sum does not show which addition it lacks, so the story is about the first merge that
        // lost one.
        boolean merged = told != null
                && told.command() instanceof Command.Add
                && unnoted.applies()
                && unnoted.tellMergedAdditions(told.command().key(), SimTime.NEVER);
        if (!merged) {
            follow(change, paths, story);
        }
        FinalState state = story.trace().aftermath().finalState();
        Value remaining = state == null || told == null
                ? null
                : state.values(told.command().key()).get(0);
        long atNanos = story.latestNanos(told == null ? 0 : told.returnedNanos());
        List<NodeId> left = remaining == null ? paths.copies.keepers() : List.of();
        left.forEach(node -> tellDown(node, atNanos, story));
        return story.end(
                paths.madeNanos(0),
                Math.max(atNanos, story.enoughNanos()),
                new Conclusion.Lost(atNanos, change, left, remaining));
    }

    /** A crash that the loss does not need still explains why a node keeps the change to itself. */
    private static void tellDown(NodeId node, long atNanos, StoryBuilder story) {
        Span<ProcessChanged> stop = story.timeline().stop(node, atNanos);
        FaultChanged strike = stop == null ? null : story.strike(stop.began().fault());
        if (stop != null && stop.ended() == null && strike != null && !story.causes.needs(strike)) {
            story.add(new Step.Processes(
                    stop.fromNanos(), stop.began().change(), List.of(node), strike.fault()));
        }
    }

    private static void follow(Change change, ChangePaths paths, StoryBuilder story) {
        Copies copies = paths.copies;
        Operation told = change.operation();
        Noted made = copies.presence().made();
        Noted election = copies.election;
        paths.tellMade();
        boolean lost = paths.tellLosses(node -> true);
        paths.tellUsurper();
        if (told != null) {
            List<NodeId> lacking = paths.tellHolders(told.returnedNanos());
            paths.tellOlder(told.returnedNanos(), version -> true);
            long lostNanos =
                    election != null ? election.atNanos() : story.latestNanos(told.returnedNanos());
            paths.tellMessages(
                    lacking.stream().filter(node -> !copies.got(node)).toList(),
                    Math.max(lostNanos, told.returnedNanos()));
            paths.tellRuleOfWriter();
        }
        if (!lost && copies.presence() instanceof EntryPresence entry && entry.inPlace != null) {
            story.add(new Copy.InPlace(entry.inPlace.atNanos(), change, entry.inPlace));
        }
        if (made != null && election != null && election.atNanos() <= made.atNanos()) {
            FormerLeader.tell(made.node(), made.atNanos(), story);
        }
    }
}
