package dev.anachron.explain.copy;

import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;

import java.util.List;

/**
 * The story of a name that two clients took: each looked whether the name was free, and then wrote.
 */
public final class DoubleClaimStory {
    private DoubleClaimStory() {}

    /**
     * Returns the story; empty if no client read first, if a read was stale, or if the client that
     * read last wrote with a condition.
     */
    public static List<Claim> of(List<Operation> blamed, StoryBuilder story) {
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
        Operation lastLook = looks.getLast();
        int ownIndex = writes.getFirst().client().equals(lastLook.client()) ? 0 : 1;
        Operation ownWrite = writes.get(ownIndex);
        Operation rivalWrite = writes.get(1 - ownIndex);
        if (ownWrite.command().conditional()) {
            return List.of();
        }
        blamed.forEach(operation -> story.add(RetryStory.result(operation)));
        long endNanos = story.latestNanos(0);
        return story.end(
                looks.getFirst().invokedNanos(),
                endNanos,
                new Conclusion.BothTook(endNanos, ownWrite, lastLook, rivalWrite));
    }
}
