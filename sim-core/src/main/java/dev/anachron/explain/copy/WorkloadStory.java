package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.Operations;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds a story from operations and messages alone, for a workload's promise or for transactions
 * without a journal. It tells the operations that the checker blamed, and what became of the
 * messages that the first one caused.
 */
public final class WorkloadStory {
    private static final int PATHS_AT_MOST = 3;

    private WorkloadStory() {}

    public static List<Claim> of(List<Operation> blamed, StoryBuilder story) {
        List<Operation> answered = blamed.stream()
                .filter(operation -> operation.ok() && operation.servedBy() != null)
                .sorted(Comparator.comparingInt(Operation::id))
                .toList();
        if (answered.isEmpty()) {
            return List.of();
        }
        Operation first = answered.getFirst();
        Operation last = answered.getLast();
        Value item = first.command() instanceof Command.Insert insert ? insert.item() : null;
        answered.forEach(operation -> tell(operation, item, story));
        followMessages(first, last, story);
        boolean missed = last.command() instanceof Command.Read && !first.isRead();
        boolean sameId = answered.size() == 2 && last.command() instanceof Command.Generate;
        if ((missed || sameId) && isUnreached(first, last, story)) {
            story.add(new NodeClaim.Unreached(last.returnedNanos(), last, first));
        }
        if (sameId) {
            story.add(new NodeClaim.SameId(
                    Math.max(first.returnedNanos(), last.returnedNanos()), last, first));
        }
        long endNanos = last.returnedNanos();
        Claim stale =
                new Conclusion.Stale(endNanos, last, Change.of(first), first.returnedNanos(), true);
        // Earlier faults are told if they ended one of the messages.
        return story.end(last.invokedNanos(), endNanos, missed ? stale : null);
    }

    private static void tell(Operation operation, @Nullable Value item, StoryBuilder story) {
        NodeId server = Objects.requireNonNull(operation.servedBy());
        long endNanos = operation.returnedNanos();
        if (operation.command() instanceof Command.Read) {
            Exchange exchange = Exchange.of(operation, story.trace());
            story.add(new EventClaim.Asked(operation.invokedNanos(), operation, server));
            story.add(new EventClaim.Answered(
                    exchange.answeredNanos(),
                    operation,
                    server,
                    exchange.account(),
                    Version.NONE,
                    item));
        } else if (operation.command() instanceof Command.Transaction) {
            int number = TransactionNumbers.of(story.part).of(operation.id());
            story.add(new EventClaim.Completed(endNanos, operation, server, number));
        } else if (operation.value().equals(Value.NIL)) {
            story.add(new EventClaim.Acknowledged(endNanos, operation));
        } else {
            story.add(new EventClaim.Completed(endNanos, operation, server, 0));
        }
    }

    /**
     * Follows the messages that the first request led to, and those that carried its item to the
     * last node.
     */
    private static void followMessages(Operation first, Operation last, StoryBuilder story) {
        MessageEnds messageEnds = new MessageEnds(story, last.returnedNanos());
        Value item = Operations.addedItem(first.command());
        BitSet causedInputs = new BitSet();
        long sinceNanos = first.equals(last) ? 0 : first.invokedNanos();
        for (TraceEvent event : story.trace().events()) {

            boolean isFollowed = messageEnds.take(event) != null;
            if (event instanceof Delivered delivered && isFollowed) {
                causedInputs.set(delivered.number());
            } else if (event instanceof Sent sent
                    && sent.atNanos() >= sinceNanos
                    && sent.atNanos() <= last.returnedNanos()) {
                boolean isRequest = sent.message() instanceof Request request
                        && sent.from().equals(first.client())
                        && request.command().equals(first.command())
                        && sent.atNanos() == first.invokedNanos();
                if (isRequest
                        || (sent.cause() >= 0 && causedInputs.get(sent.cause()))
                        || (item != null
                                && sent.to().equals(last.servedBy())
                                && DescriptionSearch.holdsItem(sent.message(), item))) {
                    messageEnds.follow(sent);
                }
            }
        }
        messageEnds.ends().stream()
                .filter(Path.Messages::byFault)
                .limit(PATHS_AT_MOST)
                .forEach(story::add);
    }

    private static boolean isUnreached(Operation first, Operation last, StoryBuilder story) {
        return !Objects.equals(first.servedBy(), last.servedBy())
                && story.facts
                        .upTo(Delivered.class, last.returnedNanos())
                        .filter(delivered -> delivered.atNanos() >= first.invokedNanos()
                                && delivered.to().equals(last.servedBy()))
                        .allMatch(delivered -> delivered.message() instanceof Request request
                                && request.client().equals(delivered.from()));
    }
}
