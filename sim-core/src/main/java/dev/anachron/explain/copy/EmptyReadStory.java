package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.check.WrongAnswers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;

import java.util.Comparator;
import java.util.List;

/**
 * The story of a read that found nothing where a value had been: who deleted it, and whether an
 * older write had come late.
 */
public final class EmptyReadStory {
    private EmptyReadStory() {}

    /** Tells of the first of these reads. */
    public static List<Claim> of(List<Operation> emptyReads, StoryBuilder story) {
        Operation read = emptyReads.getFirst();
        List<Operation> changes = story.acknowledgedChanges(read.command().key())
                .filter(operation -> operation.invokedNanos() < read.returnedNanos())
                .sorted(Comparator.comparing(Operation::version))
                .toList();
        Operation deletion = changes.getLast();
        if (!(deletion.command() instanceof Command.Delete)) {
            return ReadStory.of(WrongAnswers.of(read, List.of(read), story.part), story);
        }
        List<Operation> writes = StoryBuilder.last(
                changes.stream()
                        .filter(change -> change.command() instanceof Command.Write)
                        .toList(),
                2);
        Operation last = writes.getLast();
        story.add(
                last.invokedNanos() < writes.getFirst().invokedNanos()
                        ? new EventClaim.Belated(last.returnedNanos(), last, writes.getFirst())
                        : EventClaim.Acknowledged.of(last));
        story.add(EventClaim.Acknowledged.of(deletion));
        return story.end(
                last.invokedNanos(),
                read.returnedNanos(),
                new Conclusion.Empty(read.returnedNanos(), read, deletion));
    }
}
