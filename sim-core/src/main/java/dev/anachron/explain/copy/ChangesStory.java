package dev.anachron.explain.copy;

import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation.WrongAnswer;
import dev.anachron.check.WrongAnswers;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.ChangePaths.Absence;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Builds the story of acknowledged changes whose answers contradict each other, such as two
 * increments that both returned 1.
 */
public final class ChangesStory {
    private ChangesStory() {}

    /**
     * Tells of two concurrent changes that missed each other, or else treats the answer to the last
     * change like a wrong read.
     *
     * @param changes the acknowledged changes among the operations of a verdict; there is at least
     *     one
     */
    public static List<Claim> of(List<Operation> changes, StoryBuilder story) {
        Operation last =
                Collections.max(changes, Comparator.comparingLong(Operation::invokedNanos));
        Operation first = changes.getFirst().equals(last) ? changes.getLast() : changes.getFirst();
        if (first.precedes(last)) {
            if (wasMadeWithout(last, first, story.part)) {
                return ReadStory.of(answerThatMissed(last, first, changes), story);
            }
        } else if (changes.size() == 2
                && wasMadeWithout(first, last, story.part)
                && wasMadeWithout(last, first, story.part)) {
            changes.forEach(
                    change -> tellMadeWithout(change, change.equals(first) ? last : first, story));
            long endNanos = story.latestNanos(0);
            return story.end(
                    first.invokedNanos(), endNanos, new Conclusion.Apart(endNanos, last, first));
        }
        return ReadStory.of(WrongAnswers.of(last, changes, story.part), story);
    }

    private static WrongAnswer answerThatMissed(
            Operation answer, Operation missed, List<Operation> proof) {
        return new WrongAnswer(
                answer,
                Change.of(missed),
                missed.returnedNanos(),
                /* before= */ null,
                /* older= */ false,
                /* item= */ null,
                proof);
    }

    /** Tells where a change was made, and why the other change had not reached that node. */
    private static void tellMadeWithout(Operation change, Operation other, StoryBuilder story) {
        Change lacked = Change.of(other);
        Noted made =
                Objects.requireNonNull(new VersionPresence(Change.of(change), story.part).made());
        new ChangePaths(story, Change.of(change), change.returnedNanos()).tellMade();
        story.add(new ReplicationClaim.Lacked(made.atNanos(), lacked, made.node()));
        ChangePaths paths = new ChangePaths(story, lacked, made.atNanos());
        Absence absence = new Absence(List.of(made.node()), paths.tellLosses(made.node()::equals));
        paths.tellHints(absence.nodes(), made.atNanos());
        paths.tellMessages(absence, made.atNanos(), /* ignoredToo= */ false);
    }

    /**
     * Whether the trace shows that a node of a leaderless store made a change while it lacked
     * another, which existed already.
     */
    private static boolean wasMadeWithout(Operation change, Operation other, Dossier part) {
        if (!WriteOrder.of(part).leaderless()) {
            return false;
        }
        Noted made = new VersionPresence(Change.of(change), part).made();
        if (made == null) {
            return false;
        }
        Copies otherBefore = new Copies(Change.of(other), part, made.atNanos() - 1);
        List<Version> madeOf = ((Fact.Written) made.fact()).madeOf();
        return otherBefore.presence().made() != null
                && (madeOf == null
                        ? !otherBefore.holders().contains(made.node())
                        : madeOf.stream()
                                .noneMatch(((VersionPresence) otherBefore.presence())::covers));
    }
}
