package dev.anachron.explain.copy;

import dev.anachron.base.Value;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;

/** Explains siblings: they arise when a client writes without having read another write. */
final class UnreadWrites {
    private UnreadWrites() {}

    /**
     * Tells that the client of {@code write} had not read the value of {@code other}, if that is
     * so.
     */
    static void tell(Operation write, Operation other, StoryBuilder story) {
        Value value = other.command().appliedTo(Value.NIL);
        boolean hadRead = story.part
                .history()
                .reads()
                .anyMatch(read -> read.sameClient(write)
                        && read.returnedNanos() <= write.invokedNanos()
                        && Value.siblings(read.value()).contains(value));
        if (!hadRead) {
            story.add(new NodeClaim.Unread(write.invokedNanos(), write, other));
        }
    }
}
