package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Change;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.history.Operation;

import java.util.List;

/**
 * Builds the story of a removed item that a later read found again, and names the merge that
 * brought it back.
 */
public final class ReturnedItemStory {
    private ReturnedItemStory() {}

    public static List<Claim> of(Operation removal, Operation read, StoryBuilder story) {
        Value item = ((Command.Remove) removal.command()).item();
        story.add(EventClaim.Acknowledged.of(removal));
        ItemReturn itemReturn = new ItemReturn(removal, read.returnedNanos(), story);
        itemReturn.find().ifPresent(merge -> {
            story.add(merge);
            // A node that took the copy whole refused only other parts of the message.
            itemReturn
                    .wrongMerge(merge.message())
                    .filter(reason -> !merge.replaced())
                    .ifPresent(reason ->
                            story.add(new ReplicationClaim.Decided(reason.atNanos(), reason)));
            story.goBackFrom(merge.message());
        });
        Survivors.tell(Change.of(removal), read, story);
        story.add(new EventClaim.Seen(read.returnedNanos(), read, item, List.of()));
        return story.end(
                removal.invokedNanos(),
                read.returnedNanos(),
                new Conclusion.Returned(read.returnedNanos(), read, removal, item));
    }
}
