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
import dev.anachron.explain.copy.ChangePaths.Absence;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.EntryPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the story of an acknowledged or committed change that was lost: who made it, which nodes
 * had it, and how they lost it. Each step that can explain the loss returns a {@link LossCause},
 * and the later steps depend on that.
 */
public final class LossStory {
    private final StoryBuilder story;
    private final Change change;

    /** The client's operation that made the change; null if only its log entry is known. */
    private final @Nullable Operation write;

    private final ChangePaths paths;
    private final Copies copies;

    private LossStory(Change change, StoryBuilder story) {
        this.story = story;
        this.change = change;
        this.write = change.operation();
        this.paths = new ChangePaths(story, change, SimTime.NEVER);
        this.copies = paths.copies;
    }

    public static List<Claim> of(Change change, StoryBuilder story) {
        return new LossStory(change, story).tell();
    }

    private List<Claim> tell() {
        LossCause cause = tellLossyMerge();
        if (!cause.isKnown()) {
            cause = tellLifeOfChange();
        }
        Conclusion.Lost conclusion = conclusion(cause);
        return story.end(paths.madeNanos(0), conclusion.atNanos(), conclusion);
    }

    /**
     * A counter's sum does not show which addition it lacks. So if the nodes note no versions, the
     * story tells of the first merge that lost any addition.
     */
    private LossCause tellLossyMerge() {
        UnnotedLosses unnoted = new UnnotedLosses(story);
        if (write == null
                || !(write.command() instanceof Command.Add)
                || !unnoted.nodesNoteNothing()) {
            return LossCause.UNKNOWN;
        }
        return unnoted.tellMergedAdditions(write.command().key(), SimTime.NEVER)
                ? LossCause.DROPPED
                : LossCause.UNKNOWN;
    }

    /** Follows the change from the node that made it to its loss. */
    private LossCause tellLifeOfChange() {
        paths.tellMade();
        LossCause atHolders = paths.tellLosses(_ -> true);
        paths.tellUsurper();
        LossCause cause = write == null ? atHolders : tellAcknowledgement(write, atHolders);
        if (!atHolders.isKnown()) {
            tellEntryInItsPlace();
        }
        tellDeposedAuthor();
        return cause;
    }

    /**
     * Tells which nodes had the write when it was acknowledged, why the others did not get it, and
     * by which rule its node acknowledged it. Returns a cause that this reveals, or the given one.
     */
    private LossCause tellAcknowledgement(Operation acknowledged, LossCause cause) {
        long returnedNanos = acknowledged.returnedNanos();
        Absence absence = paths.tellHolders(returnedNanos, cause);
        paths.tellOlder(returnedNanos, (_, _) -> true);
        // No message could have saved a write that lost against an earlier one.
        if (absence.cause() != LossCause.EARLIER_WRITE_WON) {
            tellUnreachedNodes(absence, lostNanos(returnedNanos));
        }
        paths.tellRuleOfWriter(absence.cause());
        return absence.cause();
    }

    /**
     * The moment until which a message could have saved the write: the election of a leader without
     * it, or else the latest event of its loss. That is never before its acknowledgement.
     */
    private long lostNanos(long returnedNanos) {
        Noted election = copies.election;
        return election == null
                ? story.latestNanos(returnedNanos)
                : Math.max(election.atNanos(), returnedNanos);
    }

    /** Tells what became of the hints and messages for the nodes that never got the change. */
    private void tellUnreachedNodes(Absence absence, long lostNanos) {
        List<NodeId> unreached =
                absence.nodes().stream().filter(node -> !copies.got(node)).toList();
        paths.tellHints(unreached, lostNanos);
        paths.tellMessages(
                new Absence(unreached, absence.cause()), lostNanos, /* ignoredToo= */ false);
    }

    /** Tells of another entry that took the position of the change in the log. */
    private void tellEntryInItsPlace() {
        if (copies.presence() instanceof EntryPresence entry && entry.inPlace != null) {
            story.add(new ReplicationClaim.InPlace(entry.inPlace.atNanos(), change, entry.inPlace));
        }
    }

    /** Tells if the node that made the change had already been deposed as the leader. */
    private void tellDeposedAuthor() {
        Noted made = copies.presence().made();
        Noted election = copies.election;
        if (made != null && election != null && election.atNanos() <= made.atNanos()) {
            FormerLeader.tell(made.node(), made.atNanos(), story);
        }
    }

    /** The conclusion names the object's final value, or else the nodes that keep the change. */
    private Conclusion.Lost conclusion(LossCause cause) {
        FinalState state = story.trace().aftermath().finalState();
        Value remaining = state == null || write == null
                ? null
                : state.values(write.command().key()).getFirst();
        List<NodeId> keepers = remaining == null ? copies.keepers() : List.of();
        return new Conclusion.Lost(endNanos(cause), change, keepers, remaining);
    }

    /** The story ends with its last step. If no event shows the loss, it ends at the next fault. */
    private long endNanos(LossCause cause) {
        long lastStepNanos = story.latestNanos(write == null ? 0 : write.returnedNanos());
        if (cause.isKnown() || copies.election != null) {
            return lastStepNanos;
        }
        return story.timeline().faults().stream()
                .mapToLong(Span::fromNanos)
                .filter(nanos -> nanos > lastStepNanos)
                .findFirst()
                .orElse(lastStepNanos);
    }
}
