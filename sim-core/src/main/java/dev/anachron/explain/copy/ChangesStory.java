package dev.anachron.explain.copy;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation.WrongAnswer;
import dev.anachron.check.WrongAnswers;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The story of changes whose answers contradict each other. */
public final class ChangesStory {
    private ChangesStory() {}

    /** Tells of the acknowledged changes among the operations of a verdict; there is at least one. */
    public static List<Claim> of(List<Operation> changes, StoryBuilder story) {
        Operation last =
                Collections.max(changes, Comparator.comparingLong(Operation::invokedNanos));
        Operation first = changes.get(changes.getFirst().equals(last) ? changes.size() - 1 : 0);
        boolean apart = changes.size() == 2
                && !first.precedes(last)
                && WriteOrder.of(story.part).leaderless()
                && !hadWhenMaking(first, last, story.part)
                && !hadWhenMaking(last, first, story.part);
        if (!apart) {
            boolean missed = first.precedes(last)
                    && WriteOrder.of(story.part).leaderless()
                    && !hadWhenMaking(last, first, story.part);
            return ReadStory.of(
                    missed
                            ? new WrongAnswer(
                                    last,
                                    Change.of(first),
                                    first.returnedNanos(),
                                    null,
                                    false,
                                    null,
                                    changes)
                            : WrongAnswers.of(last, changes, story.part),
                    story);
        }
        for (Operation own : changes) {
            Change other = Change.of(own.equals(first) ? last : first);
            Noted made =
                    Objects.requireNonNull(new VersionPresence(Change.of(own), story.part).made());
            new ChangePaths(story, Change.of(own), own.returnedNanos()).tellMade();
            story.add(new ReplicationClaim.Lacked(made.atNanos(), other, made.node()));
            ChangePaths paths = new ChangePaths(story, other, made.atNanos());
            paths.tellLosses(made.node()::equals);
            paths.tellMessages(List.of(made.node()), made.atNanos());
        }
        long endNanos = story.latestNanos(0);
        return story.end(
                first.invokedNanos(), endNanos, new Conclusion.Apart(endNanos, last, first));
    }

    /** The story of a name that two clients took; empty if none looked first, or if a read was stale. */
    public static List<Claim> ofDoubleClaim(List<Operation> blamed, StoryBuilder story) {
        List<Operation> looks = blamed.stream().filter(Operation::isRead).toList();
        List<Operation> writes =
                blamed.stream().filter(operation -> !operation.isRead()).toList();
        if (looks.isEmpty()
                || writes.size() != 2
                || looks.stream()
                        .anyMatch(
                                look -> writes.stream().anyMatch(write -> write.precedes(look)))) {
            return List.of();
        }
        Operation look = looks.getLast();
        int own = writes.getFirst().client().equals(look.client()) ? 0 : 1;
        if (writes.get(own).command().conditional()) {
            return List.of();
        }
        blamed.forEach(operation -> story.add(RetryStory.result(operation)));
        long endNanos = story.latestNanos(0);
        return story.end(
                looks.getFirst().invokedNanos(),
                endNanos,
                new Conclusion.BothTook(endNanos, writes.get(own), look, writes.get(1 - own)));
    }

    /** Whether the node that made one change had another one then, or this is not known. */
    private static boolean hadWhenMaking(Operation own, Operation other, Dossier part) {
        Noted made = new VersionPresence(Change.of(own), part).made();
        if (made == null) {
            return true;
        }
        Copies before = new Copies(Change.of(other), part, made.atNanos() - 1);
        List<Version> madeOf = ((Fact.Written) made.fact()).madeOf();
        return before.presence().made() == null
                || (madeOf == null
                        ? before.holders().contains(made.node())
                        : madeOf.stream().anyMatch(((VersionPresence) before.presence())::covers));
    }

    /** Tells that a client wrote without having read another write, which is how siblings arise. */
    static void tellUnread(Operation write, Operation other, StoryBuilder story) {
        Value value = other.command().appliedTo(Value.NIL);
        if (story.part
                .history()
                .reads()
                .noneMatch(read -> read.client().owner().equals(write.client().owner())
                        && read.returnedNanos() <= write.invokedNanos()
                        && (read.value() instanceof Value.Siblings all
                                ? all.values().contains(value)
                                : read.value().equals(value)))) {
            story.add(new NodeClaim.Unread(write.invokedNanos(), write, other));
        }
    }
}
